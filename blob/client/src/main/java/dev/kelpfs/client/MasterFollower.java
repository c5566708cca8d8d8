package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeLocation;
import io.grpc.ClientInterceptor;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to volume location updates from the leader and applies them to a {@link VolumeLocationMap}. When the
 * stream ends or reports a new leader, it reconnects to the current leader; when no master responds, it retries all of
 * them after a backoff. Runs on a dedicated thread.
 *
 * <p>Source: docs/protocol/master.md, Watching volume locations, Finding the leader.
 */
final class MasterFollower implements AutoCloseable {
    /** Timeout for a master's first message. */
    private static final Duration FIRST_MESSAGE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RECONNECT_BACKOFF = Duration.ofSeconds(1);
    /**
     * SeaweedFS masters do not mark the end of the initial location snapshot, so it is assumed to be complete after
     * this time.
     */
    private static final Duration INITIAL_LOCATIONS_TIME = Duration.ofSeconds(2);

    private final List<ServerAddress> masters;
    private final RpcChannels channels;
    private final VolumeLocationMap map;
    private final KeepConnectedRequest hello;
    private final ClientInterceptor headers;
    private final Ticker ticker;
    private final Thread thread = new Thread(this::run, "kelp-client-follow");
    private volatile boolean closed;
    private volatile @Nullable ServerAddress leader;
    private volatile @Nullable Session session;
    /** Masters that did not respond, to be tried last in the next round. */
    private volatile Set<ServerAddress> unresponsive = Set.of();

    private volatile boolean complete;

    /**
     * Creates a follower.
     *
     * @param hello the first message to the master, which identifies this client
     * @param headers adds gRPC headers for data that has no field in the protobuf messages
     */
    MasterFollower(
            List<ServerAddress> masters,
            RpcChannels channels,
            VolumeLocationMap map,
            KeepConnectedRequest hello,
            ClientInterceptor headers,
            Ticker ticker) {
        this.masters = masters;
        this.channels = channels;
        this.map = map;
        this.hello = hello;
        this.headers = headers;
        this.ticker = ticker;
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Returns the leader, if known. */
    Optional<ServerAddress> leader() {
        return Optional.ofNullable(leader);
    }

    /** Returns whether the initial snapshot of all volume locations has been received from a leader. */
    boolean isComplete() {
        Session open = session;
        if (!complete && open != null && open.isOlderThan(INITIAL_LOCATIONS_TIME)) complete = true;
        return complete;
    }

    /**
     * Reports that a master timed out. If the stream is connected to that master, closes the stream and tries the other
     * masters first.
     */
    void reportTimeout(ServerAddress timedOut) {
        Session open = session;
        if (open == null || !open.master.isSameServer(timedOut)) return;
        unresponsive = Set.of(timedOut);
        leader = null;
        open.cancel();
    }

    @Override
    public void close() {
        closed = true;
        Session open = session;
        if (open != null) open.cancel();
        thread.interrupt();
    }

    private void run() {
        try {
            while (!closed) {
                MasterSelector round = new MasterSelector(masters, leader(), unresponsive);
                unresponsive = Set.of();
                Optional<ServerAddress> next = round.next();
                while (next.isPresent() && !closed) {
                    follow(next.get()).ifPresent(round::tryLeader);
                    next = round.next();
                }
                if (!closed) Thread.sleep(RECONNECT_BACKOFF.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Receives location updates from one master until the stream ends.
     *
     * @return the leader that the master last reported, or empty if it reported itself or no leader
     */
    private Optional<ServerAddress> follow(ServerAddress master) throws InterruptedException {
        Session open = new Session(master);
        session = open;
        SeaweedGrpc.newStub(channels.to(master))
                .withInterceptors(headers)
                .keepConnected(open)
                .onNext(hello);
        try {
            if (!open.started.await(FIRST_MESSAGE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) open.cancel();
            open.ended.await();
        } finally {
            open.cancel();
            session = null;
        }
        if (master.equals(leader)) leader = null;
        return Optional.ofNullable(open.reportedLeader).filter(other -> !other.isSameServer(master));
    }

    /**
     * One {@code KeepConnected} stream. A leader first sends its own address, which may differ from the address that
     * was dialed, and then the locations of its volume servers as they become known. A follower sends the leader's
     * address and closes the stream. A Kelp leader marks the end of the initial snapshot with an empty message.
     * Callbacks are serialized.
     */
    private final class Session implements ClientResponseObserver<KeepConnectedRequest, KeepConnectedResponse> {
        private final ServerAddress master;
        private final CountDownLatch started = new CountDownLatch(1);
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile @Nullable ClientCallStreamObserver<KeepConnectedRequest> call;
        private volatile @Nullable ServerAddress reportedLeader;
        private volatile long firstMessageNanos;
        private boolean leads;

        Session(ServerAddress master) {
            this.master = master;
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<KeepConnectedRequest> stream) {
            call = stream;
        }

        @Override
        public void onNext(KeepConnectedResponse message) {
            if (message.equals(KeepConnectedResponse.getDefaultInstance())) {
                leads();
                map.complete();
                complete = true;
            }
            if (!message.hasVolumeLocation()) return;
            VolumeLocation location = message.getVolumeLocation();
            if (!location.getLeader().isEmpty()) onLeaderReported(location.getLeader());
            if (started.getCount() > 0) firstMessageNanos = ticker.nanos();
            started.countDown();
            if (location.getUrl().isEmpty()) return;
            leads();
            map.apply(location);
        }

        private void leads() {
            if (leads) return;
            leads = true;
            leader = master;
            map.begin();
        }

        boolean isOlderThan(Duration time) {
            return started.getCount() == 0
                    && ended.getCount() > 0
                    && ticker.since(firstMessageNanos).compareTo(time) > 0;
        }

        private void onLeaderReported(String text) {
            ServerAddress before = reportedLeader;
            try {
                reportedLeader = ServerAddress.parse(text);
            } catch (IllegalArgumentException e) {
                return;
            }
            if (before != null && !before.equals(reportedLeader)) cancel();
        }

        void cancel() {
            ClientCallStreamObserver<KeepConnectedRequest> open = call;
            if (open != null) open.cancel("switching masters", null);
        }

        @Override
        public void onError(Throwable failure) {
            started.countDown();
            ended.countDown();
        }

        @Override
        public void onCompleted() {
            started.countDown();
            ended.countDown();
        }
    }
}
