package dev.kelpfs.master.simulation;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.digest.ReportHash;
import dev.kelpfs.wire.kelp.LeaderView;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sends the heartbeats of a simulated volume server: a full one first, then deltas. A Kelp server watches all masters
 * for the leader and follows the highest term; a SeaweedFS server follows the leader that a master redirects it to,
 * with longer delays.
 */
final class SimulatedHeartbeat {
    private static final Duration PULSE_INTERVAL = Duration.ofSeconds(3);
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(200);
    private static final Duration SEAWEED_RECONNECT_DELAY = Duration.ofSeconds(5);
    private static final int SLOTS = 40;

    private final VolumeMachine server;
    private final SimulatedProcess process;
    private final List<Machine> masters;
    private final SplittableRandom random;
    private final RpcChannels channels;
    private final Duration reconnectDelay;
    private long term = -1;
    private int attempts;
    private @Nullable Stream current;

    SimulatedHeartbeat(
            VolumeMachine server,
            SimulatedProcess process,
            List<Machine> masters,
            Simulation.World world,
            SplittableRandom random) {
        this.server = server;
        this.process = process;
        this.masters = masters;
        this.random = random;
        this.channels = SimulatedChannel.of(process, world.network(), world.history());
        this.reconnectDelay = server.isKelp ? RECONNECT_DELAY : SEAWEED_RECONNECT_DELAY;
    }

    void start() {
        if (server.isKelp) masters.forEach(this::watch);
        open(masters.get(random.nextInt(masters.size())).address);
        pulse();
    }

    private void watch(Machine master) {
        MastersGrpc.newStub(channels.to(master.address))
                .watchLeader(WatchLeaderRequest.getDefaultInstance(), new StreamObserver<>() {
                    @Override
                    public void onNext(LeaderView view) {
                        onLeaderView(view);
                    }

                    @Override
                    public void onError(Throwable ended) {
                        process.after(RECONNECT_DELAY, () -> watch(master));
                    }

                    @Override
                    public void onCompleted() {
                        process.after(RECONNECT_DELAY, () -> watch(master));
                    }
                });
    }

    private void onLeaderView(LeaderView view) {
        if (view.getClusterId().isEmpty() || view.getTerm() < term) return;
        term = view.getTerm();
        if (view.getLeader().isEmpty()) return;
        ServerAddress leader = ServerAddress.parse(view.getLeader());
        Stream open = current;
        if (open == null || !open.master.equals(leader)) open(leader);
    }

    private void open(ServerAddress master) {
        Stream before = current;
        current = new Stream(master);
        if (before != null) before.leave();
        current.begin();
    }

    private void lost(Stream stream, Duration pause) {
        if (current != stream) return;
        current = null;
        process.after(pause, () -> {
            if (current == null) open(masters.get(attempts++ % masters.size()).address);
        });
    }

    private void pulse() {
        report(beat -> {
            boolean full = random.nextInt(3) == 0;
            if (full) fullList(beat);
            else server.store.list().forEach(beat::addChangedVolumes);
            return beat.setMaxFileKey(server.store.largestKey())
                    .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(SLOTS));
        });
        process.after(PULSE_INTERVAL, this::pulse);
    }

    /** Reports a change to the connected master. */
    void report(UnaryOperator<Heartbeat.Builder> change) {
        Stream open = current;
        if (open != null) open.send(change);
    }

    void deregister() {
        Stream open = current;
        if (open != null)
            open.sendRaw(Heartbeat.newBuilder().setHasNoVolumes(true).build());
    }

    private void fullList(Heartbeat.Builder beat) {
        List<VolumeInformationMessage> all = server.store.list();
        beat.addAllVolumes(all).setHasNoVolumes(all.isEmpty());
    }

    private Heartbeat.Builder header() {
        long digest = 0;
        for (VolumeInformationMessage info : server.store.list()) digest ^= ReportHash.of(info);
        ServerAddress address = server.machine.address;
        return Heartbeat.newBuilder()
                .setIp(address.host())
                .setPort(address.httpPort())
                .setGrpcPort(address.grpcPort())
                .setId(server.machine.name)
                .setDataCenter("dc")
                .setRack(server.rack)
                .setVolumeDigest(digest);
    }

    private Heartbeat full() {
        Heartbeat.Builder beat = header().setMaxFileKey(server.store.largestKey())
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(SLOTS))
                .addLocationUuids("directory of " + server.machine.name);
        fullList(beat);
        return beat.build();
    }

    /** A heartbeat stream to one master. */
    private final class Stream implements StreamObserver<HeartbeatResponse> {
        private final ServerAddress master;
        private @Nullable StreamObserver<Heartbeat> out;

        Stream(ServerAddress master) {
            this.master = master;
        }

        void begin() {
            Channel channel = channels.to(master);
            if (server.isKelp) channel = ClientInterceptors.intercept(channel, KelpPeerHeader.announcer());
            out = SeaweedGrpc.newStub(channel).sendHeartbeat(this);
            sendRaw(full());
        }

        void send(UnaryOperator<Heartbeat.Builder> change) {
            sendRaw(change.apply(header()).build());
        }

        void sendRaw(Heartbeat beat) {
            with(stream -> stream.onNext(beat));
        }

        void leave() {
            with(stream -> stream.onError(Status.CANCELLED.asRuntimeException()));
        }

        private void with(Consumer<StreamObserver<Heartbeat>> action) {
            StreamObserver<Heartbeat> open = out;
            if (open != null) action.accept(open);
        }

        @Override
        public void onNext(HeartbeatResponse response) {
            if (current != this) return;
            if (!response.getLeader().isEmpty()) {
                ServerAddress leader = ServerAddress.parse(response.getLeader());
                out = null;
                current = null;
                process.after(reconnectDelay, () -> {
                    if (current == null) open(leader);
                });
            } else if (response.getResendFullVolumeList()) {
                sendRaw(full());
            }
        }

        @Override
        public void onError(Throwable ended) {
            out = null;
            lost(this, reconnectDelay);
        }

        @Override
        public void onCompleted() {
            out = null;
            lost(this, reconnectDelay);
        }
    }
}
