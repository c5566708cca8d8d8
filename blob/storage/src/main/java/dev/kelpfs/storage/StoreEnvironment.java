package dev.kelpfs.storage;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.volume.RemoteTier;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * A store's external dependencies.
 *
 * @param clock wall-clock time, for stored and reported timestamps
 * @param ticker monotonic time, for timeouts
 * @param random must be thread-safe
 * @param tier reads the data of tiered volumes
 */
public record StoreEnvironment(Disk disk, InstantSource clock, Ticker ticker, RandomGenerator random, RemoteTier tier) {
    /** Creates an environment in which tiered volumes are not served. */
    public StoreEnvironment(Disk disk, InstantSource clock, Ticker ticker, RandomGenerator random) {
        this(disk, clock, ticker, random, RemoteTier.NONE);
    }
}
