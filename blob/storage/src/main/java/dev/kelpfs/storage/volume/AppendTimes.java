package dev.kelpfs.storage.volume;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.NeedleHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Finds the first index row whose record was appended after a given time, using a binary search over the record
 * timestamps. This requires the rows to be in timestamp order, but a SeaweedFS vacuum sorts them by key. A one-time
 * scan of all records therefore finds where the time-ordered suffix starts, and earlier rows are searched linearly.
 *
 * <p>Source: docs/protocol/disk-format.md, Searching by append time.
 */
final class AppendTimes {
    /** The first row of the suffix with ascending timestamps, and the latest timestamp before it. */
    record Order(long fromRow, long latestBefore) {
        static final Order FULLY_ORDERED = new Order(0, 0);
    }

    private final FileGeneration generation;
    private final long rows;
    private final ByteBuffer scratch = ByteBuffer.allocate(IndexRow.BYTES);

    /**
     * Creates a search.
     *
     * @param rows the number of rows to search, all of which must have been written
     */
    AppendTimes(FileGeneration generation, long rows) {
        this.generation = generation;
        this.rows = rows;
    }

    /**
     * Returns an upper bound on the append times of all records in a newly opened volume. This is the last record's
     * timestamp or, if SeaweedFS may have sorted the records by key, the later of that timestamp and the file's
     * modification time.
     *
     * @param lastEpochNanos the timestamp of the last record in the data file
     * @param modifiedEpochSeconds when the data file was last written
     */
    static long latest(FileGeneration generation, long lastEpochNanos, long modifiedEpochSeconds) {
        boolean overflows = modifiedEpochSeconds >= Long.MAX_VALUE / EpochNanos.PER_SECOND - 1;
        if (generation.revision == 0 || overflows) return lastEpochNanos;
        // The modification time has one-second resolution, so round it up.
        return Math.max(lastEpochNanos, (modifiedEpochSeconds + 1) * EpochNanos.PER_SECOND - 1);
    }

    /** Returns the first row whose record is later than the given time, or the row count if there is none. */
    long firstAfter(long epochNanos) throws IOException {
        Order order = order();
        if (epochNanos < order.latestBefore()) return firstAfter(epochNanos, order.fromRow());
        long low = order.fromRow();
        long high = rows;
        while (low < high) {
            long middle = low + (high - low) / 2;
            // Rows without a record have no timestamp, so use the next row that has one.
            long probe = nextWithRecord(middle, high);
            if (probe < high && time(probe) <= epochNanos) low = probe + 1;
            else high = middle;
        }
        return nextWithRecord(low, rows);
    }

    /** Returns the timestamp of the last indexed record, or 0 if there is none. */
    long last() throws IOException {
        for (long row = rows - 1; row >= 0; row--) {
            if (IndexEntry.offset(entry(row)) != 0) return time(row);
        }
        return 0;
    }

    /**
     * Returns the smallest record offset among the rows starting at {@code first}, or {@code defaultOffset} if they
     * have no records.
     */
    long startOf(long first, long defaultOffset) throws IOException {
        Order known = generation.order();
        if (first < rows && known == Order.FULLY_ORDERED) return IndexEntry.offset(entry(first));
        long[] start = {defaultOffset};
        IndexFile.walk(generation.idx, first, rows, (_, _, entry) -> {
            if (IndexEntry.offset(entry) != 0) start[0] = Math.min(start[0], IndexEntry.offset(entry));
        });
        return start[0];
    }

    private long firstAfter(long epochNanos, long end) throws IOException {
        for (long row = nextWithRecord(0, end); row < end; row = nextWithRecord(row + 1, end)) {
            if (time(row) > epochNanos) return row;
        }
        return end;
    }

    private Order order() throws IOException {
        Order known = generation.order();
        if (known != null) return known;
        long[] latest = {0, 0};
        long[] from = {0};
        IndexFile.walk(generation.idx, 0, rows, (number, _, entry) -> {
            if (IndexEntry.offset(entry) == 0) return;
            long time = timeAt(entry);
            if (time < latest[0]) {
                from[0] = number;
                latest[1] = latest[0];
            }
            latest[0] = Math.max(latest[0], time);
        });
        Order found = new Order(from[0], latest[1]);
        generation.order(found);
        return found;
    }

    private long nextWithRecord(long from, long end) throws IOException {
        long row = from;
        while (row < end && IndexEntry.offset(entry(row)) == 0) row++;
        return row;
    }

    private long entry(long row) throws IOException {
        RecordReader.readFully(generation.idx, generation.datPath, scratch.clear(), row * IndexRow.BYTES, row);
        return IndexRow.entry(scratch, 0);
    }

    private long time(long row) throws IOException {
        return timeAt(entry(row));
    }

    private long timeAt(long entry) throws IOException {
        return timeAt(generation, entry);
    }

    /** Returns an entry's append time in nanoseconds since the epoch. Requires a version 3 volume. */
    static long timeAt(FileGeneration generation, long entry) throws IOException {
        long offset = IndexEntry.offset(entry);
        int bodyBytes = Math.max(0, IndexEntry.bodyBytes(entry));
        ByteBuffer time = ByteBuffer.allocate(Long.BYTES);
        RecordReader.readFully(
                generation.dat,
                generation.datPath,
                time,
                offset + NeedleHeader.BYTES + bodyBytes + Integer.BYTES,
                offset);
        return time.getLong(0);
    }
}
