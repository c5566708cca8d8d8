package dev.kelpfs.namespace.changelog;

import java.io.IOException;

/** Thrown when another filer has changed what a transaction read. Nothing was changed, and it can be run again. */
public final class ConflictException extends IOException {
    /** The number of attempts after which a caller should give up. */
    public static final int MAX_ATTEMPTS = 100;

    private static final long serialVersionUID = 1;

    public ConflictException() {
        super("the metadata was changed through another filer");
    }
}
