package dev.kelpfs.core;

import java.io.IOException;

/**
 * Thrown when an operation conflicts with the current state of a file or directory. The message gives the reason and is
 * safe to return to the client: it contains no server addresses or secrets.
 */
public final class ConflictingStateException extends IOException {
    private static final long serialVersionUID = 1;

    public ConflictingStateException(String reason) {
        super(reason);
    }
}
