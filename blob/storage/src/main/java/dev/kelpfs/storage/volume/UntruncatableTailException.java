package dev.kelpfs.storage.volume;

import java.io.IOException;

/** Thrown when a failed append left bytes that could not be truncated, so that nothing may be appended after them. */
final class UntruncatableTailException extends IOException {
    private static final long serialVersionUID = 1L;

    UntruncatableTailException(String message, Throwable cause) {
        super(message, cause);
    }
}
