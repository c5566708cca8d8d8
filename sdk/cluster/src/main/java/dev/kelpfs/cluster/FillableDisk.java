package dev.kelpfs.cluster;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A disk that can simulate being full: while it is marked full, writes that would extend a file fail. Thread-safe if
 * the underlying disk is.
 */
final class FillableDisk extends ForwardingDisk {
    private volatile boolean full;

    FillableDisk(Disk disk) {
        super(disk);
    }

    void setFull(boolean isFull) {
        full = isFull;
    }

    @Override
    public DiskFile open(Path path, Open mode) throws IOException {
        return new ForwardingFile(super.open(path, mode)) {
            @Override
            public void write(ByteBuffer[] sources, long offset) throws IOException {
                long end = offset;
                for (ByteBuffer source : sources) end += source.remaining();
                if (full && end > size()) throw new DiskFullException(path);
                super.write(sources, offset);
            }
        };
    }

    @Override
    public DiskSpace space(Path path) throws IOException {
        DiskSpace space = super.space(path);
        return full ? new DiskSpace(space.totalBytes(), 0) : space;
    }
}
