package dev.kelpfs.storage.vacuum;

import java.io.IOException;

/**
 * Thrown when a disk error interrupts the replacement of a volume's files. They must be left untouched for the next
 * start to recover.
 */
final class IncompleteSwapException extends IOException {
    private static final long serialVersionUID = 1L;

    IncompleteSwapException(String message, IOException cause) {
        super(message, cause);
    }
}
