package dev.kelpfs.storage;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/** A disk on which one file is read-only. */
final class UnwritableFileDisk extends ForwardingDisk {
    private final Path unwritable;
    private final boolean readOnlyMode;

    /**
     * Creates the disk.
     *
     * @param readOnlyMode true if the file's mode is read-only but opening it succeeds, as for a privileged process;
     *     false if the mode is writable but opening it fails, as on some network file systems
     */
    UnwritableFileDisk(Disk delegate, Path unwritable, boolean readOnlyMode) {
        super(delegate);
        this.unwritable = unwritable;
        this.readOnlyMode = readOnlyMode;
    }

    @Override
    public DiskFile open(Path path, Open mode) throws IOException {
        if (!readOnlyMode && path.equals(unwritable) && mode != Open.READ)
            throw new AccessDeniedException(path.toString());
        return super.open(path, mode);
    }

    @Override
    public boolean isWritable(Path path) {
        return !(readOnlyMode && path.equals(unwritable)) && super.isWritable(path);
    }
}
