package dev.kelpfs.master.rpc;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.follower.GrpcForwarder;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The {@code master_pb.Seaweed} gRPC service on a follower. Serves lookups, pings and configuration requests locally,
 * redirects streaming clients to the leader and forwards all other calls to it. Thread-safe.
 */
public final class FollowerService extends NonLeaderService {
    /** Calls that are not idempotent. */
    private static final Set<String> NON_IDEMPOTENT = Set.of(
            "VolumeGrow",
            "CollectionDelete",
            "VacuumVolume",
            "LeaseAdminToken",
            "ReleaseAdminToken",
            "RaftAddServer",
            "RaftRemoveServer",
            "RaftLeadershipTransfer");

    private final GrpcResponses responses;
    private final GrpcForwarder forwarder;
    private final GetMasterConfigurationResponse configuration;
    private final Executor blockingExecutor;

    /**
     * Creates the service.
     *
     * @param responses looks up volumes in the registry
     * @param configuration the configuration for servers and clients, without the leader's address
     * @param blockingExecutor runs calls that wait for the leader
     */
    public FollowerService(
            GrpcResponses responses,
            GrpcForwarder forwarder,
            GetMasterConfigurationResponse configuration,
            InstantSource clock,
            Executor blockingExecutor) {
        super(clock);
        this.responses = responses;
        this.forwarder = forwarder;
        this.configuration = configuration;

        this.blockingExecutor = blockingExecutor;
    }

    @Override
    <Q, A> void leaderCall(MethodDescriptor<Q, A> method, Q request, StreamObserver<A> observer) {
        boolean idempotent = !NON_IDEMPOTENT.contains(String.valueOf(method.getBareMethodName()));
        blockingExecutor.execute(
                () -> GrpcResponses.respond(observer, () -> forwarder.forward(method, request, idempotent)));
    }

    /**
     * Serves a lookup from the registry, or forwards it to the leader if a volume is not found. The volume may be new,
     * and only the leader can confirm that it does not exist.
     */
    @Override
    void lookup(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> observer) {
        LookupVolumeResponse local;
        try {
            local = responses.locations(request);
        } catch (StatusRuntimeException e) {
            leaderCall(SeaweedGrpc.getLookupVolumeMethod(), request, observer);
            return;
        }
        GrpcResponses.send(observer, local);
    }

    @Override
    void configuration(GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> observer) {
        String leader = leader().map(ServerAddress::withBothPorts).orElse("");
        GrpcResponses.send(observer, configuration.toBuilder().setLeader(leader).build());
    }

    @Override
    Optional<ServerAddress> heartbeatLeader() {
        // This master may have been elected without having started its term. Fail the call so that the volume server
        // retries immediately.

        return leader().filter(known -> !responses.leadership().address().isSameServer(known));
    }

    @Override
    Optional<ServerAddress> leader() {
        return responses.leadership().leader();
    }

    @Override
    AssignStreamHandler streamAssign(StreamObserver<AssignResponse> observer) {
        return new AssignStreamHandler(
                request -> forwarder.forward(SeaweedGrpc.getAssignMethod(), request, true), observer);
    }

    @Override
    StatusRuntimeException notLeader() {
        return NotLeader.status().asRuntimeException();
    }
}
