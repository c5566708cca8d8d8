package dev.kelpfs.repair.ec;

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
     * A volume and the encoder run that generated its shards.
     *
     * @param encodeEpochNanos identifies the run; 0 if unknown
     */
    record Run(VolumeId volume, long encodeEpochNanos, Set<ServerAddress> holders) {}

    /** Returns the known ratios. All other volumes use {@link ShardRatio#DEFAULT}. */
    Map<VolumeId, ShardRatio> of(Collection<Run> runs);
}
