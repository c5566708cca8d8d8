package dev.kelpfs.shell.volume;

import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.DataCenterView;
import dev.kelpfs.shell.topology.NodeView;
import dev.kelpfs.shell.topology.RackView;
import dev.kelpfs.shell.topology.VolumeFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warns about data centers, racks and servers that a filter names but that do not exist, so that a typo is not mistaken
 * for an empty result. Has no side effects.
 */
final class UnknownLocations {
    private UnknownLocations() {}

    static List<String> warnings(ClusterTopology topology, VolumeFilter filter) {
        List<DataCenterView> centers = topology.dataCenters();
        List<RackView> racks =
                centers.stream().flatMap(center -> center.racks().stream()).toList();
        List<String> warnings = new ArrayList<>();
        if (centers.stream().noneMatch(center -> filter.acceptsDataCenter(center.id()))) {
            warnings.add(
                    warning("data center", filter.dataCenter(), centers.stream().map(DataCenterView::id)));
        }
        if (racks.stream().noneMatch(rack -> filter.acceptsRack(rack.id()))) {
            warnings.add(warning("rack", filter.rack(), racks.stream().map(RackView::id)));
        }
        if (topology.nodes().noneMatch(filter::acceptsNode)) {
            warnings.add(
                    warning("volume server", filter.dataNode(), topology.nodes().map(NodeView::id)));
        }
        return centers.isEmpty() ? List.of() : warnings;
    }

    private static String warning(String kind, String name, Stream<String> known) {
        return "warning: " + kind + " " + name + " not found; available: "
                + String.join(", ", known.distinct().sorted().toList());
    }
}
