package dev.kelpfs.master.topology;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * A layout's writable volumes and their locations, used to plan proactive growth.
 *
 * @param writable number of writable volumes
 * @param crowded number of writable volumes that are nearly full
 * @param requested number of writable volumes most recently requested by a client; 0 if none
 * @param areasWithSpace racks that hold a replica of a writable, uncrowded volume
 * @param criticalServers ids of the single points of failure: servers that hold a replica of every writable, uncrowded
 *     volume
 */
public record LayoutCapacity(
        LayoutKey key,
        int writable,
        int crowded,
        int requested,
        Set<Area> areasWithSpace,
        Set<String> criticalServers) {
    /** A rack, identified by its name and data center. */
    public record Area(String dataCenter, String rack) {}

    public LayoutCapacity {
        areasWithSpace = Set.copyOf(areasWithSpace);
        criticalServers = Set.copyOf(criticalServers);
    }

    /** Returns the capacity of every layout that has volumes. */
    static List<LayoutCapacity> of(Topology topology) {
        return topology.layouts().stream()
                .filter(layout -> layout.volumes.size() > 0)
                .map(layout -> of(layout, topology))
                .toList();
    }

    static LayoutCapacity of(Layout layout, Topology topology) {
        List<TopologyVolume> writable = layout.writable();
        int crowded = 0;
        Set<Area> areasWithSpace = new HashSet<>();
        Set<String> onEveryVolume = new HashSet<>();
        // An identity set is enough: volumes on the same server share one NodeLocation instance.
        Set<NodeLocation> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (TopologyVolume volume : writable) {
            if (volume.load.estimateBytes() > topology.settings.crowdedBytes()) {
                crowded++;
                continue;
            }
            List<NodeLocation> locations = volume.locations();
            if (seen.isEmpty()) locations.forEach(location -> onEveryVolume.add(location.nodeId()));
            else
                onEveryVolume.removeIf(id -> locations.stream()
                        .noneMatch(location -> location.nodeId().equals(id)));
            for (NodeLocation location : locations) {
                if (seen.add(location)) areasWithSpace.add(new Area(location.dataCenter(), location.rack()));
            }
        }
        return new LayoutCapacity(
                layout.key,
                writable.size(),
                crowded,
                topology.requestedWritable(layout.key),
                areasWithSpace,
                onEveryVolume);
    }
}
