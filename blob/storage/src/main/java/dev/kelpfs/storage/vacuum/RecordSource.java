package dev.kelpfs.storage.vacuum;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Reads records from a data file, with read-ahead as long as access is sequential. Not thread-safe. */
final class RecordSource {
    private static final int MIN_WINDOW_BYTES = 64 * 1024;
    private static final int MAX_WINDOW_BYTES = 1 << 20;
    private static final int MAX_SEQUENTIAL_GAP_BYTES = 64 * 1024;

    private final DiskFile file;
    private final Path path;
    private final RecordVersion version;
    private final ByteBuffer window;
    private long windowStart;
    private long windowEnd;
    private long limit;

    /**
     * Creates the reader.
     *
     * @param end the read limit; bytes beyond it may still change
     */
    RecordSource(DiskFile file, Path path, RecordVersion version, long end) {
        this.file = file;
        this.path = path;
        this.version = version;
        this.limit = end;
        this.window = ByteBuffer.allocateDirect(Math.clamp(end, MIN_WINDOW_BYTES, MAX_WINDOW_BYTES));
    }

    DiskFile file() {
        return file;
    }

    Path path() {
        return path;
    }

    RecordVersion version() {
        return version;
    }

    /** Updates the read limit. */
    void limit(long end) {
        limit = end;
    }

    /** Returns whether the record is small enough for {@link #record}. */
    boolean isSmall(int bodyBytes) {
        return version.recordBytes(bodyBytes) <= window.capacity();
    }

    /**
     * Returns a small record's bytes, valid until the next call. The padding may be truncated.
     *
     * @throws CorruptRecordException if the file ends inside the record
     */
    ByteBuffer record(long offset, int bodyBytes) throws IOException {
        int bytes = (int) version.recordBytes(bodyBytes);
        if (offset < windowStart || offset + bytes > windowEnd) load(offset, bytes);
        int available = (int) Math.min(bytes, windowEnd - offset);
        if (available < bytes - version.paddingBytes(bodyBytes))
            throw new CorruptRecordException(path, offset, "unexpected end of file inside the record");
        return window.slice((int) (offset - windowStart), available);
    }

    /** Returns a scratch buffer for copying a large record, invalidating the last result of {@link #record}. */
    ByteBuffer scratch() {
        windowStart = 0;
        windowEnd = 0;
        return window.clear();
    }

    private void load(long offset, int bytes) throws IOException {
        boolean sequential = offset >= windowStart && offset - windowEnd <= MAX_SEQUENTIAL_GAP_BYTES;
        int readBytes = sequential ? Math.clamp(limit - offset, bytes, window.capacity()) : bytes;
        window.clear().limit(readBytes);
        windowStart = offset;
        windowEnd = offset;
        file.fill(window, offset);
        windowEnd = offset + window.position();
        window.clear();
    }
}
