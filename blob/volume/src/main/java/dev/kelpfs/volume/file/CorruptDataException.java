package dev.kelpfs.volume.file;

import java.io.IOException;

/** Thrown when a checksum mismatch is detected while a record is being sent to a client. */
final class CorruptDataException extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptDataException(String message) {
        super(message);
    }
}
