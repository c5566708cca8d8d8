package dev.kelpfs.storage;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * A store's external dependencies.
 *
 * @param clock wall-clock time, for stored and reported timestamps
 * @param ticker monotonic time, for timeouts
 * @param random must be thread-safe
 */
public record StoreEnvironment(Disk disk, InstantSource clock, Ticker ticker, RandomGenerator random) {}
