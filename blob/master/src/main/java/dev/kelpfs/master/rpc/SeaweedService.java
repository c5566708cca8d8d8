package dev.kelpfs.master.rpc;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.assign.AssignOptions;
import dev.kelpfs.master.assign.AssignOutcome;
import dev.kelpfs.master.assign.AssignParameters;
import dev.kelpfs.master.assign.Assigner;
import dev.kelpfs.master.growth.Growth;
import dev.kelpfs.master.growth.GrowthRequest;
import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.watch.LocationSubscriptions;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.CollectionDeleteRequest;
import dev.kelpfs.wire.master.CollectionDeleteResponse;
import dev.kelpfs.wire.master.CollectionListRequest;
import dev.kelpfs.wire.master.CollectionListResponse;
import dev.kelpfs.wire.master.CollectionStatisticsRequest;
import dev.kelpfs.wire.master.CollectionStatisticsResponse;
import dev.kelpfs.wire.master.DisableVacuumRequest;
import dev.kelpfs.wire.master.DisableVacuumResponse;
import dev.kelpfs.wire.master.EnableVacuumRequest;
import dev.kelpfs.wire.master.EnableVacuumResponse;
import dev.kelpfs.wire.master.GetAdminLockStatusRequest;
import dev.kelpfs.wire.master.GetAdminLockStatusResponse;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.LeaseAdminTokenRequest;
import dev.kelpfs.wire.master.LeaseAdminTokenResponse;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import dev.kelpfs.wire.master.ListClusterNodesResponse;
import dev.kelpfs.wire.master.LookupEcVolumeRequest;
import dev.kelpfs.wire.master.LookupEcVolumeResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.ReleaseAdminTokenRequest;
import dev.kelpfs.wire.master.ReleaseAdminTokenResponse;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedImplBase;
import dev.kelpfs.wire.master.StatisticsRequest;
import dev.kelpfs.wire.master.StatisticsResponse;
import dev.kelpfs.wire.master.VacuumVolumeRequest;
import dev.kelpfs.wire.master.VacuumVolumeResponse;
import dev.kelpfs.wire.master.VolumeGrowRequest;
import dev.kelpfs.wire.master.VolumeGrowResponse;
import dev.kelpfs.wire.master.VolumeListRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import dev.kelpfs.wire.master.VolumeListStreamResponse;
import dev.kelpfs.wire.master.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.master.VolumeMarkReadonlyResponse;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;

/** The {@code master_pb.Seaweed} gRPC service on the leader. Thread-safe. */
public final class SeaweedService extends SeaweedImplBase {
    /** Methods that never block and may run on the event loop. */
    public static final Set<String> NON_BLOCKING = Set.of(
            "master_pb.Seaweed/Assign", "master_pb.Seaweed/LookupVolume", "master_pb.Seaweed/GetMasterConfiguration");

    /**
     * CPU-heavy methods, which must not starve other calls when all servers send their volume lists to a new leader.
     */
    public static final Set<String> HEAVY = Set.of("master_pb.Seaweed/SendHeartbeat");

    private static final int GROW_TIMEOUT_SECONDS = 60;

    private final Parts parts;

    /**
     * The service's dependencies.
     *
     * @param blockingExecutor runs assignments that have to wait
     * @param configuration the configuration for servers and clients, without the leader's address
     */
    public record Parts(
            Assigner assigner,
            AssignParameters.Defaults defaults,
            VolumeGrower grower,
            GrpcResponses responses,
            HeartbeatStreams heartbeats,
            LocationSubscriptions watchers,
            TopologyListings listings,
            AdminOperations administration,
            Pings pings,
            GetMasterConfigurationResponse configuration,
            Executor blockingExecutor) {}

    public SeaweedService(Parts parts) {
        this.parts = parts;
    }

    @Override
    public StreamObserver<Heartbeat> sendHeartbeat(StreamObserver<HeartbeatResponse> observer) {
        return parts.heartbeats.open(observer);
    }

    @Override
    public StreamObserver<KeepConnectedRequest> keepConnected(StreamObserver<KeepConnectedResponse> observer) {
        return parts.watchers.open((ServerCallStreamObserver<KeepConnectedResponse>) observer);
    }

    @Override
    public void assign(AssignRequest request, StreamObserver<AssignResponse> observer) {
        AssignOptions options;
        try {
            parts.responses.checkLeader();
            options = parameters(request).read(parts.defaults);
        } catch (RuntimeException e) {
            observer.onError(GrpcResponses.failure(e));
            return;
        }
        Optional<AssignOutcome.Assigned> now = parts.assigner.assignNow(options);
        if (now.isPresent()) GrpcResponses.send(observer, parts.responses.assigned(now.get()));
        else
            parts.blockingExecutor.execute(
                    Context.current().wrap(() -> GrpcResponses.respond(observer, () -> assignBlocking(options))));
    }

    private AssignResponse assignBlocking(AssignOptions options) throws InterruptedException {
        return parts.responses.assigned(parts.assigner.assign(options, Context.current()::isCancelled));
    }

    @Override
    public StreamObserver<AssignRequest> streamAssign(StreamObserver<AssignResponse> observer) {
        return new AssignStreamHandler(
                request -> {
                    parts.responses.checkLeader();
                    return assignBlocking(parameters(request).read(parts.defaults));
                },
                observer);
    }

    @Override
    public void lookupVolume(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> observer) {
        GrpcResponses.respond(observer, () -> parts.responses.locations(request));
    }

