package dev.kelpfs.master.topology;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The volumes whose replicas may need repair. Maintained incrementally, because scanning all volumes is slow in a large
 * cluster. Guarded by the topology lock.
 */
final class RepairableVolumes {
    private final Set<TopologyVolume> volumes = new HashSet<>();

    /** Re-evaluates a volume after its replicas changed. */
    void update(TopologyVolume volume) {
        boolean isRepairable = volume.mayNeedRepair();
        if (isRepairable && !volume.isRepairable) volumes.add(volume);
        else if (!isRepairable && volume.isRepairable) volumes.remove(volume);
        volume.isRepairable = isRepairable;
    }

    void remove(TopologyVolume volume) {
        volumes.remove(volume);
    }

    boolean hasAllReplicas() {
        return volumes.stream()
                .allMatch(volume ->
                        volume.replicas.size() == volume.key().replication().replicaCount());
    }

    /** Returns the number of under-replicated volumes in each layout. */
    Map<LayoutKey, Integer> underReplicated(Collection<Layout> layouts) {
        Map<LayoutKey, Integer> counts = new LinkedHashMap<>();
        layouts.forEach(layout -> counts.put(layout.key, 0));
        for (TopologyVolume volume : volumes) {
            if (volume.replicas.size() < volume.key().replication().replicaCount())
                counts.merge(volume.key(), 1, Integer::sum);
        }
        return counts;
    }

    /** Returns the volumes that are under-replicated, over-replicated or have conflicting replicas, sorted by id. */
    List<VolumeView> defects(TopologySettings settings) {
        return volumes.stream()
                .filter(volume -> !volume.defect(settings).isEmpty())
                .map(volume -> VolumeView.of(volume, settings))
                .sorted(Comparator.comparing(VolumeView::id))
                .toList();
    }

    /** Describes up to {@code limit} volumes with conflicting replicas. */
    List<String> conflicts(int limit) {
        return volumes.stream()
                .map(TopologyVolume::conflict)
                .filter(text -> !text.isEmpty())
                .sorted()
                .limit(limit)
                .toList();
    }
}
