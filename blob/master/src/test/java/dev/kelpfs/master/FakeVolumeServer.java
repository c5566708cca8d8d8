package dev.kelpfs.master;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import dev.kelpfs.wire.volume.AllocateVolumeResponse;
import dev.kelpfs.wire.volume.DeleteCollectionRequest;
import dev.kelpfs.wire.volume.DeleteCollectionResponse;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.PingResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCheckRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCheckResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCleanupRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCleanupResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCommitResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactResponse;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeDeleteResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A volume server as seen by a master: it sends heartbeats, and creates and deletes volumes on request. It stores no
 * files.
 */
final class FakeVolumeServer extends VolumeServerGrpc.VolumeServerImplBase implements AutoCloseable {
    static final long PING_TIME = 4711;
    private static final long HEARTBEAT_INTERVAL_MILLIS = 3_000;

    private final String id;
    private final String dataCenter;
    private final String rack;
    private final int slots;
    private final RpcServer server;
    private final RpcChannels channels;
    final Map<Integer, VolumeInformationMessage> volumes = new ConcurrentSkipListMap<>();
    final Map<Integer, VolumeEcShardInformationMessage> shards = new ConcurrentSkipListMap<>();
    private final List<Integer> unserved = new CopyOnWriteArrayList<>();
    final BlockingQueue<HeartbeatResponse> responses = new LinkedBlockingQueue<>();
    final BlockingQueue<Status> ends = new LinkedBlockingQueue<>();
    final Queue<String> calls = new ConcurrentLinkedQueue<>();
    final AtomicInteger pings = new AtomicInteger();
    final AtomicInteger maxConcurrentCompactions = new AtomicInteger();
    /** Permits for creating volumes; requests block until one is available. */
    final Semaphore creationPermits = new Semaphore(Integer.MAX_VALUE);

    final AtomicInteger pendingCreations = new AtomicInteger();
    /** If true, sends only one heartbeat, like a process that then hangs. Set before connecting. */
    volatile boolean sendsOneHeartbeat;

    volatile boolean rejectsVolumes;
    volatile boolean rejectsDeletions;
    volatile boolean rejectsVacuum;
    /** If true, pings get no response, as with a hung process. */
    volatile boolean ignoresPings;

    /** If true, pings fail as they do while a server drains its requests before it stops. */
    volatile boolean hasLeft;

    private final AtomicInteger compacting = new AtomicInteger();
    private volatile int httpPort;
    private volatile int grpcPort;
    private volatile String publicUrl = "";
    private volatile String directory = "";
    private final AtomicInteger streams = new AtomicInteger();
    /** Increases after each connection attempt that times out, because a busy machine may need longer. */
    private long responseTimeoutSeconds = 2;

    private volatile @Nullable StreamObserver<Heartbeat> stream;

    FakeVolumeServer(RpcRuntime runtime, String id, String dataCenter, String rack, int slots) throws IOException {
        this(runtime, ClientTls.NONE, id, dataCenter, rack, slots);
    }

    /**
     * Creates a server.
     *
     * @param access the TLS settings for connecting to masters
     */
    FakeVolumeServer(RpcRuntime runtime, ClientTls access, String id, String dataCenter, String rack, int slots)
            throws IOException {
        this.id = id;
        this.dataCenter = dataCenter;
        this.rack = rack;
        this.slots = slots;
        this.channels = new RpcChannels(runtime, access);
        this.server = RpcServer.start(
                runtime,
                RpcServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                List.of(this),
                () -> "test");
    }

    /** Adds a volume before the server connects. */
    void addVolume(VolumeInformationMessage.Builder volume) {
        volumes.put(volume.getId(), volume.build());
    }

    /** Adds EC shards, one per set bit, before the server connects. */
    void addShards(int volumeId, String collection, int bits) {
        shards.put(
                volumeId,
                VolumeEcShardInformationMessage.newBuilder()
                        .setId(volumeId)
                        .setCollection(collection)
                        .setEcIndexBits(bits)
                        .build());
    }

    /** Adds a volume that is in the server's directory but not served. Only Kelp volume servers report these. */
    void addUnserved(int volumeId) {
        unserved.add(volumeId);
    }

