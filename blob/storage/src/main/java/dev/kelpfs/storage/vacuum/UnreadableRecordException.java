package dev.kelpfs.storage.vacuum;

import dev.kelpfs.storage.needle.CorruptRecordException;
import java.io.IOException;

/** Thrown when a record that should be copied, or its index row, is corrupt. */
final class UnreadableRecordException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long keyBits;

    UnreadableRecordException(long keyBits, CorruptRecordException corruption) {
        super(
                "unreadable live record: " + corruption.getMessage()
                        + "; repair the needle from another replica, or have the vacuum drop it",
                corruption);
        this.keyBits = keyBits;
    }

    /**
     * Creates the exception.
     *
     * @param detail the problem with the record and a remedy
     */
    UnreadableRecordException(long keyBits, String detail) {
        super(detail);
        this.keyBits = keyBits;
    }

    long keyBits() {
        return keyBits;
    }
}
