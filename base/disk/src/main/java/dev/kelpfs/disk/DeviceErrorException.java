package dev.kelpfs.disk;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when the underlying device reports an I/O error (EIO): the disk is failing or has been removed. */
public final class DeviceErrorException extends IOException {
    private static final long serialVersionUID = 1L;

    public DeviceErrorException(Path path, String operation) {
        super(operation + " " + path + ": input/output error on the device; check the disk and the kernel log");
    }
}
