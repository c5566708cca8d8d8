package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.NodeView;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import dev.kelpfs.wire.master.ListClusterNodesResponse.ClusterNode;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import io.grpc.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists cluster members other than volume servers. */
public final class Members {
    private Members() {}

    /**
     * A process that keeps a stream open to the master.
     *
     * @param createdAt when it joined, as text; empty if not reported
     */
    public record Member(String address, String version, String createdAt, String dataCenter, String rack) {
        static Member of(ClusterNode node) {
            long nanos = node.getCreatedAtNs();
            String created = nanos == 0
                    ? ""
                    : Instant.ofEpochSecond(nanos / EpochNanos.PER_SECOND).toString();
            return new Member(node.getAddress(), node.getVersion(), created, node.getDataCenter(), node.getRack());
        }
    }

    /**
     * Returns the members of one type.
     *
     * @param type broker, s3 or filer
     */
    public static List<Member> of(MasterRpc masters, String type, String filerGroup) throws ServerCallException {
        ListClusterNodesRequest request = ListClusterNodesRequest.newBuilder()
                .setClientType(type)
                .setFilerGroup(filerGroup)
                .build();
        return masters
                .callLeader("listing " + type + " nodes", MasterRpc.SHORT, stub -> stub.listClusterNodes(request))
                .getClusterNodesList()
                .stream()
                .map(Member::of)
                .toList();
    }

    /**
     * Returns all connected masters, filers, S3 gateways and volume servers, skipping those with an invalid address.
     */
    public static List<ServerAddress> allServers(MasterRpc masters, ClusterTopology topology, String filerGroup)
            throws ServerCallException {
        List<ServerAddress> found = new ArrayList<>(masters(masters));
        for (String type : List.of("filer", "s3"))
            of(masters, type, filerGroup).forEach(member -> add(found, member.address()));
        topology.nodes().map(NodeView::server).flatMap(Optional::stream).forEach(found::add);
        return List.copyOf(found);
    }

    /** Returns all masters as listed by the leader or, failing that, the configured masters and the leader. */
    public static List<ServerAddress> masters(MasterRpc masters) throws ServerCallException {
        ServerAddress leader = masters.leader();
        List<ServerAddress> found = new ArrayList<>(List.of(leader));
        try {
            masters.callLeader(
                            "listing masters",
                            MasterRpc.SHORT,
                            stub -> stub.raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance()))
                    // The id contains the HTTP port; the address has only the gRPC port.
                    .getClusterServersList()
                    .forEach(server -> add(found, server.getId()));
        } catch (ServerCallException failed) {
            if (failed.code() != Status.Code.UNIMPLEMENTED && failed.code() != Status.Code.UNKNOWN) throw failed;
        }
        if (found.size() == 1) masters.known().forEach(master -> add(found, master.toString()));
        return List.copyOf(found);
    }

    /**
     * Like {@link #masters}, but includes the configured masters, since one that is waiting to join is not a member
     * yet.
     */
    static List<ServerAddress> withGivenMasters(MasterRpc masters) throws ServerCallException {
        List<ServerAddress> found = new ArrayList<>(masters(masters));
        masters.known().forEach(master -> add(found, master.toString()));
        return List.copyOf(found);
    }

    private static void add(List<ServerAddress> found, String text) {
        try {
            ServerAddress address = ServerAddress.parse(text);
            // A master can have several host names. If either address is loopback, equal ports mean the same master.
            boolean known = found.stream()
                    .anyMatch(other -> other.isSameServer(address)
                            || (other.httpPort() == address.httpPort() && (isLocal(other) || isLocal(address))));
            if (!known) found.add(address);
        } catch (IllegalArgumentException unreadable) {
            // An address that cannot be parsed cannot be called either.
        }
    }

    private static boolean isLocal(ServerAddress address) {
        return address.host().equals("localhost") || address.host().startsWith("127.");
    }
}