    @Override
    public void lookupEcVolume(LookupEcVolumeRequest request, StreamObserver<LookupEcVolumeResponse> observer) {
        onLeader(observer, () -> parts.listings.ecVolume(request.getVolumeId()));
    }

    @Override
    public void volumeGrow(VolumeGrowRequest request, StreamObserver<VolumeGrowResponse> observer) {
        onLeader(observer, () -> {
            GrowthRequest growth = parameters(request).readGrowth(parts.defaults);
            Growth.Result result = parts.grower.grow(growth).await(GROW_TIMEOUT_SECONDS);
            parts.responses.checkGrown(result);
            return VolumeGrowResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeList(VolumeListRequest request, StreamObserver<VolumeListResponse> observer) {
        onLeader(observer, () -> parts.listings.volumes(request));
    }

    @Override
    public void volumeListStream(VolumeListRequest request, StreamObserver<VolumeListStreamResponse> observer) {
        try {
            parts.responses.checkLeader();
            parts.listings.volumeListMessages(request).forEach(observer::onNext);
            observer.onCompleted();
        } catch (RuntimeException e) {
            observer.onError(GrpcResponses.failure(e));
        }
    }

    @Override
    public void statistics(StatisticsRequest request, StreamObserver<StatisticsResponse> observer) {
        onLeader(observer, () -> parts.listings.statistics(request));
    }

    @Override
    public void collectionList(CollectionListRequest request, StreamObserver<CollectionListResponse> observer) {
        onLeader(observer, () -> parts.listings.collections(request));
    }

    @Override
    public void collectionStatistics(
            CollectionStatisticsRequest request, StreamObserver<CollectionStatisticsResponse> observer) {
        onLeader(observer, () -> parts.listings.collectionStatistics());
    }

    @Override
    public void collectionDelete(CollectionDeleteRequest request, StreamObserver<CollectionDeleteResponse> observer) {
        onLeader(observer, () -> parts.administration.deleteCollection(request));
    }

    @Override
    public void vacuumVolume(VacuumVolumeRequest request, StreamObserver<VacuumVolumeResponse> observer) {
        onLeader(observer, () -> parts.administration.vacuum(request));
    }

    @Override
    public void disableVacuum(DisableVacuumRequest request, StreamObserver<DisableVacuumResponse> observer) {
        GrpcResponses.send(observer, parts.administration.disableVacuum(request));
    }

    @Override
    public void enableVacuum(EnableVacuumRequest request, StreamObserver<EnableVacuumResponse> observer) {
        GrpcResponses.send(observer, parts.administration.enableVacuum(request));
    }

    @Override
    public void volumeMarkReadonly(
            VolumeMarkReadonlyRequest request, StreamObserver<VolumeMarkReadonlyResponse> observer) {
        onLeader(observer, () -> parts.administration.markReadOnly(request));
    }

    @Override
    public void leaseAdminToken(LeaseAdminTokenRequest request, StreamObserver<LeaseAdminTokenResponse> observer) {
        onLeader(observer, () -> parts.administration.lease(request));
    }

    @Override
    public void releaseAdminToken(
            ReleaseAdminTokenRequest request, StreamObserver<ReleaseAdminTokenResponse> observer) {
        onLeader(observer, () -> parts.administration.release(request));
    }

    @Override
    public void getAdminLockStatus(
            GetAdminLockStatusRequest request, StreamObserver<GetAdminLockStatusResponse> observer) {
        onLeader(observer, () -> parts.administration.lockStatus(request));
    }

    @Override
    public void getMasterConfiguration(
            GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> observer) {
        String leader = parts.responses
                .leadership()
                .leader()
                .map(ServerAddress::withBothPorts)
                .orElse("");
        GrpcResponses.send(
                observer, parts.configuration.toBuilder().setLeader(leader).build());
    }

    @Override
    public void listClusterNodes(ListClusterNodesRequest request, StreamObserver<ListClusterNodesResponse> observer) {
        GrpcResponses.send(
                observer,
                ListClusterNodesResponse.newBuilder()
                        .addAllClusterNodes(parts.watchers
                                .members()
                                .list(request.getClientType(), request.getFilerGroup(), request.getLimit()))
                        .build());
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
        GrpcResponses.respond(observer, () -> parts.pings.ping(request));
    }

    /** Serves a call if this master is the leader and rejects it otherwise. */
    private <A> void onLeader(StreamObserver<A> observer, GrpcResponses.Work<A> work) {
        GrpcResponses.respond(observer, () -> {
            parts.responses.checkLeader();
            return work.respond();
        });
    }

    private static AssignParameters parameters(AssignRequest request) {
        return new AssignParameters(
                request.getCount(),
                request.getCollection(),
                request.getReplication(),
                request.getTtl(),
                request.getDiskType(),
                request.getDataCenter(),
                request.getRack(),
                request.getDataNode(),
                Math.max(0, request.getExpectedDataSize()),
                Math.max(0, request.getWritableVolumeCount()),
                OptionalLong.empty(),
                request.getMemoryMapMaxSizeMb());
    }

    private static AssignParameters parameters(VolumeGrowRequest request) {
        return new AssignParameters(
                1,
                request.getCollection(),
                request.getReplication(),
                request.getTtl(),
                request.getDiskType(),
                request.getDataCenter(),
                request.getRack(),
                request.getDataNode(),
                0,
                request.getWritableVolumeCount(),
                OptionalLong.empty(),
                request.getMemoryMapMaxSizeMb());
    }
}
