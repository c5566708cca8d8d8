package dev.kelpfs.master.rpc;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.master.follower.FollowerVolumeMap;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.rpc.RpcChannels;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The {@code master_pb.Seaweed} gRPC service of {@code master.follower}. Serves lookups and redirects streaming clients
 * to the leader. Rejects all other calls the way a non-leader master does, so that clients look for the leader.
 * Thread-safe.
 */
public final class MasterFollowerService extends NonLeaderService {
    private static final int CONFIGURATION_TIMEOUT_SECONDS = 5;

    private final FollowerVolumeMap volumes;
    private final TokenKey writeTokens;
    private final RpcChannels channels;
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
        super(clock);
        this.volumes = volumes;
        this.writeTokens = writeTokens;
        this.channels = channels;

        this.blockingExecutor = blockingExecutor;
        this.cachedLookups = new LookupResponses((volume, collection) -> volumes.find(volume), writeTokens);
    }

    @Override
    void lookup(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> response) {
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

    /** Forwards the request to the leader; the response includes the leader's address. */
    @Override
    void configuration(GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> response) {
        Optional<ServerAddress> leader = volumes.leader();
        if (leader.isEmpty()) response.onError(notLeader());
        else {
            blockingExecutor.execute(() -> GrpcResponses.respond(
                    response,
                    () -> SeaweedGrpc.newBlockingStub(channels.to(leader.get()))
                            .withDeadlineAfter(CONFIGURATION_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .getMasterConfiguration(request)));
        }
    }

    @Override
    <Q, A> void leaderCall(MethodDescriptor<Q, A> method, Q request, StreamObserver<A> response) {
        response.onError(notLeader());
    }

    @Override
    Optional<ServerAddress> leader() {
        return volumes.leader();
    }

    @Override
    StatusRuntimeException notLeader() {
        String leader = volumes.leader().map(ServerAddress::http).orElse("one of " + volumes.masters());
        return NotLeader.status("master.follower only serves lookups; send this request to a master: " + leader)
                .asRuntimeException();
    }
}
