package dev.kelpfs.master.growth;

import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.topology.LayoutKey;

/**
 * A request for new volumes.
 *
 * @param constraints where the volumes go; its replication equals that of the key
 * @param volumes number of volumes, each counted once; 0 for the configured number
 * @param preallocateBytes disk space that servers reserve for each volume; 0 for none
 * @param memoryMapMaxSizeMib passed on to volume servers; 0 for none
 * @param evenIfWritable true to make the volumes even if there are writable ones with room
 */
public record GrowthRequest(
        LayoutKey key, PlacementConstraints constraints, int volumes, long preallocateBytes, int memoryMapMaxSizeMib,
        boolean evenIfWritable) {
    public GrowthRequest {
        if (!constraints.replication().equals(key.replication())) {
            throw new IllegalArgumentException("the constraints and the layout differ in replication: " + constraints.replication() + " and " + key.replication());
        }
        if (volumes < 0 || volumes > GrowthSettings.MAX_VOLUMES) {
            throw new IllegalArgumentException("volume count must be between 0 and " + GrowthSettings.MAX_VOLUMES + ", got " + volumes);
        }
        if (preallocateBytes < 0) throw new IllegalArgumentException("preallocate must not be negative, got " + preallocateBytes);
    }
}
