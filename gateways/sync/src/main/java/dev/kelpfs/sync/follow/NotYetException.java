package dev.kelpfs.sync.follow;

import java.io.IOException;

/**
 * Signals that a change depends on others that have not arrived yet; for example, a directory deletion waits for the
 * deletion of its entries. The path is retried with its current state after a short delay. This is not reported as a
 * failure.
 */
public final class NotYetException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotYetException() {
        super("waiting for other changes");
    }
}
