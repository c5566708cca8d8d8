package dev.kelpfs.storage.files;

import java.io.IOException;

/**
 * Thrown when this server will not open a set of files as a volume. The message describes the files and a remedy. Other
 * volumes are still served.
 */
public final class VolumeRejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    public VolumeRejectedException(String message) {
        super(message);
    }
}
