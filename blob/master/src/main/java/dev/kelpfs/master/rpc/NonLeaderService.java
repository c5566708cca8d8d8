package dev.kelpfs.master.rpc;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.AssignRequest;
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
import dev.kelpfs.wire.master.VolumeLocation;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The master service of a process that is not the leader. It redirects heartbeats and client streams to the leader,
 * rejects other streams, and responds to pings itself.
 */
abstract class NonLeaderService implements BindableService {
    private final InstantSource clock;

    NonLeaderService(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the leader to which clients are redirected. */
    abstract Optional<ServerAddress> leader();

    /** Returns the leader to which volume servers are redirected. */
    Optional<ServerAddress> heartbeatLeader() {
        return leader();
    }

    /** Returns the failure of a call that cannot be served here. */
    abstract StatusRuntimeException notLeader();

    abstract void lookup(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> observer);

    abstract void configuration(
            GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> observer);

    /** Handles a unary call that only the leader can serve. */
    abstract <Q, A> void leaderCall(MethodDescriptor<Q, A> method, Q request, StreamObserver<A> observer);

    StreamObserver<AssignRequest> streamAssign(StreamObserver<AssignResponse> observer) {
        return reject(observer);
    }

    @Override
    public final ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(SeaweedGrpc.getServiceDescriptor());
        for (MethodDescriptor<?, ?> method : SeaweedGrpc.getServiceDescriptor().getMethods()) {
            switch (String.valueOf(method.getBareMethodName())) {
                case "SendHeartbeat" ->
                    service.addMethod(
                            SeaweedGrpc.getSendHeartbeatMethod(),
                            ServerCalls.asyncBidiStreamingCall(this::redirectHeartbeats));
                case "KeepConnected" ->
                    service.addMethod(
                            SeaweedGrpc.getKeepConnectedMethod(),
                            ServerCalls.asyncBidiStreamingCall(this::redirectClient));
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
                default -> addLeaderMethod(service, method);
            }
        }
        return service.build();
    }

    private <Q, A> void addLeaderMethod(ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
        service.addMethod(
                method,
                method.getType() == MethodDescriptor.MethodType.UNARY
                        ? ServerCalls.asyncUnaryCall((request, observer) -> leaderCall(method, request, observer))
                        : ServerCalls.asyncBidiStreamingCall(this::reject));
    }

    private <Q, A> StreamObserver<Q> reject(StreamObserver<A> observer) {
        observer.onError(notLeader());
        return new DiscardingObserver<>();
    }

    private void ping(PingRequest request, StreamObserver<PingResponse> observer) {
        if (!request.getTarget().isEmpty()) {
            leaderCall(SeaweedGrpc.getPingMethod(), request, observer);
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

    private StreamObserver<Heartbeat> redirectHeartbeats(StreamObserver<HeartbeatResponse> observer) {
        GrpcResponses.respond(
                observer,
                () -> HeartbeatResponse.newBuilder()
                        .setLeader(address(heartbeatLeader()))
                        .build());
        return new DiscardingObserver<>();
    }

    private StreamObserver<KeepConnectedRequest> redirectClient(StreamObserver<KeepConnectedResponse> observer) {
        GrpcResponses.respond(
                observer,
                () -> KeepConnectedResponse.newBuilder()
                        .setVolumeLocation(VolumeLocation.newBuilder().setLeader(address(leader())))
                        .build());
        return new DiscardingObserver<>();
    }

    private String address(Optional<ServerAddress> leader) {
        return leader.orElseThrow(this::notLeader).withBothPorts();
    }

    /** Discards any further incoming messages on a call that has already been completed. */
    private static final class DiscardingObserver<Q> implements StreamObserver<Q> {
        @Override
        public void onNext(Q message) {}

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }
}
