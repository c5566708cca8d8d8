package dev.kelpfs.namespace.subscription;

import java.io.IOException;

/** Thrown when a subscriber requests events that are older than the change log retention. */
public final class LogTruncatedException extends IOException {
    private static final long serialVersionUID = 1L;

    LogTruncatedException(String message) {
        super(message);
    }
}
