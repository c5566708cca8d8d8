package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.LeaderView;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.master.VolumeMarkReadonlyResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A fake master that records heartbeats and responds as scripted by the test. */
public final class FakeMaster extends SeaweedGrpc.SeaweedImplBase implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 60;

    private final BlockingQueue<Heartbeat> heartbeats = new LinkedBlockingQueue<>();
    private final BlockingQueue<VolumeMarkReadonlyRequest> marks = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();
    private final AtomicReference<StreamObserver<HeartbeatResponse>> stream = new AtomicReference<>();
    private final Function<Heartbeat, List<HeartbeatResponse>> responder;
    private final RpcServer server;
    private volatile List<String> holders = List.of();
    private final List<StreamObserver<LeaderView>> watchers = new CopyOnWriteArrayList<>();
    /**
     * The leader view that this master publishes when acting as a Kelp master. Null when acting as a SeaweedFS master,
     * which has none.
     */
    private volatile @Nullable LeaderView view;

    private FakeMaster(RpcRuntime runtime, int port, Function<Heartbeat, List<HeartbeatResponse>> responder)
            throws IOException {
        this.responder = responder;
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        server = RpcServer.start(
                runtime, RpcServerOptions.on(List.of(address)), List.of(this, new Masters()), () -> "id");
    }

    /**
     * Starts a fake master.
     *
     * @param port the gRPC port, or 0 for an ephemeral one
     */
    public static FakeMaster start(RpcRuntime runtime, int port, Function<Heartbeat, List<HeartbeatResponse>> responder)
            throws IOException {
        return new FakeMaster(runtime, port, responder);
    }

    /** Returns a responder that accepts every server and reports the given volume size limit. */
    public static Function<Heartbeat, List<HeartbeatResponse>> accepting(long volumeSizeLimit) {
        HeartbeatResponse response = HeartbeatResponse.newBuilder()
                .setVolumeSizeLimit(volumeSizeLimit)
                .setVolumeDigestSupported(true)
                .build();
        return beat -> beat.getIp().isEmpty() || !beat.hasVolumeDigest() ? List.of() : List.of(response);
    }

    /**
     * Switches to acting as a Kelp master and publishes the given leader view.
     *
     * @return this
     */
    public FakeMaster advertise(String cluster, ServerAddress leader, ServerAddress self) {
        view = LeaderView.newBuilder()
                .setClusterId(cluster)
                .setTerm(1)
                .setLeader(leader.withBothPorts())
                .setSelf(self.withBothPorts())
                .addMembers(self.withBothPorts())
                .build();
        publishView();
        return this;
    }

    /** Publishes the current leader view to all watchers again. */
    public void publishView() {
        watchers.forEach(watcher -> watcher.onNext(view));
    }

    /** Returns the number of heartbeats that the test has not consumed yet. */
    public int unreadHeartbeats() {
        return heartbeats.size();
    }

    private final class Masters extends MastersGrpc.MastersImplBase {
        @Override
        public void watchLeader(WatchLeaderRequest request, StreamObserver<LeaderView> out) {
            if (view == null) {
                super.watchLeader(request, out);
                return;
            }
            ((ServerCallStreamObserver<LeaderView>) out).setOnCancelHandler(() -> watchers.remove(out));
            watchers.add(out);
            out.onNext(view);
        }
    }

    /** Returns this master's address. The HTTP port is fake; only the gRPC port is bound. */
    public ServerAddress address() {
        return new ServerAddress("127.0.0.1", 1 + server.port() % 60_000, server.port());
    }

    public int port() {
        return server.port();
    }

    /** Waits for the next heartbeat and returns it. */
    public Heartbeat next() throws InterruptedException {
        Heartbeat beat = heartbeats.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (beat == null) throw new AssertionError("no heartbeat within " + TIMEOUT_SECONDS + " s");
        return beat;
    }

    /** Waits for the next matching heartbeat, skipping any periodic ones that arrive in between. */
    public Heartbeat next(String what, Predicate<Heartbeat> matcher) throws InterruptedException {
        return Await.value(what, Await.MAX_TIMEOUT, () -> Optional.of(next()).filter(matcher));
    }

    /** Waits for the next stream to end and returns how it ended. */
    public String nextEnd() throws InterruptedException {
        String end = ends.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (end == null) throw new AssertionError("no stream ended within " + TIMEOUT_SECONDS + " s");
        return end;
    }

    /** Sends an unsolicited response. */
    public void push(HeartbeatResponse response) {
        stream.get().onNext(response);
    }

    @Override
    public StreamObserver<Heartbeat> sendHeartbeat(StreamObserver<HeartbeatResponse> out) {
        stream.set(out);
        return new StreamObserver<>() {
            @Override
            public void onNext(Heartbeat beat) {
                heartbeats.add(beat);
                responder.apply(beat).forEach(out::onNext);
            }

            @Override
            public void onError(Throwable failure) {
                ends.add("cut");
            }

            @Override
            public void onCompleted() {
                stream.compareAndSet(out, null);
                ends.add("closed");
                out.onCompleted();
            }
        };
    }

    /** Makes every volume lookup return these servers. */
    public void setVolumeLocations(String... urls) {
        holders = List.of(urls);
    }

    @Override
    public void lookupVolume(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> out) {
        LookupVolumeResponse.Builder response = LookupVolumeResponse.newBuilder();
        for (String volume : request.getVolumeOrFileIdsList()) {
            LookupVolumeResponse.VolumeIdLocation.Builder found =
                    response.addVolumeIdLocationsBuilder().setVolumeOrFileId(volume);
            holders.forEach(url -> found.addLocations(Location.newBuilder().setUrl(url)));
        }
        out.onNext(response.build());
        out.onCompleted();
    }

    /** Waits for the next VolumeMarkReadonly request and returns it. */
    public VolumeMarkReadonlyRequest nextMark() throws InterruptedException {
        VolumeMarkReadonlyRequest mark = marks.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (mark == null) throw new AssertionError("no VolumeMarkReadonly request within " + TIMEOUT_SECONDS + " s");
        return mark;
    }

    @Override
    public void volumeMarkReadonly(VolumeMarkReadonlyRequest request, StreamObserver<VolumeMarkReadonlyResponse> out) {
        marks.add(request);
        out.onNext(VolumeMarkReadonlyResponse.getDefaultInstance());
        out.onCompleted();
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> out) {
        out.onNext(PingResponse.newBuilder().setStartTimeNs(1).build());
        out.onCompleted();
    }

    /** Simulates a crash: aborts the stream and stops listening. */
    @Override
    public void close() {
        StreamObserver<HeartbeatResponse> open = stream.getAndSet(null);
        if (open != null && !((ServerCallStreamObserver<HeartbeatResponse>) open).isCancelled()) {
            open.onError(
                    Status.UNAVAILABLE.withDescription("simulated master crash").asRuntimeException());
        }
        watchers.forEach(watcher -> {
            if (watchers.remove(watcher)) watcher.onError(Status.UNAVAILABLE.asRuntimeException());
        });
        server.close();
    }
}
