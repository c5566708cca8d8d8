package dev.kelpfs.filesystem;

import java.io.IOException;

/** Thrown when the requested changes are older than the filer's change log retention. */
public final class ChangesExpiredException extends IOException {
    private static final long serialVersionUID = 1L;

    public ChangesExpiredException(String message) {
        super(message);
    }
}
