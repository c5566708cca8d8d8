package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.LockHeldException;
import dev.kelpfs.storage.DirectoryLock;
import dev.kelpfs.storage.volume.VolumeContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A data directory that this process has locked, so that no server can use its volumes. Volume operations run on the
 * calling thread.
 */
final class OfflineDirectory implements AutoCloseable {
    private final @Nullable DiskLock lock;
    private final VolumeContext context;

    private OfflineDirectory(@Nullable DiskLock lock, VolumeContext context) {
        this.lock = lock;
        this.context = context;
    }

    /**
     * Locks a directory whose volumes will be modified.
     *
     * @throws IOException if another process holds the lock; the message identifies that process and explains what to
     *     do
     */
    static OfflineDirectory lock(ProcessContext process, Path directory) throws IOException {
        Disk disk = process.disk().get();
        if (!disk.isDirectory(directory)) throw new IOException(directory + " is not a directory");
        if (!disk.isWritable(directory)) throw new IOException(directory + " is not writable by this user");
        return new OfflineDirectory(acquire(process, directory), context(process, disk));
    }

    /**
     * Locks a directory whose volumes will only be read. A directory that is not writable, such as a read-only copy,
     * needs no lock.
     */
    static OfflineDirectory lockForReading(ProcessContext process, Path directory) throws IOException {
        Disk disk = process.disk().get();
        if (disk.isWritable(directory)) return lock(process, directory);
        return new OfflineDirectory(null, context(process, disk));
    }

    private static DiskLock acquire(ProcessContext process, Path directory) throws IOException {

        try {

            return DirectoryLock.acquire(process.storage(), directory, Duration.ZERO);
        } catch (LockHeldException e) {
            throw new IOException(
                    e.getMessage() + "; stop the volume server or wait for the other tool to finish, then try again",
                    e);
        }
    }

    private static VolumeContext context(ProcessContext process, Disk disk) {
        return new VolumeContext(
                disk, process.clock(), Runnable::run, process.random().get());
    }

    /** Returns the context for opening the directory's volumes. */
    VolumeContext context() {
        return context;
    }

    @Override
    public void close() throws IOException {
        if (lock != null) lock.close();
    }
}
