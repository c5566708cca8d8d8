package dev.kelpfs.master.rpc;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.master.follower.FollowerVolumeMap;
import dev.kelpfs.master.rpc.GrpcResponses.DiscardingObserver;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.rpc.RpcChannels;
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
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The {@code master_pb.Seaweed} gRPC service of {@code master.follower}. Serves lookups and redirects streaming clients
 * to the leader. Rejects all other calls the way a non-leader master does, so that clients look for the leader.
 * Thread-safe.
 */
public final class MasterFollowerService implements BindableService {
    private static final int CONFIGURATION_TIMEOUT_SECONDS = 5;

    private final FollowerVolumeMap volumes;
    private final TokenKey writeTokens;
    private final RpcChannels channels;
    private final InstantSource clock;
    private final Executor blockingExecutor;
    private final LookupResponses cachedLookups;

    /**
     * Creates the service.
     *
     * @param blockingExecutor runs calls that wait for a master
     */
    public MasterFollowerService(
            FollowerVolumeMap volumes,
            TokenKey writeTokens,
            RpcChannels channels,
            InstantSource clock,
            Executor blockingExecutor) {
        this.volumes = volumes;
        this.writeTokens = writeTokens;
        this.channels = channels;
        this.clock = clock;
        this.blockingExecutor = blockingExecutor;
        this.cachedLookups = new LookupResponses((volume, collection) -> volumes.find(volume), writeTokens);
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(SeaweedGrpc.getServiceDescriptor());
        for (MethodDescriptor<?, ?> method : SeaweedGrpc.getServiceDescriptor().getMethods()) {
            switch (String.valueOf(method.getBareMethodName())) {
                case "LookupVolume" ->
                    service.addMethod(SeaweedGrpc.getLookupVolumeMethod(), ServerCalls.asyncUnaryCall(this::lookup));
                case "Ping" -> service.addMethod(SeaweedGrpc.getPingMethod(), ServerCalls.asyncUnaryCall(this::ping));
                case "GetMasterConfiguration" ->
                    service.addMethod(
                            SeaweedGrpc.getGetMasterConfigurationMethod(),
                            ServerCalls.asyncUnaryCall(this::configuration));
                case "KeepConnected" ->
                    service.addMethod(
                            SeaweedGrpc.getKeepConnectedMethod(), ServerCalls.asyncBidiStreamingCall(this::sendLeader));
                case "SendHeartbeat" ->
                    service.addMethod(
                            SeaweedGrpc.getSendHeartbeatMethod(),
                            ServerCalls.asyncBidiStreamingCall(this::redirectToLeader));
                default -> addRejected(service, method);
            }
        }
        return service.build();
    }

    private <Q, A> void addRejected(ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
        service.addMethod(
                method,
                method.getType() == MethodDescriptor.MethodType.UNARY
                        ? ServerCalls.asyncUnaryCall((request, response) -> response.onError(notServed()))
                        : ServerCalls.asyncBidiStreamingCall(response -> {
                            response.onError(notServed());
                            return new DiscardingObserver<>();
                        }));
    }

    private void lookup(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> response) {
        Set<VolumeId> unknown = LookupResponses.requestedVolumes(request).stream()
                .filter(volume -> !(volumes.find(volume) instanceof Found.Available))
                .collect(Collectors.toSet());
        if (unknown.isEmpty()) {
            GrpcResponses.respond(response, () -> cachedLookups.of(request));
            return;
        }
        blockingExecutor.execute(() -> GrpcResponses.respond(response, () -> {
            Function<VolumeId, Found> query = volumes.lookUp(unknown);
            return new LookupResponses(
                            (volume, collection) ->
                                    unknown.contains(volume) ? query.apply(volume) : volumes.find(volume),
                            writeTokens)
                    .of(request);
        }));
    }

    private void ping(PingRequest request, StreamObserver<PingResponse> response) {
        if (!request.getTarget().isEmpty()) {
            response.onError(notServed());
            return;
        }
        long nanos = EpochNanos.now(clock);
        GrpcResponses.respond(
                response,
                () -> PingResponse.newBuilder()
                        .setStartTimeNs(nanos)
                        .setStopTimeNs(nanos)
                        .build());
    }

    /** Forwards the request to the leader; the response includes the leader's address. */
    private void configuration(
            GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> response) {
        Optional<ServerAddress> leader = volumes.leader();
        if (leader.isEmpty()) response.onError(notServed());
        else {
            blockingExecutor.execute(() -> GrpcResponses.respond(
                    response,
                    () -> SeaweedGrpc.newBlockingStub(channels.to(leader.get()))
                            .withDeadlineAfter(CONFIGURATION_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .getMasterConfiguration(request)));
        }
    }

    private StreamObserver<Heartbeat> redirectToLeader(StreamObserver<HeartbeatResponse> response) {
        return GrpcResponses.redirectHeartbeats(response, volumes.leader(), this::notServed);
    }

    private StreamObserver<KeepConnectedRequest> sendLeader(StreamObserver<KeepConnectedResponse> response) {
        return GrpcResponses.redirectClient(response, volumes.leader(), this::notServed);
    }

    private StatusRuntimeException notServed() {
        String leader = volumes.leader().map(ServerAddress::http).orElse("one of " + volumes.masters());
        return NotLeader.status("master.follower only serves lookups; send this request to a master: " + leader)
                .asRuntimeException();
    }
}
