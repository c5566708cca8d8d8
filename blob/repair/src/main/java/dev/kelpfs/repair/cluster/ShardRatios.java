package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/** Supplies each volume's ratio of data to parity shards, which masters do not know. */
@FunctionalInterface
public interface ShardRatios {
    /** Provider for clusters in which all volumes use the SeaweedFS ratio. */
    ShardRatios DEFAULT = _ -> Map.of();

    /**
     * Identifies one encoding of a volume and the servers that hold its shards.
     *
     * @param encodeEpochNanos the encoding timestamp; 0 if unknown
     */
    record Run(VolumeId volume, long encodeEpochNanos, Set<ServerAddress> holders) {}

    /** Returns the known ratios. All other volumes use {@link ShardRatio#DEFAULT}. */
    Map<VolumeId, ShardRatio> of(Collection<Run> runs);
}
