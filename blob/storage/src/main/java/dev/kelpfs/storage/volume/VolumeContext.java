package dev.kelpfs.storage.volume;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * A volume's external dependencies.
 *
 * @param diskThreads a bounded pool of platform threads for blocking work
 * @param ticker monotonic time, used to measure sync duration
 * @param minDurability the minimum durability of every append and deletion, regardless of the request
 * @param random generates unpredictable seeds; must be thread-safe
 * @param diskFull called on any thread when an append runs out of disk space; must not block
 * @param space admits the appends of new files
 * @param syncPoints the sync state of the directory's volumes
 * @param tier reads the data of tiered volumes
 */
public record VolumeContext(
        Disk disk,
        InstantSource clock,
        Ticker ticker,
        Executor diskThreads,
        Durability minDurability,
        RandomGenerator random,
        Runnable diskFull,
        AppendSpace space,
        SyncPoints syncPoints,
        RemoteTier tier) {
    /** Returns the context of a tiered volume, whose blocking work waits for the tier rather than for the disk. */
    VolumeContext onTierThreads() {
        return new VolumeContext(
                disk, clock, ticker, tier.threads(), minDurability, random, diskFull, space, syncPoints, tier);
    }

    /** Creates a context without a disk-full callback, which does not record syncs. */
    public VolumeContext(
            Disk disk,
            InstantSource clock,
            Ticker ticker,
            Executor diskThreads,
            Durability minDurability,
            RandomGenerator random) {
        this(
                disk,
                clock,
                ticker,
                diskThreads,
                minDurability,
                random,
                () -> {},
                AppendSpace.UNLIMITED,
                SyncPoints.none(disk),
                RemoteTier.NONE);
    }

    /** Creates a context with a frozen ticker, so that syncs appear instantaneous and are never delayed. */
    public VolumeContext(Disk disk, InstantSource clock, Executor diskThreads, RandomGenerator random) {
        this(disk, clock, () -> 0, diskThreads, Durability.PROCESS_DEATH, random);
    }
}
