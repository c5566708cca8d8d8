package dev.kelpfs.master.http;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.http.Response;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeSummary;
import dev.kelpfs.serving.HtmlPage;
import dev.kelpfs.serving.HtmlPage.Cell;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.MissingVolume;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The human-readable status page: leader, servers and current problems. Plain HTML without scripts. */
final class StatusPage {
    private static final int SHOWN_CONFLICTS = 50;
    private static final int SHOWN_DOWN = 200;

    private final LeadershipStatus leadership;
    private final LiveTopology topology;
    private final long sizeLimitMib;
    private final Supplier<String> waitReason;
    private final Supplier<List<AutomaticRepair>> repairs;

    /**
     * Creates the page.
     *
     * @param waitReason supplies a description of any problem that requires operator action, or the empty string if
     *     there is none
     */
    StatusPage(
            LeadershipStatus leadership,
            LiveTopology topology,
            long sizeLimitMib,
            Supplier<String> waitReason,
            Supplier<List<AutomaticRepair>> repairs) {
        this.repairs = repairs;
        this.leadership = leadership;
        this.topology = topology;
        this.sizeLimitMib = sizeLimitMib;
        this.waitReason = waitReason;
    }

    Response response() {
        List<NodeSummary> nodes = topology.nodes();
        long max = nodes.stream().mapToLong(NodeSummary::maxVolumes).sum();
        long free = nodes.stream().mapToLong(NodeSummary::freeSlots).sum();
        String waiting = waitReason.get();
        HtmlPage page = new HtmlPage("Kelp master " + leadership.address().http())
                .table()
                .titledRow("Version", KelpVersion.full())
                .titledRow(
                        "Leader", leadership.leader().map(ServerAddress::http).orElse("unknown"))
                .titledRow("Term", leadership.term())
                .titledRow("Leader for", leadership.leaderAge().toSeconds() + " s")
                .titledRow("Cluster", leadership.clusterId())
                .titledRow("Highest volume id", leadership.highestVolumeId())
                .titledRow("Volume size limit", sizeLimitMib + " MiB")
                .titledRow("Volume slots", free + " free of " + max)
                .badParagraph(leadership.failure())
                .paragraph(leadership.warning())
                .badParagraph(waiting.isEmpty() ? "" : "Waiting: " + waiting);
        masters(page, leadership.masters());
        servers(page, nodes);
        down(page, leadership.down());
        incomplete(page, leadership.incomplete());
        repairs.get().forEach(repair -> RepairSection.addTo(page, repair));
        List<String> conflicts = topology.conflicts(SHOWN_CONFLICTS);
        if (!conflicts.isEmpty()) {
            page.badHeading("Volumes with conflicting replicas (read-only)").list(conflicts, SHOWN_CONFLICTS);
        }
        return page.response();
    }

    private static void masters(HtmlPage page, List<MemberProgress> masters) {
        if (masters.isEmpty()) return;
        page.heading("Masters").table("Master", "Entries behind", "Last response", "State");
        for (MemberProgress master : masters) {
            String state = master.contact().label();
            page.row(
                    Cell.server(master.address().http()),
                    master.entriesBehind().isPresent() ? master.entriesBehind().getAsLong() : "",
                    master.silentFor().map(time -> time.toMillis() + " ms ago").orElse(""),
                    master.contact().isLateOrSilent() ? Cell.bad(state) : state);
        }
    }

    private static void down(HtmlPage page, List<LeadershipStatus.DownServer> servers) {
        if (servers.isEmpty()) return;
        page.badHeading("Offline volume servers").table("Data center", "Rack", "Server", "Volumes", "Since");
        servers.stream()
                .limit(SHOWN_DOWN)
                .forEach(server ->
                        page.row(server.dataCenter(), server.rack(), server.url(), server.volumes(), server.since()));
        if (servers.size() > SHOWN_DOWN) page.paragraph("and " + (servers.size() - SHOWN_DOWN) + " more");
    }

    private static void incomplete(HtmlPage page, List<LeadershipStatus.IncompleteServer> servers) {
        if (servers.isEmpty()) return;
        page.badHeading("Volume servers with missing volumes (check for unmounted disks)")
                .table("Server", "Volumes");
        servers.stream()
                .limit(SHOWN_DOWN)
                .forEach(server -> page.row(
                        server.url(),
                        TopologyJson.ranges(server.missing().stream()
                                .map(MissingVolume::getVolumeId)
                                .toList())));
    }

    private static void servers(HtmlPage page, List<NodeSummary> nodes) {
        page.heading("Volume servers")
                .table("Data center", "Rack", "Server", "Volumes", "Ids", "EC shards", "Max", "State");
        for (NodeSummary node : nodes) {
            page.row(
                    node.location().dataCenter(),
                    node.location().rack(),
                    Cell.server(node.location().publicUrl()),
                    node.volumes(),
                    node.volumeIdsByType().stream().map(TopologyJson::ranges).collect(Collectors.joining(" ")),
                    node.ecShards(),
                    node.maxVolumes(),
                    node.problem().isEmpty() ? "ok" : node.problem());
        }
    }
}
