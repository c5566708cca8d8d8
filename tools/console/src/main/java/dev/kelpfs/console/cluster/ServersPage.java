package dev.kelpfs.console.cluster;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.MasterReports.DownServer;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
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
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists volume servers by data center and rack. Servers that are down stay listed with their last known contents. */
public final class ServersPage {
    private static final Map<String, String> KINDS = Map.of("filer", "Filer", "s3", "S3 gateway");

    private final ClusterWatch cluster;

    private final MasterRpc masters;

    /** A volume server that is down, with its contents when this console last saw it. */
    public record Down(DownServer server, OptionalLong storedBytes) {}

    /** A connected volume server. */
    public record Online(
            StorageServer server,
            boolean isInMaintenance,
            long volumes,
            long storedBytes,
            Optional<ServerStates.Space> space,
            String version) {}

    /** A master, filer or gateway. */
    public record Other(String address, String role, boolean isLeader, String version, Optional<Instant> since) {}

    /** The other servers, and why their list is incomplete; empty if it is not. */
    public record Others(List<Other> servers, String problem) {}

    public ServersPage(ClusterWatch cluster, MasterRpc masters) {
        this.cluster = cluster;
        this.masters = masters;
    }

    public Page page() {
        return Page.of("servers", Permission.READ, this::show);
    }

    private Response show(PageContext context) {
        ClusterStatus view = cluster.view().requireTopology();
        List<Down> down = view.masters().down().stream()
                .map(server -> new Down(server, cluster.lastStored(server.server())))
                .toList();
        Map<StorageServer, Long> volumes = Stream.concat(
                        view.topology().replicas().map(VolumeReplica::server),
                        view.topology().diskShards().stream().map(DiskShards::server))
                .collect(Collectors.groupingBy(server -> server, Collectors.counting()));
        List<Online> online = view.topology().servers().stream()
                .sorted(Comparator.comparing(StorageServer::rackName).thenComparing(StorageServer::id))
                .map(server -> online(server, volumes.getOrDefault(server, 0L)))
                .toList();
        return context.show(
                "Servers",
                "cluster.ps",
                TEMPLATES.clusterServers(
                        down, online, others(view), context.session().may(Permission.CONFIGURE)));
    }

    private Others others(ClusterStatus view) {
        List<Other> rows = new ArrayList<>();
        try {
            for (ServerAddress master : Members.masters(masters))
                rows.add(new Other(
                        master.http(),
                        "Master",
                        master.http().equals(view.leader()),
                        version(view.masters().version(master)),
                        Optional.empty()));
            for (String kind : List.of("filer", "s3")) {
                for (Members.Member member : Members.of(masters, kind, "")) {
                    rows.add(new Other(
                            ServerAddress.parse(member.address()).http(),
                            KINDS.getOrDefault(kind, kind),
                            false,
                            version(member.version()),
                            member.createdAt().isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(Instant.parse(member.createdAt()))));
                }
            }
            return new Others(rows, "");
        } catch (ServerCallException | IllegalArgumentException e) {
            return new Others(rows, String.valueOf(e.getMessage()));
        }
    }

    private Online online(StorageServer server, long volumes) {
        Optional<VolumeServerStatusResponse> state = cluster.servers().of(server.id());
        return new Online(
                server,
                state.filter(reported -> reported.getState().getMaintenance()).isPresent(),
                volumes,
                cluster.lastStored(server.id()).orElse(0),
                cluster.servers().space(server.id()),
                state.map(reported -> version(reported.getVersion())).orElse("–"));
    }

    /** Extracts the Kelp version; Kelp servers also report the SeaweedFS version that they are compatible with. */
    private static String version(String reported) {
        return reported.replaceFirst(".*kelp-", "");
    }
}
