package dev.kelpfs.shell.volume;

import dev.kelpfs.shell.topology.ClusterTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Detects volume ids used by more than one collection, which must never happen. Has no side effects. */
final class DuplicateVolumeIds {
    private record Use(long id, String collection) {}

    private DuplicateVolumeIds() {}

    static List<String> warnings(ClusterTopology topology) {
        Map<Long, TreeSet<String>> collections = new TreeMap<>();
        Stream.concat(
                        topology.volumes().map(volume -> new Use(volume.id(), volume.collection())),
                        topology.ecVolumes().map(volume -> new Use(volume.id(), volume.collection())))
                .forEach(use -> collections
                        .computeIfAbsent(use.id(), _ -> new TreeSet<>())
                        .add(use.collection()));
        List<String> warnings = new ArrayList<>();
        collections.forEach((id, names) -> {
            if (names.size() > 1) {
                warnings.add("warning: volume id " + id + " is used by " + names.size() + " collections: "
                        + String.join(
                                ", ",
                                names.stream().map(name -> "\"" + name + "\"").toList()));
            }
        });
        return warnings;
    }
}
