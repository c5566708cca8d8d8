package dev.kelpfs.master.rpc;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.follower.GrpcForwarder;
import dev.kelpfs.master.rpc.GrpcResponses.DiscardingObserver;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The {@code master_pb.Seaweed} gRPC service on a follower. Serves lookups, pings and configuration requests locally,
 * redirects streaming clients to the leader and forwards all other calls to it. Thread-safe.
 */
public final class FollowerService implements BindableService {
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
    private final InstantSource clock;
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
        this.responses = responses;
        this.forwarder = forwarder;
        this.configuration = configuration;
        this.clock = clock;
        this.blockingExecutor = blockingExecutor;
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(SeaweedGrpc.getServiceDescriptor());
        for (MethodDescriptor<?, ?> method : SeaweedGrpc.getServiceDescriptor().getMethods()) {
            switch (String.valueOf(method.getBareMethodName())) {
                case "SendHeartbeat" ->
                    service.addMethod(
                            SeaweedGrpc.getSendHeartbeatMethod(),
                            ServerCalls.asyncBidiStreamingCall(this::redirectToLeader));
                case "KeepConnected" ->
                    service.addMethod(
                            SeaweedGrpc.getKeepConnectedMethod(), ServerCalls.asyncBidiStreamingCall(this::sendLeader));
                case "StreamAssign" ->
                    service.addMethod(
                            SeaweedGrpc.getStreamAssignMethod(),
                            ServerCalls.asyncBidiStreamingCall(this::streamAssign));
                case "LookupVolume" ->
                    service.addMethod(SeaweedGrpc.getLookupVolumeMethod(), ServerCalls.asyncUnaryCall(this::lookup));
                case "GetMasterConfiguration" ->
                    service.addMethod(
                            SeaweedGrpc.getGetMasterConfigurationMethod(),
                            ServerCalls.asyncUnaryCall(this::configuration));
                case "Ping" -> service.addMethod(SeaweedGrpc.getPingMethod(), ServerCalls.asyncUnaryCall(this::ping));
                default -> addForwarded(service, method);
            }
        }
        return service.build();
    }

    private <Q, A> void addForwarded(ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
        ServerCallHandler<Q, A> handler = method.getType() == MethodDescriptor.MethodType.UNARY
                ? ServerCalls.asyncUnaryCall((request, observer) -> forwardToLeader(method, request, observer))
                : ServerCalls.asyncBidiStreamingCall(observer -> {
                    observer.onError(notLeader());
                    return new DiscardingObserver<>();
                });
        service.addMethod(method, handler);
    }

    private <Q, A> void forwardToLeader(MethodDescriptor<Q, A> method, Q request, StreamObserver<A> observer) {
        boolean idempotent = !NON_IDEMPOTENT.contains(String.valueOf(method.getBareMethodName()));
        blockingExecutor.execute(
                () -> GrpcResponses.respond(observer, () -> forwarder.forward(method, request, idempotent)));
    }

    /**
     * Serves a lookup from the registry, or forwards it to the leader if a volume is not found. The volume may be new,
     * and only the leader can confirm that it does not exist.
     */
    private void lookup(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> observer) {
        LookupVolumeResponse local;
        try {
            local = responses.locations(request);
        } catch (StatusRuntimeException e) {
            forwardToLeader(SeaweedGrpc.getLookupVolumeMethod(), request, observer);
            return;
        }
        GrpcResponses.send(observer, local);
    }

    private void configuration(
            GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> observer) {
        String leader = responses
                .leadership()
                .leader()
                .map(ServerAddress::withBothPorts)
                .orElse("");
        GrpcResponses.send(observer, configuration.toBuilder().setLeader(leader).build());
    }

    private void ping(PingRequest request, StreamObserver<PingResponse> observer) {
        if (!request.getTarget().isEmpty()) {
            forwardToLeader(SeaweedGrpc.getPingMethod(), request, observer);
            return;
        }
        long nanos = EpochNanos.now(clock);
        GrpcResponses.send(
                observer,
                PingResponse.newBuilder()
                        .setStartTimeNs(nanos)
                        .setStopTimeNs(nanos)
                        .build());
    }

    private StreamObserver<Heartbeat> redirectToLeader(StreamObserver<HeartbeatResponse> observer) {
        Optional<ServerAddress> leader = responses.leadership().leader();
        // This master may have been elected without having started its term. Fail the call so that the volume server
        // retries immediately.
        return GrpcResponses.redirectHeartbeats(
                observer,
                leader.filter(known -> !responses.leadership().address().isSameServer(known)),
                FollowerService::notLeader);
    }

    private StreamObserver<KeepConnectedRequest> sendLeader(StreamObserver<KeepConnectedResponse> observer) {
        return GrpcResponses.redirectClient(observer, responses.leadership().leader(), FollowerService::notLeader);
    }

    private AssignStreamHandler streamAssign(StreamObserver<AssignResponse> observer) {
        return new AssignStreamHandler(
                request -> forwarder.forward(SeaweedGrpc.getAssignMethod(), request, true), observer);
    }

    private static StatusRuntimeException notLeader() {
        return NotLeader.status().asRuntimeException();
    }
}
