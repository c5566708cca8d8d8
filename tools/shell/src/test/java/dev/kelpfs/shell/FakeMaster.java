package dev.kelpfs.shell;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.master.Collection;
import dev.kelpfs.wire.master.CollectionDeleteRequest;
import dev.kelpfs.wire.master.CollectionDeleteResponse;
import dev.kelpfs.wire.master.CollectionListRequest;
import dev.kelpfs.wire.master.CollectionListResponse;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.GetAdminLockStatusRequest;
import dev.kelpfs.wire.master.GetAdminLockStatusResponse;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.LeaseAdminTokenRequest;
import dev.kelpfs.wire.master.LeaseAdminTokenResponse;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import dev.kelpfs.wire.master.ListClusterNodesResponse;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.RaftAddServerRequest;
import dev.kelpfs.wire.master.RaftAddServerResponse;
import dev.kelpfs.wire.master.RaftLeadershipTransferRequest;
import dev.kelpfs.wire.master.RaftLeadershipTransferResponse;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import dev.kelpfs.wire.master.RaftListClusterServersResponse;
import dev.kelpfs.wire.master.RaftListClusterServersResponse.ClusterServers;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import dev.kelpfs.wire.master.RaftRemoveServerResponse;
import dev.kelpfs.wire.master.ReleaseAdminTokenRequest;
import dev.kelpfs.wire.master.ReleaseAdminTokenResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VacuumVolumeRequest;
import dev.kelpfs.wire.master.VacuumVolumeResponse;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Fake master with one volume server. Tests set its fields before use. */
final class FakeMaster extends SeaweedGrpc.SeaweedImplBase {
    final List<VolumeInformationMessage> volumes = new CopyOnWriteArrayList<>();
    final List<VacuumVolumeRequest> vacuums = new CopyOnWriteArrayList<>();
    final List<String> messages = new CopyOnWriteArrayList<>();
    /** Raft members, leader first. */
    final List<String> masters = new CopyOnWriteArrayList<>(List.of("10.0.0.1:9333.19333", "10.0.0.2:9333.19333"));

    final AtomicInteger transfers = new AtomicInteger();
    final AtomicInteger releases = new AtomicInteger();
    volatile ServerAddress address = ServerAddress.of("127.0.0.1", 1);
    /** Overrides the leader that this master reports; an empty string means no leader. */
    volatile Optional<String> reportedLeader = Optional.empty();

    volatile int volumeServerGrpcPort;
    volatile int maxVolumes = 8;
    /** Erasure-coded volumes on the volume server. */
    final List<VolumeEcShardInformationMessage> ecVolumes = new CopyOnWriteArrayList<>();
    /** Additional volume servers in the topology, besides the fake one. */
    final List<DataNodeInfo> moreServers = new CopyOnWriteArrayList<>();
    /** Another client that holds the lock; empty for none. */
    volatile String otherHolder = "";
    /** Number of lease requests to reject before the other holder releases the lock. */
    final AtomicInteger rejections = new AtomicInteger();
    /** Token returned for every lease. */
    final AtomicLong token = new AtomicLong(7);
    /** Collections that are listed but have no volumes. */
    final List<String> emptyCollections = new CopyOnWriteArrayList<>();
    /** Runs before each vacuum. */
    volatile Runnable onVacuum = () -> {};
    /** If set, collection deletes report success but keep the volumes. */
    volatile boolean ignoresDeletes;

    static VolumeInformationMessage.Builder volume(int id, String collection) {
        return VolumeInformationMessage.newBuilder()
                .setId(id)
                .setCollection(collection)
                .setSize(1000 * id)
                .setFileCount(10)
                .setDeleteCount(1)
                .setDeletedByteCount(50)
                .setVersion(3)
                .setModifiedAtSecond(1_700_000_000);
    }

    @Override
    public void getMasterConfiguration(
            GetMasterConfigurationRequest request, StreamObserver<GetMasterConfigurationResponse> observer) {
        respond(
                observer,
                GetMasterConfigurationResponse.newBuilder()
                        .setLeader(reportedLeader.orElseGet(address::withBothPorts))
                        .build());
    }

    @Override
    public void volumeList(VolumeListRequest request, StreamObserver<VolumeListResponse> observer) {
        DiskInfo disk = DiskInfo.newBuilder()
                .setVolumeCount(volumes.size())
                .setMaxVolumeCount(maxVolumes)
                .setActiveVolumeCount(volumes.size())
                .setFreeVolumeCount(maxVolumes - volumes.size())
                .addAllVolumeInfos(volumes)
                .addAllEcShardInfos(ecVolumes)
                .build();
        DiskInfo summary = disk.toBuilder().clearVolumeInfos().build();
        DataNodeInfo node = DataNodeInfo.newBuilder()
                .setId("127.0.0.1:" + FakeCluster.VOLUME_HTTP_PORT)
                .setGrpcPort(volumeServerGrpcPort)
                .putDiskInfos("", disk)
                .build();
        RackInfo rack = RackInfo.newBuilder()
                .setId("r1")
                .addDataNodeInfos(node)
                .addAllDataNodeInfos(moreServers)
                .putDiskInfos("", summary)
                .build();
        DataCenterInfo center = DataCenterInfo.newBuilder()
                .setId("dc1")
                .addRackInfos(rack)
                .putDiskInfos("", summary)
                .build();
        respond(
                observer,
                VolumeListResponse.newBuilder()
                        .setVolumeSizeLimitMb(30_720)
                        .setTopologyInfo(TopologyInfo.newBuilder()
                                .setId("topo")
                                .addDataCenterInfos(center)
                                .putDiskInfos("", summary))
                        .build());
    }

