package dev.kelpfs.disk;

import java.io.IOException;
import java.nio.file.Path;

/** A file could not grow because no space is left on the disk. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    public DiskFullException(Path path) {
        super("no space left on the disk holding " + path + "; free up space or move volumes elsewhere");
    }
}
