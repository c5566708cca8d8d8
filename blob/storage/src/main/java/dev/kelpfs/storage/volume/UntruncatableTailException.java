package dev.kelpfs.storage.volume;

import java.io.IOException;

/** Thrown when a failed append left partial bytes that could not be truncated. No further appends are allowed. */
final class UntruncatableTailException extends IOException {
    private static final long serialVersionUID = 1L;

    UntruncatableTailException(String message, Throwable cause) {
        super(message, cause);
    }
}