    /** Opens a heartbeat stream and sends the full lists. */
    void connect(ServerAddress master) {
        // Ignore responses from older streams.
        int number = streams.incrementAndGet();
        SeaweedGrpc.SeaweedStub stub = SeaweedGrpc.newStub(channels.to(master));
        if (!unserved.isEmpty()) stub = stub.withInterceptors(KelpPeerHeader.announcer());
        StreamObserver<Heartbeat> opened = stub.sendHeartbeat(new StreamObserver<>() {
            @Override
            public void onNext(HeartbeatResponse response) {
                if (number == streams.get()) responses.add(response);
            }

            @Override
            public void onError(Throwable failed) {
                if (number == streams.get()) ends.add(Status.fromThrowable(failed));
            }

            @Override
            public void onCompleted() {
                if (number == streams.get()) ends.add(Status.OK);
            }
        });
        Heartbeat.Builder first = full();
        unserved.forEach(volumeId -> first.addDeletedVolumes(
                VolumeShortInformationMessage.newBuilder().setId(volumeId)));
        stream = opened;
        send(first);
        if (!sendsOneHeartbeat) Thread.ofVirtual().name(id + " beats").start(() -> beat(opened));
    }

    /** Sends empty heartbeats for as long as the given stream is the current one. */
    private void beat(StreamObserver<Heartbeat> current) {
        try {
            while (stream == current) {
                Thread.sleep(HEARTBEAT_INTERVAL_MILLIS);
                synchronized (this) {
                    if (stream == current)
                        current.onNext(Heartbeat.newBuilder()
                                .setIp("127.0.0.1")
                                .setPort(httpPort())
                                .build());
                }
            }
        } catch (InterruptedException | IllegalStateException e) {
            // The master closed the stream.
        }
    }

    /** Connects until the master accepts this server. Like a real server, it retries after a rejection. */
    void join(ServerAddress master) throws InterruptedException {
        Await.until(id + " is accepted by " + master, Await.MAX_TIMEOUT, () -> tryConnect(master));
    }

    /**
     * Connects and waits briefly for the response.
     *
     * @return true if the master is the leader and accepted this server
     */
    boolean tryConnect(ServerAddress master) throws InterruptedException {
        responses.clear();
        connect(master);
        HeartbeatResponse response = responses.poll(responseTimeoutSeconds, TimeUnit.SECONDS);
        if (response == null) responseTimeoutSeconds = Math.min(2 * responseTimeoutSeconds, 16);
        return response != null && response.getVolumeSizeLimit() > 0;
    }

    /** Waits for the master's next response. */
    HeartbeatResponse awaitResponse() throws InterruptedException {
        return Await.value(
                "a response for " + id,
                Await.MAX_TIMEOUT,
                () -> Optional.ofNullable(responses.poll(1, TimeUnit.SECONDS)));
    }

    synchronized void send(Heartbeat.Builder beat) {
        stream.onNext(beat.build());
    }

    synchronized void disconnect() {
        stream.onCompleted();
        stream = null;
    }

