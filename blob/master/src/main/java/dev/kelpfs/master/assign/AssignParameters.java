package dev.kelpfs.master.assign;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.master.growth.GrowthRequest;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.topology.LayoutKey;
import java.util.OptionalLong;

/**
 * The raw parameters of an assignment. Empty strings and zeros select the defaults.
 *
 * @param preallocateBytes the disk space to preallocate for each new volume, or empty for the configured size
 */
public record AssignParameters(
        long count,
        String collection,
        String replication,
        String ttl,
        String diskType,
        String dataCenter,
        String rack,
        String dataNode,
        long fileBytes,
        int growVolumes,
        OptionalLong preallocateBytes,
        int memoryMapMaxSizeMib) {

    /**
     * The configured defaults.
     *
     * @param replication used if a request specifies none
     * @param preallocateBytes the disk space to preallocate for each new volume, or 0 for none
     */
    public record Defaults(ReplicaPlacement replication, long preallocateBytes) {}

    /**
     * Validates the parameters and applies the defaults.
     *
     * @throws IllegalArgumentException if a parameter is invalid; the message includes the expected and actual values
     */
    public AssignOptions read(Defaults defaults) {
        LayoutKey key = layout(defaults);
        return new AssignOptions(
                count == 0 ? 1 : count,
                key,
                constraints(key),
                fileBytes,
                growVolumes,
                preallocateBytes.orElse(defaults.preallocateBytes),
                memoryMapMaxSizeMib);
    }

    /**
     * Interprets the parameters as a request for new volumes.
     *
     * @throws IllegalArgumentException as for {@link #read}
     */
    public GrowthRequest readGrowth(Defaults defaults) {
        LayoutKey key = layout(defaults);
        return new GrowthRequest(
                key,
                constraints(key),
                growVolumes,
                preallocateBytes.orElse(defaults.preallocateBytes),
                memoryMapMaxSizeMib,
                true);
    }

    private LayoutKey layout(Defaults defaults) {
        ReplicaPlacement placement = replication.isEmpty() ? defaults.replication : ReplicaPlacement.parse(replication);
        CollectionName name = collection.isEmpty() ? CollectionName.DEFAULT : new CollectionName(collection);
        DiskType type = diskType.isEmpty() ? DiskType.HDD : new DiskType(diskType);
        return new LayoutKey(name, placement, Ttl.parse(ttl), type);
    }

    private PlacementConstraints constraints(LayoutKey key) {
        return new PlacementConstraints(key.replication(), key.diskType(), dataCenter, rack, dataNode);
    }
}
