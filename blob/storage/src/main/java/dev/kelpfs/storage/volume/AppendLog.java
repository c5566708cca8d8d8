package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordEncoder;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Appends to a volume's data and index files and tracks their end offsets. An append writes the record and then its
 * index row. If either write fails, the partially written bytes are truncated; nothing else is ever truncated. Callers
 * must hold the write lock.
 */
final class AppendLog {
    final FileGeneration generation;
    final RecordEncoder encoder;
    private final ByteBuffer row = ByteBuffer.allocateDirect(IndexRow.BYTES);
    private volatile long datEnd;
    private volatile long idxEnd;
    private long lastEpochNanos;

    /**
     * Creates the log.
     *
     * @param datEnd the offset of the next record, a multiple of 8
     */
    AppendLog(FileGeneration generation, long datEnd, long idxEnd, long lastEpochNanos) {
        if (datEnd % 8 != 0 || idxEnd % IndexRow.BYTES != 0) {
            throw new IllegalArgumentException("end offsets " + datEnd + " and " + idxEnd + " are not aligned");
        }
        this.generation = generation;
        this.encoder = new RecordEncoder(generation.version);
        this.datEnd = datEnd;
        this.idxEnd = idxEnd;
        this.lastEpochNanos = lastEpochNanos;
    }

    /** Returns the length of the data file. May be called from any thread. */
    long datEnd() {
        return datEnd;
    }

    /** Returns the length of the index file. May be called from any thread. */
    long idxEnd() {
        return idxEnd;
    }

    /** Returns what a sync that starts now makes durable. May be called from any thread. */
    SyncPoints.Point syncPoint() {
        return new SyncPoints.Point(generation.revision, idxEnd / IndexRow.BYTES, datEnd);
    }

    /** Returns the next record's timestamp, which is later than all previous ones even if the clock moves backwards. */
    long nextEpochNanos(long nowEpochNanos) {
        return Math.max(nowEpochNanos, lastEpochNanos + 1);
    }

    /** Returns the latest record timestamp so far. */
    long lastEpochNanos() {
        return lastEpochNanos;
    }

    /**
     * Appends a record at {@link #datEnd()}, followed by its index row.
     *
     * @throws UntruncatableTailException if the append failed and could not be rolled back
     * @throws IOException if the append failed and was rolled back
     */
    void append(ByteBuffer[] record, long recordBytes, long keyBits, long entry, long epochNanos) throws IOException {
        long datStart = datEnd;
        long idxStart = idxEnd;
        try {
            generation.dat.write(record, datStart);
            row.clear();
            IndexRow.encode(row, keyBits, entry);
            generation.idx.write(row.flip(), idxStart);
        } catch (IOException | RuntimeException | Error e) {
            truncate(generation.idx, idxStart, e);
            truncate(generation.dat, datStart, e);
            throw e;
        }
        datEnd = datStart + recordBytes;
        idxEnd = idxStart + IndexRow.BYTES;
        lastEpochNanos = epochNanos;
    }

    /** Appends a tombstone row without a record, as tiered volumes do. A partial row is overwritten by the next one. */
    void appendTombstoneRow(long keyBits) throws IOException {
        IndexRow.encode(row.clear(), keyBits, IndexEntry.of(0, IndexEntry.DELETED_BODY_BYTES));
        generation.idx.write(row.flip(), idxEnd);
        long next = idxEnd + IndexRow.BYTES;
        idxEnd = next;
    }

    private void truncate(DiskFile file, long end, Throwable cause) throws UntruncatableTailException {
        try {
            if (file.size() > end) file.truncate(end);
        } catch (IOException e) {
            cause.addSuppressed(e);
            throw new UntruncatableTailException(
                    "append to " + generation.datPath + " failed and the file could not be truncated back to " + end
                            + "; restart the server on a healthy disk to repair the volume",
                    cause);
        }
    }

    /** Thrown when a failed append left partial bytes that could not be truncated. No further appends are allowed. */
    static final class UntruncatableTailException extends IOException {
        private static final long serialVersionUID = 1L;

        UntruncatableTailException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
