package dev.kelpfs.consensus.state;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Polling;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.disk.LockHeldException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The lock on a master's state directory: the {@code .lock} file, held for the life of the process. */
public final class StateLock {
    /** How long to wait for the lock, which a master that is shutting down may still hold briefly. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private StateLock() {}

    /**
     * Acquires the lock, waiting up to 15 seconds if another process holds it.
     *
     * @param directory an existing directory
     * @param owner describes this process, for the error shown by another process that finds the directory locked
     */
    public static DiskLock acquire(Disk disk, Path directory, Ticker ticker, String owner) throws IOException {
        Path path = directory.resolve(".lock");
        try {
            return new Polling(ticker, TIMEOUT, RETRY_DELAY)
                    .retry(LockHeldException.class::isInstance, () -> disk.lock(path, owner));
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for " + path);
        }
    }
}
