package dev.kelpfs.storage;

import dev.kelpfs.storage.volume.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Store settings.
 *
 * @param directories at least one; a directory's index is its disk id
 * @param indexDirectory the directory for index files; empty to keep them next to the data
 * @param threadsPerDisk maximum number of platform threads blocked on one directory's disk
 * @param queuePerDisk maximum number of tasks waiting for those threads; further tasks are rejected
 * @param minDurability the minimum durability of every write and deletion, regardless of the request
 * @param lockWait how long to wait for another process to release a directory
 */
public record StoreOptions(
        List<DataDirectoryOptions> directories,
        Optional<Path> indexDirectory,
        int threadsPerDisk,
        int queuePerDisk,
        Durability minDurability,
        Duration lockWait) {
    public static final int DEFAULT_THREADS_PER_DISK = 32;
    public static final int DEFAULT_QUEUE_PER_DISK = 8192;
    public static final Duration DEFAULT_LOCK_WAIT = Duration.ofSeconds(15);

    public StoreOptions {
        directories = List.copyOf(directories);
        if (directories.isEmpty()) throw new IllegalArgumentException("a store needs at least one data directory");
        if (threadsPerDisk < 1 || queuePerDisk < 1)
            throw new IllegalArgumentException("thread count and queue size must be positive");
        if (lockWait.isNegative())
            throw new IllegalArgumentException("lock wait must not be negative, got " + lockWait);
    }

    /** Returns options with the default limits. */
    public static StoreOptions of(List<DataDirectoryOptions> directories) {
        return new StoreOptions(
                directories,
                Optional.empty(),
                DEFAULT_THREADS_PER_DISK,
                DEFAULT_QUEUE_PER_DISK,
                Durability.PROCESS_DEATH,
                DEFAULT_LOCK_WAIT);
    }
}
