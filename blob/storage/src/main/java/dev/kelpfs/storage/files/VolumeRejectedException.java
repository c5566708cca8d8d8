package dev.kelpfs.storage.files;

import java.io.IOException;

/**
 * Thrown when a volume's files exist but cannot safely be opened. The message describes the problem and a remedy. Other
 * volumes are unaffected.
 */
public class VolumeRejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    public VolumeRejectedException(String message) {
        super(message);
    }
}
