package dev.kelpfs.storage.vacuum;

import dev.kelpfs.storage.needle.DamagedRecordException;
import java.io.IOException;

/** A record that should be copied is damaged, or its index row is. */
final class UnreadableRecordException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long keyBits;

    UnreadableRecordException(long keyBits, DamagedRecordException damage) {
        super("unreadable live record: " + damage.getMessage() + "; repair the needle from another replica, or have the vacuum drop it", damage);
        this.keyBits = keyBits;
    }

    /** @param detail says what is wrong with the record and what can be done */
    UnreadableRecordException(long keyBits, String detail) {
        super(detail);
        this.keyBits = keyBits;
    }

    long keyBits() {
        return keyBits;
    }
}
