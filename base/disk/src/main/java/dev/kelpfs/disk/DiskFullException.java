package dev.kelpfs.disk;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a file cannot grow because the disk is full. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    public DiskFullException(Path path) {
        super("no space left on the disk holding " + path + "; free up space or move volumes elsewhere");
    }
}
