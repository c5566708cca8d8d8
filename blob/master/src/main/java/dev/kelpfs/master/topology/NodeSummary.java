package dev.kelpfs.master.topology;

import dev.kelpfs.core.DiskType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A snapshot of a server, aggregated over all disk types.
 *
 * @param volumeIdsByType volume ids in ascending order, one list per disk type
 * @param problem why the server's volumes are not writable; empty if the server is healthy
 */
public record NodeSummary(
        NodeLocation location,
        long maxVolumes,
        long freeSlots,
        long ecShards,
        List<List<Integer>> volumeIdsByType,
        String problem) {
    public NodeSummary {
        volumeIdsByType = List.copyOf(volumeIdsByType);
    }

    public long volumes() {
        return volumeIdsByType.stream().mapToLong(List::size).sum();
    }

    /** Returns all servers, sorted by data center, rack and address. */
    static List<NodeSummary> of(Topology topology) {
        return topology.nodes().stream()
                .map(NodeSummary::of)
                .sorted(Comparator.comparing(NodeSummary::location, NodeLocation.BY_PLACE))
                .toList();
    }

    private static NodeSummary of(Node node) {
        long max = 0;
        long free = 0;
        long shards = 0;
        List<List<Integer>> ids = new ArrayList<>();
        for (DiskType type : node.diskTypes()) {
            max += node.disks.maxVolumes(type);
            free += node.freeSlots(type);
            shards += node.ecShards.count(type);
            ids.add(node.replicas.values().stream()
                    .filter(replica -> replica.key.diskType().equals(type))
                    .map(replica -> replica.id())
                    .toList());
        }
        return new NodeSummary(node.location, max, free, shards, ids, DegradedNode.problem(node));
    }
}
