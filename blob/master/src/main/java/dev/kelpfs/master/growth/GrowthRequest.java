package dev.kelpfs.master.growth;

import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.topology.LayoutKey;

/**
 * A request for new volumes.
 *
 * @param constraints the placement constraints, with the same replication as the key
 * @param volumes the number of logical volumes, or 0 for the configured number
 * @param preallocateBytes the disk space to preallocate for each volume, or 0 for none
 * @param memoryMapMaxSizeMib passed through to volume servers; 0 for none
 * @param evenIfWritable whether to create the volumes even if writable ones have free space
 */
public record GrowthRequest(
        LayoutKey key,
        PlacementConstraints constraints,
        int volumes,
        long preallocateBytes,
        int memoryMapMaxSizeMib,
        boolean evenIfWritable) {
    public GrowthRequest {
        if (!constraints.replication().equals(key.replication())) {
            throw new IllegalArgumentException("the constraints and the layout differ in replication: "
                    + constraints.replication() + " and " + key.replication());
        }
        if (volumes < 0 || volumes > GrowthSettings.MAX_VOLUMES) {
            throw new IllegalArgumentException(
                    "volume count must be between 0 and " + GrowthSettings.MAX_VOLUMES + ", got " + volumes);
        }
        if (preallocateBytes < 0)
            throw new IllegalArgumentException("preallocate must not be negative, got " + preallocateBytes);
    }
}
