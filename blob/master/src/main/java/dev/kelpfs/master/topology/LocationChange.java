package dev.kelpfs.master.topology;

import java.util.Collection;
import java.util.List;

/** Volumes that were added to or removed from one server. Ids are unsigned. */
public record LocationChange(
        NodeLocation location,
        List<Integer> newVolumes,
        List<Integer> removedVolumes,
        List<Integer> newEcVolumes,
        List<Integer> removedEcVolumes) {
    public LocationChange {
        newVolumes = List.copyOf(newVolumes);
        removedVolumes = List.copyOf(removedVolumes);
        newEcVolumes = List.copyOf(newEcVolumes);
        removedEcVolumes = List.copyOf(removedEcVolumes);
    }

    static LocationChange added(NodeLocation location, Collection<Integer> volumes, Collection<Integer> ecVolumes) {
        return new LocationChange(location, List.copyOf(volumes), List.of(), List.copyOf(ecVolumes), List.of());
    }

    boolean isEmpty() {
        return newVolumes.isEmpty() && removedVolumes.isEmpty() && newEcVolumes.isEmpty() && removedEcVolumes.isEmpty();
    }
}