    @Override
    public void collectionList(CollectionListRequest request, StreamObserver<CollectionListResponse> observer) {
        CollectionListResponse.Builder list = CollectionListResponse.newBuilder();
        Stream.concat(volumes.stream().map(VolumeInformationMessage::getCollection), emptyCollections.stream())
                .distinct()
                .forEach(name -> list.addCollections(Collection.newBuilder().setName(name)));
        respond(observer, list.build());
    }

    @Override
    public void collectionDelete(CollectionDeleteRequest request, StreamObserver<CollectionDeleteResponse> observer) {
        if (!ignoresDeletes) volumes.removeIf(volume -> volume.getCollection().equals(request.getName()));
        emptyCollections.remove(request.getName());
        respond(observer, CollectionDeleteResponse.getDefaultInstance());
    }

    @Override
    public void vacuumVolume(VacuumVolumeRequest request, StreamObserver<VacuumVolumeResponse> observer) {
        onVacuum.run();
        vacuums.add(request);
        respond(observer, VacuumVolumeResponse.getDefaultInstance());
    }

    @Override
    public void listClusterNodes(ListClusterNodesRequest request, StreamObserver<ListClusterNodesResponse> observer) {
        respond(observer, ListClusterNodesResponse.getDefaultInstance());
    }

    @Override
    public void leaseAdminToken(LeaseAdminTokenRequest request, StreamObserver<LeaseAdminTokenResponse> observer) {
        messages.add(request.getMessage());
        if (!otherHolder.isEmpty() && rejections.getAndDecrement() > 0) {
            observer.onError(ErrorCode.LOCK_HELD.asException(
                    Status.UNKNOWN.withDescription("already locked by " + otherHolder + ": ")));
            return;
        }
        otherHolder = "";
        respond(
                observer,
                LeaseAdminTokenResponse.newBuilder()
                        .setToken(token.get())
                        .setLockTsNs(8)
                        .build());
    }

    @Override
    public void getAdminLockStatus(
            GetAdminLockStatusRequest request, StreamObserver<GetAdminLockStatusResponse> observer) {
        respond(
                observer,
                GetAdminLockStatusResponse.newBuilder()
                        .setIsLocked(!otherHolder.isEmpty())
                        .setClientName(otherHolder)
                        .setMessage("volume.balance")
                        .build());
    }

    @Override
    public void releaseAdminToken(
            ReleaseAdminTokenRequest request, StreamObserver<ReleaseAdminTokenResponse> observer) {
        if (request.getPreviousToken() == token.get() && request.getPreviousLockTime() == 8) releases.incrementAndGet();
        respond(observer, ReleaseAdminTokenResponse.getDefaultInstance());
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
        respond(
                observer,
                PingResponse.newBuilder()
                        .setStartTimeNs(1_000_000)
                        .setRemoteTimeNs(2_500_000)
                        .setStopTimeNs(3_000_000)
                        .build());
    }

    @Override
    public void raftListClusterServers(
            RaftListClusterServersRequest request, StreamObserver<RaftListClusterServersResponse> observer) {
        RaftListClusterServersResponse.Builder list = RaftListClusterServersResponse.newBuilder();
        masters.forEach(id -> list.addClusterServers(ClusterServers.newBuilder()
                .setId(id)
                .setAddress("grpc of " + id)
                .setSuffrage("Voter")
                .setIsLeader(id.equals(masters.getFirst()))));
        respond(observer, list.build());
    }

    @Override
    public void raftAddServer(RaftAddServerRequest request, StreamObserver<RaftAddServerResponse> observer) {
        masters.add(request.getId());
        respond(observer, RaftAddServerResponse.getDefaultInstance());
    }

    @Override
    public void raftRemoveServer(RaftRemoveServerRequest request, StreamObserver<RaftRemoveServerResponse> observer) {
        ServerAddress gone = ServerAddress.parse(request.getId());
        if (masters.removeIf(id -> ServerAddress.parse(id).isSameServer(gone))) {
            respond(observer, RaftRemoveServerResponse.getDefaultInstance());
        } else {
            observer.onError(Status.FAILED_PRECONDITION
                    .withDescription(request.getId() + " is not a member")
                    .asRuntimeException());
        }
    }

    @Override
    public void raftLeadershipTransfer(
            RaftLeadershipTransferRequest request, StreamObserver<RaftLeadershipTransferResponse> observer) {
        transfers.incrementAndGet();
        String before = masters.getFirst();
        String next = request.getTargetId().isEmpty() ? masters.get(1) : request.getTargetId();
        masters.remove(next);
        masters.addFirst(next);
        respond(
                observer,
                RaftLeadershipTransferResponse.newBuilder()
                        .setPreviousLeader(before)
                        .setNewLeader(next)
                        .build());
    }

    static <T> void respond(StreamObserver<T> observer, T value) {
        observer.onNext(value);
        observer.onCompleted();
    }

    /** Sets the read-only flag of a volume. */
    void setReadOnly(int id, boolean readOnly) {
        List<VolumeInformationMessage> changed = new ArrayList<>();
        for (VolumeInformationMessage volume : volumes) {
            changed.add(
                    volume.getId() == id
                            ? volume.toBuilder().setReadOnly(readOnly).build()
                            : volume);
        }
        volumes.clear();
        volumes.addAll(changed);
    }
}
