package dev.kelpfs.storage.index;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads an index file's rows in ascending offset order, which is data file order. Servers write rows in this order, so
 * a sequential scan is usually enough. Some tools sort rows by key; such files are read in multiple passes, each
 * collecting the next batch of smallest offsets, to avoid sorting all rows in memory. Rows without an offset are
 * skipped. Not thread-safe.
 */
public final class RowsByOffset {
    private static final int MAX_BATCH_ROWS = 1 << 20;

    private final DiskFile idx;
    private final long rows;
    /**
     * Sort keys for the current batch. Each packs the offset (in 8-byte units) in the upper half and the row number in
     * the lower half, with the sign bit flipped so that a signed sort gives unsigned order.
     */
    private final long[] found;

    private final ByteBuffer row = ByteBuffer.allocate(IndexRow.BYTES);
    private int count;
    private long lowest = Long.MIN_VALUE;
    private long highest;

    private RowsByOffset(DiskFile idx, long rows, int batchRows) {
        this.idx = idx;
        this.rows = rows;
        this.found = new long[2 * Math.clamp(rows, 1, batchRows)];
    }

    /**
     * Visits the first {@code rows} rows of the file in offset order.
     *
     * @param rows the number of rows, all of which must exist
     */
    public static void walk(DiskFile idx, long rows, IndexFile.Rows visitor) throws IOException {
        walk(idx, rows, MAX_BATCH_ROWS, visitor);
    }

    /**
     * Visits the first {@code rows} rows of the file in offset order, using the given batch size.
     *
     * @param batchRows number of rows to sort at a time; twice as many longs are allocated if the file is unsorted
     */
    static void walk(DiskFile idx, long rows, int batchRows, IndexFile.Rows visitor) throws IOException {
        if (isAscending(idx, rows)) {
            IndexFile.walk(idx, 0, rows, (number, keyBits, entry) -> {
                if (IndexEntry.offset(entry) != 0) visitor.row(number, keyBits, entry);
            });
            return;
        }
        if (rows >>> Integer.SIZE != 0) throw new IOException("unsorted index file is too large: " + rows + " rows");
        RowsByOffset sorted = new RowsByOffset(idx, rows, batchRows);
        while (sorted.nextBatch(visitor)) {}
    }

    private static boolean isAscending(DiskFile idx, long rows) throws IOException {
        long[] last = {0};
        boolean[] descends = {false};
        IndexFile.walk(idx, 0, rows, (_, _, entry) -> {
            long offset = IndexEntry.offset(entry);
            if (offset == 0) return;
            descends[0] |= offset < last[0];
            last[0] = offset;
        });
        return !descends[0];
    }

    private boolean nextBatch(IndexFile.Rows visitor) throws IOException {
        count = 0;
        highest = Long.MAX_VALUE;
        IndexFile.walk(idx, 0, rows, (number, _, entry) -> {
            if (IndexEntry.offset(entry) != 0) offer((entry >>> 32 << 32 | number) ^ Long.MIN_VALUE);
        });
        Arrays.sort(found, 0, count);
        int batch = Math.min(count, found.length / 2);
        for (int i = 0; i < batch; i++) visit((found[i] ^ Long.MIN_VALUE) & 0xffff_ffffL, visitor);
        if (batch == 0 || found[batch - 1] == Long.MAX_VALUE) return false;
        lowest = found[batch - 1] + 1;
        return true;
    }

    private void offer(long sortKey) {
        if (sortKey < lowest || sortKey > highest) return;
        if (count == found.length) {
            Arrays.sort(found);
            count = found.length / 2;
            highest = found[count - 1];
            if (sortKey > highest) return;
        }
        found[count++] = sortKey;
    }

    private void visit(long number, IndexFile.Rows visitor) throws IOException {
        row.clear();
        if (!idx.fill(row, number * IndexRow.BYTES)) {
            throw new IOException("index file was truncated while reading row " + number);
        }
        visitor.row(number, IndexRow.keyBits(row, 0), IndexRow.entry(row, 0));
    }
}
