package dev.kelpfs.filer.copy;

import java.io.IOException;

/** Thrown if a filer must not be copied into a store. The store is unchanged, and retrying does not help. */
public final class CopyRejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    CopyRejectedException(String message) {
        super(message);
    }
}
