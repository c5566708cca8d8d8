package dev.kelpfs.storage.index;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;

/**
 * Estimates the number of distinct keys in an index file by sampling, in order to presize the in-memory index.
 * Presizing cuts the load time by a quarter, but sizing by row count would waste memory on overwrites and deletions.
 */
public final class ExpectedKeys {
    private static final int SAMPLES = 32;
    private static final int ROWS_PER_SAMPLE = 4096;
    /** Maximum distance, in rows, by which concurrent writes are assumed to appear out of key order. */
    private static final int MAX_REORDER_ROWS = 64;
    /**
     * Lower bound on the fraction of rows that are assumed to be distinct keys. A slightly undersized index is
     * harmless.
     */
    private static final double MIN_FRACTION = 0.75;

    private ExpectedKeys() {}

    /**
     * Estimates the key count, reading at most 2 MB.
     *
     * @param rows number of rows in the file
     */
    public static long estimate(DiskFile idx, long rows) throws IOException {
        if (rows < SAMPLES * ROWS_PER_SAMPLE) return (long) (rows * MIN_FRACTION);
        long[] fresh = {0};
        long[] keys = new long[ROWS_PER_SAMPLE];
        for (int i = 0; i < SAMPLES; i++) {
            long first = (rows - ROWS_PER_SAMPLE) / (SAMPLES - 1) * i;
            IndexFile.walk(idx, first, first + ROWS_PER_SAMPLE, (number, keyBits, entry) -> {
                int at = (int) (number - first);
                keys[at] = keyBits;
                // Keys are assigned in ascending order, so a key that is not larger than recent keys is probably an
                // overwrite.
                boolean isLarger =
                        at < MAX_REORDER_ROWS || Long.compareUnsigned(keyBits, keys[at - MAX_REORDER_ROWS]) > 0;
                if (IndexEntry.isLive(entry) && isLarger) fresh[0]++;
            });
        }
        return (long) (rows * Math.max(MIN_FRACTION, (double) fresh[0] / (SAMPLES * ROWS_PER_SAMPLE)));
    }
}
