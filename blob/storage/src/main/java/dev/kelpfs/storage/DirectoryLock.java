package dev.kelpfs.storage;

import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.LockHeldException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * A data directory's {@code .kelp-volume.lock}. Any process that modifies volumes in the directory, whether a server or
 * an offline tool, must hold this lock.
 */
public final class DirectoryLock {
    public static final String FILE_NAME = ".kelp-volume.lock";

    private static final long RETRY_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

    private DirectoryLock() {}

    /**
     * Acquires the lock, waiting in case the current holder is shutting down.
     *
     * @param wait the maximum time to wait
     * @throws LockHeldException if the wait times out; the message identifies the holder
     */
    public static DiskLock acquire(StoreEnvironment environment, Path directory, Duration wait) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        String owner = "process " + ProcessHandle.current().pid() + ", since "
                + environment.clock().instant();
        long start = environment.ticker().nanos();
        while (true) {
            try {
                return environment.disk().lock(file, owner);
            } catch (LockHeldException e) {
                boolean interrupted = Thread.currentThread().isInterrupted();
                if (interrupted || environment.ticker().since(start).compareTo(wait) >= 0) throw e;
                LockSupport.parkNanos(RETRY_INTERVAL_NANOS);
            }
        }
    }
}