    Heartbeat.Builder full() {
        return Heartbeat.newBuilder()
                .setIp("127.0.0.1")
                .setPort(httpPort())
                .setGrpcPort(grpcPort == 0 ? server.port() : grpcPort)
                .setPublicUrl(publicUrl.isEmpty() ? url() : publicUrl)
                .setId(id)
                .setDataCenter(dataCenter)
                .setRack(rack)
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(slots))
                .addLocationUuids("directory of " + (directory.isEmpty() ? id : directory))
                .addAllVolumes(volumes.values())
                .setHasNoVolumes(volumes.isEmpty())
                .addAllEcShards(shards.values())
                .setHasNoEcShards(shards.isEmpty());
    }

    String url() {
        return "127.0.0.1:" + httpPort();
    }

    /** Reports another server's data directory, as if that server had moved to a new address. */
    void useDirectoryOf(String otherId) {
        directory = otherId;
    }

    /** Sets the public URL advertised to clients. */
    void setPublicUrl(String name) {
        publicUrl = name;
    }

    /** Advertises a gRPC port that this server does not listen on. */
    void reportGrpcPort(int port) {
        grpcPort = port;
    }

    /** Sets a real HTTP port, for tests that upload files. By default there is no HTTP listener. */
    void setHttpPort(int port) {
        httpPort = port;
    }

    /** Returns the HTTP port, or a fixed placeholder if there is no listener. */
    private int httpPort() {
        return httpPort == 0 ? server.port() : httpPort;
    }

    @Override
    public void allocateVolume(AllocateVolumeRequest request, StreamObserver<AllocateVolumeResponse> response) {
        if (rejectsVolumes) {
            response.onError(
                    Status.UNKNOWN.withDescription("disk of " + id + " is full").asRuntimeException());
            return;
        }
        pendingCreations.incrementAndGet();
        creationPermits.acquireUninterruptibly();
        volumes.put(
                request.getVolumeId(),
                VolumeInformationMessage.newBuilder()
                        .setId(request.getVolumeId())
                        .setCollection(request.getCollection())
                        .setVersion(3)
                        .setReplicaPlacement(Integer.parseInt(request.getReplication()))
                        .setSize(8)
                        .build());
        pendingCreations.decrementAndGet();
        response.onNext(AllocateVolumeResponse.getDefaultInstance());
        response.onCompleted();
    }

    @Override
    public void volumeDelete(VolumeDeleteRequest request, StreamObserver<VolumeDeleteResponse> response) {
        volumes.remove(request.getVolumeId());
        response.onNext(VolumeDeleteResponse.getDefaultInstance());
        response.onCompleted();
    }

    @Override
    public void deleteCollection(DeleteCollectionRequest request, StreamObserver<DeleteCollectionResponse> response) {
        if (rejectsDeletions) {
            response.onError(
                    Status.UNKNOWN.withDescription(id + " deletes nothing").asRuntimeException());
            return;
        }
        volumes.values().removeIf(volume -> volume.getCollection().equals(request.getCollection()));
        response.onNext(DeleteCollectionResponse.getDefaultInstance());
        response.onCompleted();
    }

    @Override
    public void vacuumVolumeCheck(
            VacuumVolumeCheckRequest request, StreamObserver<VacuumVolumeCheckResponse> response) {
        VolumeInformationMessage volume = volumes.get(request.getVolumeId());
        response.onNext(VacuumVolumeCheckResponse.newBuilder()
                .setGarbageRatio((double) volume.getDeletedByteCount() / volume.getSize())
                .build());
        response.onCompleted();
    }

    @Override
    public void vacuumVolumeCompact(
            VacuumVolumeCompactRequest request, StreamObserver<VacuumVolumeCompactResponse> response) {
        calls.add("compact " + request.getVolumeId());
        if (rejectsVacuum) {
            response.onError(
                    Status.UNKNOWN.withDescription("no space left on " + id).asRuntimeException());
            return;
        }
        compacting.accumulateAndGet(1, (now, one) -> {
            maxConcurrentCompactions.accumulateAndGet(now + one, Math::max);
            return now + one;
        });
        response.onNext(
                VacuumVolumeCompactResponse.newBuilder().setProcessedBytes(1).build());
        compacting.decrementAndGet();
        response.onCompleted();
    }

    @Override
    public void vacuumVolumeCommit(
            VacuumVolumeCommitRequest request, StreamObserver<VacuumVolumeCommitResponse> response) {
        calls.add("commit " + request.getVolumeId());
        VolumeInformationMessage volume = volumes.computeIfPresent(
                request.getVolumeId(),
                (unused, old) -> old.toBuilder()
                        .setSize(old.getSize() - old.getDeletedByteCount())
                        .setDeletedByteCount(0)
                        .setDeleteCount(0)
                        .setCompactRevision(old.getCompactRevision() + 1)
                        .build());
        response.onNext(VacuumVolumeCommitResponse.newBuilder()
                .setVolumeSize(volume.getSize())
                .build());
        response.onCompleted();
    }

    @Override
    public void vacuumVolumeCleanup(
            VacuumVolumeCleanupRequest request, StreamObserver<VacuumVolumeCleanupResponse> response) {
        calls.add("cleanup " + request.getVolumeId());
        response.onNext(VacuumVolumeCleanupResponse.getDefaultInstance());
        response.onCompleted();
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> response) {
        pings.incrementAndGet();
        if (ignoresPings) return;
        if (hasLeft) {
            response.onError(ErrorCode.DEREGISTERED.asException(Status.FAILED_PRECONDITION));
            return;
        }
        response.onNext(PingResponse.newBuilder()
                .setStartTimeNs(PING_TIME)
                .setStopTimeNs(PING_TIME)
                .build());
        response.onCompleted();
    }

    @Override
    public void close() {
        channels.close();
        server.close();
    }
}
