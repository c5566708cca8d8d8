package dev.kelpfs.core.manifest;

import java.io.IOException;

/** Thrown when a chunk manifest exceeds the reader's limits. */
public final class ManifestTooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    ManifestTooLargeException(String limit) {
        super("the chunk manifest has more than " + limit
                + "; split it into several manifests and list those in a parent manifest");
    }
}
