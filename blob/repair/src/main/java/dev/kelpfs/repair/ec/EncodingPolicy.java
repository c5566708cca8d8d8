package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.repair.ec.EcCluster.PlainCopy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Selects the volumes to erasure-code: those that are nearly full and were not changed for some time. Volumes with a
 * TTL or in remote storage are never selected. Pure.
 *
 * @param ratios by name of collection; empty for collections that stay as they are
 * @param fullPercent minimum size, in percent of the size limit
 * @param quietFor how long nothing was stored or deleted
 */
public record EncodingPolicy(Function<String, Optional<ShardRatio>> ratios, double fullPercent, Duration quietFor) {
    private static final double PERCENT = 100;

    public EncodingPolicy {
        if (!(fullPercent >= 0 && fullPercent <= PERCENT)) {
            throw new IllegalArgumentException("full percentage must be between 0 and 100, got " + fullPercent);
        }
        if (quietFor.isNegative()) throw new IllegalArgumentException("quiet period must not be negative, got " + quietFor);
    }

    /**
     * The ratio by which a volume is to be encoded; empty if it is to stay plain.
     *
     * @param sizeLimitBytes size limit of volumes
     */
    public Optional<ShardRatio> ratio(List<PlainCopy> copies, long sizeLimitBytes, long nowEpochSeconds) {
        boolean isDue = copies.stream().map(PlainCopy::volume).allMatch(copy ->
                copy.getTtl() == 0 && copy.getRemoteStorageName().isEmpty()
                        && copy.getFileCount() > copy.getDeleteCount()
                        && copy.getSize() >= sizeLimitBytes / PERCENT * fullPercent
                        && nowEpochSeconds - copy.getModifiedAtSecond() >= quietFor.toSeconds());
        return isDue ? ratios.apply(copies.getFirst().volume().getCollection()) : Optional.empty();
    }
}
