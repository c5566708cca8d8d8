package dev.kelpfs.core.manifest;

import java.io.IOException;

/** A chunk manifest that is longer than what is read. */
public final class ManifestTooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    ManifestTooLargeException(String limit) {
        super("the chunk manifest has more than " + limit + "; split it into several manifests and list those in a parent manifest");
    }
}
