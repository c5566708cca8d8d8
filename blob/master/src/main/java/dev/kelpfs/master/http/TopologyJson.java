package dev.kelpfs.master.http;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.master.topology.LayoutSummary;
import dev.kelpfs.master.topology.NodeSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders the {@code /dir/status} response. Source: docs/protocol/master.md, Topology over HTTP. */
final class TopologyJson {
    /** Maximum number of volume ids listed per server. */
    private static final int MAX_LISTED_IDS = 100;

    private TopologyJson() {}

    /**
     * Renders the topology.
     *
     * @param nodes the servers, sorted by data center, rack and address
     */
    static String of(List<NodeSummary> nodes, List<LayoutSummary> layouts, String clusterId) {
        Map<String, Map<String, List<String>>> tree = new LinkedHashMap<>();
        long max = 0;
        long free = 0;
        for (NodeSummary node : nodes) {
            max += node.maxVolumes();
            free += node.freeSlots();
            tree.computeIfAbsent(node.location().dataCenter(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(node.location().rack(), _ -> new ArrayList<>())
                    .add(node(node));
        }
        List<String> centers = tree.entrySet().stream()
                .map(entry -> dataCenter(entry.getKey(), entry.getValue()))
                .toList();
        long allMax = max;
        long allFree = free;
        String topology = JsonObject.of(json -> json.put("Max", allMax)
                .put("Free", allFree)
                .raw("DataCenters", JsonText.arrayOrNull(centers))
                .raw(
                        "Layouts",
                        JsonText.arrayOrNull(
                                layouts.stream().map(TopologyJson::layout).toList())));
        return JsonObject.of(json ->
                json.raw("Topology", topology).put("TopologyId", clusterId).put("Version", KelpVersion.full()));
    }

    private static String dataCenter(String name, Map<String, List<String>> racks) {
        List<String> all = racks.entrySet().stream()
                .map(rack -> JsonObject.of(
                        json -> json.put("Id", rack.getKey()).raw("DataNodes", JsonText.arrayOrNull(rack.getValue()))))
                .toList();
        return JsonObject.of(json -> json.put("Id", name).raw("Racks", JsonText.arrayOrNull(all)));
    }

    private static String node(NodeSummary node) {
        return JsonObject.of(json -> json.put("Url", node.location().url())
                .put("PublicUrl", node.location().publicUrl())
                .put("Volumes", node.volumes())
                .put("EcShards", node.ecShards())
                .put("Max", node.maxVolumes())
                .put("VolumeIds", volumeIds(node)));
    }

    private static String volumeIds(NodeSummary node) {
        StringBuilder text = new StringBuilder();
        node.volumeIdsByType().forEach(ids -> text.append(' ').append(ranges(ids)));
        return text.toString();
    }

    /** Renders ids as ranges such as {@code 1-3 5-8}. Truncates the list with {@code ...} after 100 ids. */
    static String ranges(List<Integer> ids) {
        StringBuilder text = new StringBuilder();
        int shown = Math.min(ids.size(), MAX_LISTED_IDS);
        for (int i = 0; i < shown; ) {
            int last = i;
            while (last + 1 < shown && ids.get(last + 1) == ids.get(last) + 1) last++;
            if (!text.isEmpty()) text.append(' ');
            text.append(Integer.toUnsignedString(ids.get(i)));
            if (last > i) text.append('-').append(Integer.toUnsignedString(ids.get(last)));
            i = last + 1;
        }
        return ids.size() > MAX_LISTED_IDS ? text + " ..." : text.toString();
    }

    private static String layout(LayoutSummary layout) {
        List<String> writable =
                layout.writable().stream().map(Integer::toUnsignedString).toList();
        return JsonObject.of(
                json -> json.put("replication", layout.key().replication().toString())
                        .put("ttl", layout.key().ttl().toString())
                        .raw("writables", JsonText.arrayOrNull(writable))
                        .put("collection", layout.key().collection().text())
                        .raw("diskType", JsonText.quote(layout.key().diskType().readable())));
    }
}
