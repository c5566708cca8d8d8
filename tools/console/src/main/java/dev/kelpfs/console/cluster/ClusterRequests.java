package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.RequestTotals;
import dev.kelpfs.serving.RequestTotalsService;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Collects request totals from client-facing servers: filers and S3 gateways, or volume servers if there are none. */
public final class ClusterRequests {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_SERVERS = 50;

    private final MasterRpc masters;
    private final RpcChannels channels;
    private final ClusterWatch cluster;

    public ClusterRequests(MasterRpc masters, RpcChannels channels, ClusterWatch cluster) {
        this.masters = masters;
        this.channels = channels;
        this.cluster = cluster;
    }

    /** Returns the totals of the servers that responded; empty while no master is reachable. */
    public List<RequestTotals> read() {
        List<RequestTotals> found = new ArrayList<>();
        for (ServerAddress server : servers()) {
            try {
                found.add(RequestTotalsService.fetch(channels.to(server), TIMEOUT));
            } catch (StatusRuntimeException | IllegalArgumentException e) {
                // The server is down, or is a SeaweedFS server, which does not report totals.
            }
        }
        return found;
    }

    private List<ServerAddress> servers() {
        List<ServerAddress> servers = new ArrayList<>();
        try {
            for (String kind : List.of("filer", "s3")) servers.addAll(Members.addresses(masters, kind, ""));
            if (servers.isEmpty()) cluster.view().topology().servers().forEach(server -> servers.add(server.address()));
        } catch (ServerCallException e) {
            return List.of();
        }
        return servers.stream().limit(MAX_SERVERS).toList();
    }
}
