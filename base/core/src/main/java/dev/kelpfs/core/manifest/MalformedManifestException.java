package dev.kelpfs.core.manifest;

import java.io.IOException;

/** Thrown when data is not a valid chunk manifest. */
public final class MalformedManifestException extends IOException {
    private static final long serialVersionUID = 1L;

    MalformedManifestException(String reason) {
        super(reason);
    }
}
