package dev.kelpfs.volume.file;

import java.io.IOException;

/** Thrown when a checksum mismatch is detected while a record is being sent to a client. */
final class DamagedDataException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedDataException(String what) {
        super(what);
    }
}
