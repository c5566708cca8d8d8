package dev.kelpfs.storage.ec;

import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.volume.PinnedFiles;
import java.io.IOException;
import java.util.Arrays;

/**
 * Iterates over a volume's live rows in ascending unsigned key order. Since the rows may not fit in memory, the index
 * file is read in several passes, one per key range.
 */
final class SortedRows {
    private static final int BUCKETS = 1 << 16;

    private final PinnedFiles files;
    private final int maxKeysInMemory;

    /**
     * Creates the iterator.
     *
     * @param maxKeysInMemory soft limit on the keys held in memory per pass; may be exceeded if keys are densely
     *     clustered
     */
    SortedRows(PinnedFiles files, int maxKeysInMemory) {
        this.files = files;
        this.maxKeysInMemory = maxKeysInMemory;
    }

    /** Visits all rows in order. */
    void forEach(IndexFile.Rows action) throws IOException {
        long rows = files.expected().idx() / IndexRow.BYTES;
        long[] bounds = {-1, 0};
        IndexFile.walk(files.idx(), 0, rows, (_, key, entry) -> {
            if (!isLive(key, entry)) return;
            if (Long.compareUnsigned(key, bounds[0]) < 0) bounds[0] = key;
            if (Long.compareUnsigned(key, bounds[1]) > 0) bounds[1] = key;
        });
        long minKey = bounds[0];
        if (Long.compareUnsigned(minKey, bounds[1]) > 0) return;
        long width = Long.divideUnsigned(bounds[1] - minKey, BUCKETS) + 1;
        int[] counts = new int[BUCKETS];
        IndexFile.walk(files.idx(), 0, rows, (_, key, entry) -> {
            if (isLive(key, entry)) counts[(int) Long.divideUnsigned(key - minKey, width)]++;
        });
        long number = 0;
        for (int first = 0; first < BUCKETS; ) {
            int count = counts[first];
            int next = first + 1;
            while (next < BUCKETS && count + counts[next] <= maxKeysInMemory) count += counts[next++];
            // The last range is unbounded, because its width may overflow a long.
            long rangeWidth = next == BUCKETS ? 0 : (next - first) * width;
            if (count > 0) number = range(rows, minKey + first * width, rangeWidth, new long[count], number, action);
            first = next;
        }
    }

    private boolean isLive(long key, long entry) {
        return IndexEntry.isLive(entry) && files.isLive(key, entry);
    }

    /**
     * Visits the rows in one key range.
     *
     * @param keys buffer sized for the number of keys counted earlier; concurrent deletions may leave it partly unused
     */
    private long range(long rows, long minKey, long width, long[] keys, long number, IndexFile.Rows action)
            throws IOException {
        int[] count = {0};
        IndexFile.walk(files.idx(), 0, rows, (_, key, entry) -> {
            boolean inRange = Long.compareUnsigned(key, minKey) >= 0
                    && (width == 0 || Long.compareUnsigned(key - minKey, width) < 0);
            if (inRange && isLive(key, entry)) keys[count[0]++] = key ^ Long.MIN_VALUE;
        });
        Arrays.sort(keys, 0, count[0]);
        long next = number;
        for (int i = 0; i < count[0]; i++) {
            long key = keys[i] ^ Long.MIN_VALUE;
            boolean isDuplicate = i > 0 && keys[i] == keys[i - 1];
            if (!isDuplicate) action.row(next++, key, files.liveEntry(key));
        }
        return next;
    }
}
