package dev.kelpfs.storage.needle;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when the bytes at an offset are not the expected record. The message gives the file, the offset and the
 * problem.
 */
public final class CorruptRecordException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Path file;
    private final long offset;

    public CorruptRecordException(Path file, long offset, String problem) {
        super(file + " at " + offset + ": " + problem);
        this.file = file;
        this.offset = offset;
    }

    public Path file() {
        return file;
    }

    /** Returns the record's offset in the file. */
    public long offset() {
        return offset;
    }
}
