package dev.kelpfs.master.placement;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;

/**
 * Placement constraints for a volume's replicas. Data center, rack and server apply only to the main replica; an empty
 * value means no constraint.
 *
 * @param diskType disk type for all replicas; callers pass only candidates of this type
 * @param dataNode id of the server for the main replica
 * @param avoided id of a server to exclude from placement
 */
public record PlacementConstraints(
        ReplicaPlacement replication,
        DiskType diskType,
        String dataCenter,
        String rack,
        String dataNode,
        String avoided) {
    @Override
    public boolean equals(Object other) {
        return other instanceof PlacementConstraints that
                && replication.equals(that.replication)
                && diskType.equals(that.diskType)
                && dataCenter.equals(that.dataCenter)
                && rack.equals(that.rack)
                && dataNode.equals(that.dataNode)
                && avoided.equals(that.avoided);
    }

    @Override
    public int hashCode() {
        return 31 * replication.hashCode() + diskType.hashCode();
    }

    /** Creates constraints that exclude no server. */
    public PlacementConstraints(
            ReplicaPlacement replication, DiskType diskType, String dataCenter, String rack, String dataNode) {
        this(replication, diskType, dataCenter, rack, dataNode, "");
    }

    /** Returns constraints that allow any server except the given one. */
    public static PlacementConstraints without(String nodeId, ReplicaPlacement replication, DiskType diskType) {
        return new PlacementConstraints(replication, diskType, "", "", "", nodeId);
    }

    /** Returns constraints that allow any server with hard disks. */
    public static PlacementConstraints anywhere(ReplicaPlacement replication) {
        return new PlacementConstraints(replication, DiskType.HDD, "", "", "");
    }

    boolean admits(CandidateNode main) {
        return (dataCenter.isEmpty() || dataCenter.equals(main.dataCenter()))
                && (rack.isEmpty() || rack.equals(main.rack()))
                && (dataNode.isEmpty() || dataNode.equals(main.nodeId()));
    }

    /** Returns whether the main replica may be placed anywhere. */
    public boolean isUnconstrained() {
        return dataCenter.isEmpty() && rack.isEmpty() && dataNode.isEmpty();
    }
}
