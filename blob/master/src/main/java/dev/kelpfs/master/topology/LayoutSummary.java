package dev.kelpfs.master.topology;

import java.util.List;

/**
 * A snapshot of a layout.
 *
 * @param writable ids of the writable volumes
 * @param crowded number of writable volumes that are nearly full
 * @param underReplicated number of under-replicated volumes
 */
public record LayoutSummary(LayoutKey key, List<Integer> writable, int crowded, int underReplicated) {
    public LayoutSummary {
        writable = List.copyOf(writable);
    }

    static List<LayoutSummary> of(Topology topology) {
        return topology.layouts().stream()
                .map(layout -> of(layout, topology.settings))
                .toList();
    }

    private static LayoutSummary of(Layout layout, TopologySettings settings) {
        List<TopologyVolume> writable = layout.writable();
        int crowded = (int) writable.stream()
                .filter(volume -> volume.load.estimateBytes() > settings.crowdedBytes())
                .count();
        int requiredReplicas = layout.key.replication().replicaCount();
        int underReplicated = (int) layout.volumes.values().stream()
                .filter(volume -> volume.replicas.size() < requiredReplicas)
                .count();
        List<Integer> ids = writable.stream()
                .map(volume -> volume.id.bits())
                .sorted(Integer::compareUnsigned)
                .toList();
        return new LayoutSummary(layout.key, ids, crowded, underReplicated);
    }
}
