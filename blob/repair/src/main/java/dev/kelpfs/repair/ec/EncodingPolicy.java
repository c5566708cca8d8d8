package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Selects volumes for erasure coding: those that are nearly full and have been idle for some time. Volumes with a TTL
 * or in remote storage are never selected. Has no side effects.
 *
 * @param ratios shard ratio by collection name; empty for collections that are not encoded
 * @param fullPercent minimum size, as a percentage of the size limit
 * @param quietFor minimum time since the last write or deletion
 */
public record EncodingPolicy(Function<String, Optional<ShardRatio>> ratios, double fullPercent, Duration quietFor) {
    private static final double PERCENT = 100;

    public EncodingPolicy {
        if (!(fullPercent >= 0 && fullPercent <= PERCENT)) {
            throw new IllegalArgumentException("full percentage must be between 0 and 100, got " + fullPercent);
        }
        if (quietFor.isNegative())
            throw new IllegalArgumentException("quiet period must not be negative, got " + quietFor);
    }

    /**
     * Returns the ratio to encode a volume with, or empty if it should not be encoded.
     *
     * @param sizeLimitBytes the volume size limit
     */
    public Optional<ShardRatio> ratio(List<VolumeReplica> replicas, long sizeLimitBytes, long nowEpochSeconds) {
        return isIdle(replicas, (long) Math.ceil(sizeLimitBytes / PERCENT * fullPercent), quietFor, nowEpochSeconds)
                ? ratios.apply(replicas.getFirst().info().getCollection())
                : Optional.empty();
    }

    /** Returns whether a volume has live files, no TTL, a local data file of the given size, and no recent changes. */
    public static boolean isIdle(List<VolumeReplica> replicas, long minBytes, Duration quietFor, long nowEpochSeconds) {
        return replicas.stream()
                .map(VolumeReplica::info)
                .allMatch(replica -> replica.getTtl() == 0
                        && replica.getRemoteStorageName().isEmpty()
                        && replica.getFileCount() > replica.getDeleteCount()
                        && replica.getSize() >= minBytes
                        && nowEpochSeconds - replica.getModifiedAtSecond() >= quietFor.toSeconds());
    }
}
