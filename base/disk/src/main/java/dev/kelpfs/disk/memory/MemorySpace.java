package dev.kelpfs.disk.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.DiskSpace;
import java.nio.file.Path;

/** The capacity shared by all files on a memory disk. */
final class MemorySpace {
    private final long capacityBytes;

    @GuardedBy("this")
    private long usedBytes; // guarded by this

    MemorySpace(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    synchronized void allocate(Path path, long bytes) throws DiskFullException {
        if (bytes > capacityBytes - usedBytes) throw new DiskFullException(path);
        usedBytes += bytes;
    }

    synchronized void release(long bytes) {
        usedBytes -= bytes;
    }

    synchronized long freeBytes() {
        return capacityBytes - usedBytes;
    }

    synchronized DiskSpace snapshot() {
        return new DiskSpace(capacityBytes, capacityBytes - usedBytes);
    }
}
