package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.MasterReports.DownServer;
import dev.kelpfs.console.jobs.JobPages;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.http.Response;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.wire.volume.VolumeServerStatusResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists volume servers by data center and rack. Servers that are down stay listed with their last known contents. */
public final class ServersPage {
    private static final Map<String, String> KINDS = Map.of("filer", "Filer", "s3", "S3 gateway");

    private final ClusterWatch cluster;
    private final MasterRpc masters;

    public ServersPage(ClusterWatch cluster, MasterRpc masters) {
        this.cluster = cluster;
        this.masters = masters;
    }

    public Page page() {
        return Page.of("servers", "Servers", Permission.READ, this::show);
    }

    private Response show(PageContext context) {
        ClusterStatus view = cluster.view().requireTopology();
        List<Html> rows = new ArrayList<>();
        for (DownServer down : view.masters().down()) rows.add(down(context.session(), down));
        Map<StorageServer, Long> volumes = Stream.concat(
                        view.topology().replicas().map(VolumeReplica::server),
                        view.topology().diskShards().stream().map(DiskShards::server))
                .collect(Collectors.groupingBy(server -> server, Collectors.counting()));
        view.topology().servers().stream()
                .sorted(Comparator.comparing(StorageServer::rackName).thenComparing(StorageServer::id))
                .forEach(server -> rows.add(up(context.session(), server, volumes.getOrDefault(server, 0L))));
        return context.show(
                "Servers",
                "cluster.ps",
                Html.of(
                        """
                {}
                <section><h2>Other servers</h2>{}{}</section>
                """,
                        Table.of(
                                "Volume servers",
                                List.of(
                                        "Volume server",
                                        "Status",
                                        "Data center / rack",
                                        "#Volumes",
                                        "#Used",
                                        "Disk",
                                        "Version",
                                        "-Actions"),
                                rows,
                                "No volume servers are connected."),
                        Table.of(
                                "Other servers",
                                List.of("Server", "Role", "Version", "Online since"),
                                others(view),
                                "No other servers."),
                        JobPages.button("transfer", "Transfer leadership")
                                .when(context.session().may(Permission.CONFIGURE))));
    }

    private List<Html> others(ClusterStatus view) {
        List<Html> rows = new ArrayList<>();
        try {
            for (ServerAddress master : Members.masters(masters)) {
                boolean isLeader = master.http().equals(view.leader());
                rows.add(Html.of(
                        "<tr><th scope=\"row\">{}<td>Master{}<td>{}<td>",
                        FlagsPage.link(master.http()),
                        isLeader ? Html.of(" ({})", Table.state("good", "leader")) : Html.NONE,
                        version(view.masters().version(master))));
            }
            for (String kind : List.of("filer", "s3")) {
                for (Members.Member member : Members.of(masters, kind, "")) {
                    rows.add(Html.of(
                            "<tr><th scope=\"row\">{}<td>{}<td>{}<td>{}",
                            FlagsPage.link(ServerAddress.parse(member.address()).http()),
                            KINDS.getOrDefault(kind, kind),
                            version(member.version()),
                            member.createdAt().isEmpty() ? "" : Amounts.time(Instant.parse(member.createdAt()))));
                }
            }
        } catch (ServerCallException | IllegalArgumentException e) {
            rows.add(Html.of(
                    "<tr><th scope=\"row\">{}<td colspan=\"3\">{}", view.leader(), String.valueOf(e.getMessage())));
        }
        return rows;
    }

    private Html down(LoginSession session, DownServer server) {
        return Html.of(
                """
                <tr class="down"><th scope="row">{}<td><span class="state bad">Down</span> since {}<td>{} / {}<td
                class="number">{}<td class="number">{}<td><td><td>{}
                """,
                server.server(),
                Amounts.time(Instant.parse(server.since())),
                server.dataCenter(),
                server.rack(),
                server.volumes(),
                cluster.lastStored(server.server()).isPresent()
                        ? Amounts.size(cluster.lastStored(server.server()).getAsLong())
                        : "–",
                menu("Decommission", JobPages.button("forget", "Remove from cluster", "server", server.server()))
                        .when(session.may(Permission.CONFIGURE)));
    }

    private Html up(LoginSession session, StorageServer node, long volumes) {
        ServerStates servers = cluster.servers();
        Optional<VolumeServerStatusResponse> state = servers.of(node.id());

        return Html.of(
                """
                <tr><th scope="row">{}<td>{}<td>{}<td class="number">{}<td class="number">{}<td>{}<td>{}<td>{}""",
                FlagsPage.link(node.address().http()),
                state.filter(reported -> reported.getState().getMaintenance()).isPresent()
                        ? Table.state("warning", "Maintenance")
                        : Table.state("good", "Online"),
                node.dataCenter() + " / " + node.rack(),
                volumes,
                Amounts.size(cluster.lastStored(node.id()).orElse(0)),
                servers.space(node.id()).map(ServersPage::disk).orElse(Html.of("–")),
                state.map(reported -> version(reported.getVersion())).orElse("–"),
                menu(
                                "Maintenance",
                                Html.of(
                                        "{}{}{}",
                                        JobPages.button(
                                                "maintenance-on", "Enter maintenance mode", "server", node.id()),
                                        JobPages.button(
                                                "maintenance-off", "Exit maintenance mode", "server", node.id()),
                                        JobPages.button("evacuate", "Evacuate volumes", "server", node.id())))
                        .when(session.may(Permission.CONFIGURE)));
    }

    /** Extracts the Kelp version; Kelp servers also report the SeaweedFS version that they are compatible with. */
    private static String version(String reported) {
        return reported.replaceFirst(".*kelp-", "");
    }

    private static Html disk(ServerStates.Space space) {
        return Html.of(
                """
                <meter min="0" max="{}" high="{}" value="{}" aria-label="{} used"></meter> <span class="nowrap">{} free</span>
                """,
                space.all(),
                space.all() / 100 * 85,
                space.used(),
                Amounts.bytes(space.used()),
                Amounts.size(space.free()));
    }

    private static Html menu(String title, Html actions) {
        return Html.of("<details class=\"menu\"><summary>{}</summary>{}</details>", title, actions);
    }
}
