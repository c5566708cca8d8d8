package dev.kelpfs.storage.volume;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A snapshot of a volume's data file from a given record to the end of the file. The underlying files stay open until
 * the snapshot is closed, even if the volume is vacuumed or unmounted. Not thread-safe.
 */
public final class AppendedRecords implements AutoCloseable {
    private final Volume volume;
    private final FileGeneration generation;
    private final long firstRow;
    private final long endRow;
    private final long from;
    private final long end;
    private boolean closed;

    private AppendedRecords(Volume volume, FileGeneration generation, long firstRow, long endRow, long from, long end) {
        this.volume = volume;
        this.generation = generation;
        this.firstRow = firstRow;
        this.endRow = endRow;
        this.from = from;
        this.end = end;
    }

    /**
     * Finds the range that starts with the first record appended after the given time.
     *
     * @param generation already acquired by the caller; released on failure
     * @param rows the number of rows, all of whose records end before {@code end}
     */
    static AppendedRecords after(long epochNanos, Volume volume, FileGeneration generation, long rows, long end)
            throws IOException {
        boolean completed = false;
        try {
            AppendTimes times = new AppendTimes(generation, rows);
            long first =
                    generation.version == RecordVersion.V3 ? volume.guarded(() -> times.firstAfter(epochNanos)) : 0;
            long from = volume.guarded(() -> times.startOf(first, end));
            completed = true;
            return new AppendedRecords(volume, generation, first, rows, from, end);
        } finally {
            if (!completed) generation.release();
        }
    }

    /**
     * An appended record. Records are visited in index order.
     *
     * @param offset the record's start offset in the data file
     * @param bodyBytes the body length; 0 for an empty file or a deletion
     * @param deletion whether the record is a delete marker
     */
    public record Appended(NeedleKey key, long offset, int bodyBytes, boolean deletion) {}

    /** Called for each record. */
    @FunctionalInterface
    public interface Visitor {
        void record(Appended record) throws IOException;
    }

    /** Returns the record version. */
    public RecordVersion version() {
        return generation.version;
    }

    /** Returns the volume's compaction revision. Offsets are valid only for this revision. */
    public int revision() {
        return generation.revision;
    }

    /** Returns the offset of the first record, or {@link #end} if there is none. */
    public long from() {
        return from;
    }

    /** Returns the end offset of the range. */
    public long end() {
        return end;
    }

    /** Returns the record's total length in the data file. */
    public long recordBytes(Appended record) {
        return generation.version.recordBytes(record.bodyBytes());
    }

    /** Visits the indexed records in row order, skipping deletions that have no record. */
    public void forEach(Visitor visitor) throws IOException {
        IndexFile.walk(generation.idx, firstRow, endRow, (_, keyBits, entry) -> {
            if (IndexEntry.offset(entry) == 0) return;
            int bodyBytes = IndexEntry.bodyBytes(entry);
            visitor.record(new Appended(
                    new NeedleKey(keyBits), IndexEntry.offset(entry), Math.max(0, bodyBytes), bodyBytes < 0));
        });
    }

    /**
     * Reads raw bytes from this range; may block.
     *
     * @param offset the data file offset, at or after {@link #from}
     * @return the number of bytes read, at least 1
     * @throws CorruptRecordException on a premature end of file
     */
    public int read(ByteBuffer target, long offset) throws IOException {
        if (offset < from || offset + target.remaining() > end) {
            throw new IllegalArgumentException(
                    "range " + offset + " to " + (offset + target.remaining()) + " is outside " + from + " to " + end);
        }
        int bytesRead = volume.guarded(() -> generation.dat.read(target, offset));
        if (bytesRead <= 0)
            throw new CorruptRecordException(generation.datPath, offset, "unexpected end of file before offset " + end);
        return bytesRead;
    }

    /** Releases the files. */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        generation.release();
    }
}
