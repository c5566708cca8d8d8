package dev.kelpfs.master.rpc;

import dev.kelpfs.consensus.bootstrap.MemberChanges;
import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.RaftAddServerRequest;
import dev.kelpfs.wire.master.RaftAddServerResponse;
import dev.kelpfs.wire.master.RaftLeadershipTransferRequest;
import dev.kelpfs.wire.master.RaftLeadershipTransferResponse;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import dev.kelpfs.wire.master.RaftListClusterServersResponse;
import dev.kelpfs.wire.master.RaftListClusterServersResponse.ClusterServers;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import dev.kelpfs.wire.master.RaftRemoveServerResponse;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedImplBase;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lists and changes cluster membership. This is the part of {@code master_pb.Seaweed} that every master serves. Members
 * are identified by their HTTP or gRPC address. Thread-safe; membership changes block. Source: docs/protocol/master.md,
 * Membership.
 */
public final class MembershipService extends SeaweedImplBase {
    private final LeadershipStatus leadership;
    private final Supplier<List<ServerAddress>> members;
    private final MemberChanges changes;

    public MembershipService(
            LeadershipStatus leadership, Supplier<List<ServerAddress>> members, MemberChanges changes) {
        this.leadership = leadership;
        this.members = members;
        this.changes = changes;
    }

    @Override
    public void raftListClusterServers(
            RaftListClusterServersRequest request, StreamObserver<RaftListClusterServersResponse> observer) {
        RaftListClusterServersResponse.Builder list = RaftListClusterServersResponse.newBuilder();
        for (ServerAddress member : members.get()) {
            list.addClusterServers(ClusterServers.newBuilder()
                    .setId(member.withBothPorts())
                    .setAddress(member.grpc())
                    .setSuffrage("Voter")
                    .setIsLeader(
                            leadership.leader().filter(member::isSameServer).isPresent()));
        }
        GrpcResponses.send(observer, list.build());
    }

    /** A membership change. Failures are reported to the client with their full message. */
    @FunctionalInterface
    private interface Change<A> {
        A apply() throws IOException, InterruptedException;
    }

    @Override
    public void raftAddServer(RaftAddServerRequest request, StreamObserver<RaftAddServerResponse> observer) {
        apply(observer, () -> {
            changes.add(member(request.getId(), request.getAddress()));
            return RaftAddServerResponse.getDefaultInstance();
        });
    }

    @Override
    public void raftRemoveServer(RaftRemoveServerRequest request, StreamObserver<RaftRemoveServerResponse> observer) {
        apply(observer, () -> {
            changes.remove(member(request.getId(), ""));
            return RaftRemoveServerResponse.getDefaultInstance();
        });
    }

    @Override
    public void raftLeadershipTransfer(
            RaftLeadershipTransferRequest request, StreamObserver<RaftLeadershipTransferResponse> observer) {
        apply(observer, () -> {
            String before =
                    leadership.leader().map(ServerAddress::withBothPorts).orElse("");
            boolean any = request.getTargetId().isEmpty()
                    && request.getTargetAddress().isEmpty();
            ServerAddress next = any
                    ? changes.transfer()
                    : changes.transferTo(member(request.getTargetId(), request.getTargetAddress()));
            return RaftLeadershipTransferResponse.newBuilder()
                    .setPreviousLeader(before)
                    .setNewLeader(next.withBothPorts())
                    .build();
        });
    }

    private static <A> void apply(StreamObserver<A> observer, Change<A> change) {
        try {
            GrpcResponses.send(observer, change.apply());
        } catch (IOException | IllegalStateException e) {
            observer.onError(Status.FAILED_PRECONDITION
                    .withDescription(String.valueOf(e.getMessage()))
                    .asRuntimeException());
        } catch (IllegalArgumentException e) {
            observer.onError(Status.INVALID_ARGUMENT
                    .withDescription(String.valueOf(e.getMessage()))
                    .asRuntimeException());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            observer.onError(Status.UNAVAILABLE
                    .withDescription("master is shutting down")
                    .asRuntimeException());
        }
    }

    /**
     * Returns a member's address. The id is its HTTP address; if only the gRPC address is given, the HTTP port is
     * derived using the default port offset.
     */
    private static ServerAddress member(String id, String grpcAddress) {
        if (id.isEmpty() && grpcAddress.isEmpty())
            throw new IllegalArgumentException("master id or address is required");
        if (grpcAddress.isEmpty()) return ServerAddress.parse(id);
        // Parse as host:port.port, so that the default gRPC port offset is not added and cannot overflow the port
        // range.
        ServerAddress grpc =
                ServerAddress.parse(grpcAddress + "." + grpcAddress.substring(grpcAddress.lastIndexOf(':') + 1));
        if (id.isEmpty())
            return new ServerAddress(grpc.host(), grpc.grpcPort() - ServerAddress.GRPC_PORT_OFFSET, grpc.grpcPort());
        ServerAddress httpAddress = ServerAddress.parse(id);
        return new ServerAddress(httpAddress.host(), httpAddress.httpPort(), grpc.grpcPort());
    }
}
