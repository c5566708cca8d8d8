package dev.kelpfs.admin;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import dev.kelpfs.wire.master.ListClusterNodesResponse.ClusterNode;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import io.grpc.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Lists cluster members other than volume servers. */
public final class Members {
    private Members() {}

    /**
     * A cluster member that keeps a stream open to the master.
     *
     * @param createdAt formatted time at which the member joined; empty if not reported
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
                .callLeader(
                        "listing " + type + " nodes", MasterRpc.SHORT_TIMEOUT, stub -> stub.listClusterNodes(request))
                .getClusterNodesList()
                .stream()
                .map(Member::of)
                .toList();
    }

    /** Like {@link #of}, but returns only the addresses, skipping invalid ones. */
    public static List<ServerAddress> addresses(MasterRpc masters, String type, String filerGroup)
            throws ServerCallException {
        return of(masters, type, filerGroup).stream()
                .flatMap(member -> ServerAddress.tryParse(member.address()).stream())
                .toList();
    }

    /**
     * Returns all connected masters, filers, S3 gateways and volume servers, skipping those with an invalid address.
     */
    public static List<ServerAddress> allServers(MasterRpc masters, ClusterView cluster, String filerGroup)
            throws ServerCallException {
        List<ServerAddress> found = new ArrayList<>(masters(masters));
        for (String type : List.of("filer", "s3")) found.addAll(addresses(masters, type, filerGroup));
        cluster.servers().forEach(server -> found.add(server.address()));
        return List.copyOf(found);
    }

    /**
     * Returns all masters as listed by the leader. If the leader lists no others, falls back to the configured masters
     * plus the leader.
     */
    public static List<ServerAddress> masters(MasterRpc masters) throws ServerCallException {
        ServerAddress leader = masters.leader();
        List<ServerAddress> found = new ArrayList<>(List.of(leader));
        try {
            masters.callLeader(
                            "listing masters",
                            MasterRpc.SHORT_TIMEOUT,
                            stub -> stub.raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance()))
                    // Use the Raft server id, which contains the HTTP port; the Raft address has only the gRPC port.
                    .getClusterServersList()
                    .forEach(server -> add(found, server.getId()));
        } catch (ServerCallException e) {
            if (e.code() != Status.Code.UNIMPLEMENTED && e.code() != Status.Code.UNKNOWN) throw e;
        }
        if (found.size() == 1) masters.known().forEach(master -> add(found, master.toString()));
        return List.copyOf(found);
    }

    /**
     * Like {@link #masters}, but always includes the configured masters, which may still be waiting to join the
     * cluster.
     */
    public static List<ServerAddress> withGivenMasters(MasterRpc masters) throws ServerCallException {
        List<ServerAddress> found = new ArrayList<>(masters(masters));
        masters.known().forEach(master -> add(found, master.toString()));
        return List.copyOf(found);
    }

    private static void add(List<ServerAddress> found, String text) {
        // A master can have several host names, so treat addresses with the same port as equal if either is a loopback
        // address.
        ServerAddress.tryParse(text)
                .filter(address -> found.stream()
                        .noneMatch(other -> other.isSameServer(address)
                                || (other.httpPort() == address.httpPort() && (isLocal(other) || isLocal(address)))))
                .ifPresent(found::add);
    }

    private static boolean isLocal(ServerAddress address) {
        return address.host().equals("localhost") || address.host().startsWith("127.");
    }
}
