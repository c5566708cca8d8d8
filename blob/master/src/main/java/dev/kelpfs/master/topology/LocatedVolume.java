package dev.kelpfs.master.topology;

import dev.kelpfs.core.CollectionName;
import java.util.List;

/** A volume's collection and the servers that hold it. */
public record LocatedVolume(CollectionName collection, List<NodeLocation> locations) {
    public LocatedVolume {
        locations = List.copyOf(locations);
    }
}
