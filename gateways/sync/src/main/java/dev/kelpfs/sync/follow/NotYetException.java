package dev.kelpfs.sync.follow;

import java.io.IOException;

/**
 * A change must wait for others that have not arrived yet, such as the deletion of a directory for the deletions of its entries. The state
 * of its path is applied again a little later. This is not reported as a failure.
 */
public final class NotYetException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotYetException() {
        super("waiting for other changes");
    }
}
