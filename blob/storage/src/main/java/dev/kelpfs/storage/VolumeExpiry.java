package dev.kelpfs.storage;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.storage.volume.VolumeStats;

/**
 * Decides when a volume with a TTL has expired (docs/protocol/disk-format.md, TTL). A pure function of the volume's
 * counters and the current time.
 *
 * <p>The TTL runs from the last stored file, so deletions and vacuums do not extend it. SeaweedFS instead uses the
 * largest client-supplied modification time ({@code ts}), so it deletes a volume with old timestamps before its files
 * expire, and never deletes one with a future timestamp.
 */
final class VolumeExpiry {
    private static final long SUPERBLOCK_BYTES = 8;
    private static final long MAX_DELAY_MINUTES = 10;

    private VolumeExpiry() {}

    /**
     * Returns whether all files in the volume have expired, in which case the volume is no longer reported to the
     * master.
     */
    static boolean isExpired(Ttl ttl, VolumeStats stats, long sizeLimitBytes, long nowEpochSeconds) {
        if (ttl.isNone() || sizeLimitBytes == 0 || stats.datBytes() <= SUPERBLOCK_BYTES) return false;
        return (nowEpochSeconds - stats.storedEpochSeconds()) / 60 > ttl.minutes();
    }

    /** Returns whether an expired volume may be deleted. A grace period after expiry lets readers finish. */
    static boolean isDeletable(Ttl ttl, VolumeStats stats, long nowEpochSeconds) {
        long delayMinutes = Math.min(ttl.minutes() / 10, MAX_DELAY_MINUTES);
        return nowEpochSeconds > stats.storedEpochSeconds() + 60 * (ttl.minutes() + delayMinutes);
    }
}
