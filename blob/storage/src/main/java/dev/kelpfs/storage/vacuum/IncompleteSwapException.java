package dev.kelpfs.storage.vacuum;

import java.io.IOException;

/**
 * Thrown when a disk error interrupts the replacement of a volume's files. The files must be left untouched so that
 * recovery can run on the next server start.
 */
final class IncompleteSwapException extends IOException {
    private static final long serialVersionUID = 1L;

    IncompleteSwapException(String message, IOException cause) {
        super(message, cause);
    }
}
