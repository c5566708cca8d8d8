package dev.kelpfs.storage.index;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;

/**
 * Estimates the number of keys in an index file by sampling. A presized index loads in three quarters of the time that
 * a growing one needs, whereas sizing for every row would waste memory on overwrites and deletions.
 */
public final class ExpectedKeys {
    private static final int STRETCHES = 32;
    private static final int STRETCH_ROWS = 4096;
    /** Maximum distance, in rows, by which concurrent writers reorder their keys. */
    private static final int MIXED_ROWS = 64;
    /**
     * Fraction of rows assumed to be distinct keys when the key order is inconclusive. A slightly undersized index is
     * harmless.
     */
    private static final double MIN_SHARE = 0.75;

    private ExpectedKeys() {}

    /**
     * Estimates the key count, reading at most 2 MB.
     *
     * @param rows number of rows in the file
     */
    public static long estimate(DiskFile idx, long rows) throws IOException {
        if (rows < STRETCHES * STRETCH_ROWS) return (long) (rows * MIN_SHARE);
        long[] fresh = {0};
        long[] keys = new long[STRETCH_ROWS];
        for (int i = 0; i < STRETCHES; i++) {
            long first = (rows - STRETCH_ROWS) / (STRETCHES - 1) * i;
            IndexFile.walk(idx, first, first + STRETCH_ROWS, (number, keyBits, entry) -> {
                int at = (int) (number - first);
                keys[at] = keyBits;
                // Keys are assigned in ascending order, so a key that is not larger than recent ones is a repeat.
                boolean isLarger = at < MIXED_ROWS || Long.compareUnsigned(keyBits, keys[at - MIXED_ROWS]) > 0;
                if (IndexEntry.isLive(entry) && isLarger) fresh[0]++;
            });
        }
        return (long) (rows * Math.max(MIN_SHARE, (double) fresh[0] / (STRETCHES * STRETCH_ROWS)));
    }
}
