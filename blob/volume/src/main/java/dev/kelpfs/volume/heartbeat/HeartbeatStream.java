package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A heartbeat stream to one master, from the first full heartbeat until the stream ends. The thread in {@link #run}
 * does all the work; master responses and requests from other threads reach it through a bounded queue.
 */
final class HeartbeatStream {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatStream.class);

    /** The heartbeat interval that both Kelp and SeaweedFS masters expect. */
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    /** Number of heartbeats between full reports of erasure-coded shards. */
    private static final int HEARTBEATS_PER_SHARD_REPORT = 17;

    private static final Duration DEREGISTER_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_QUEUED_EVENTS = 256;

    /** The reason a stream ended. */
    sealed interface Ended {
        /** This server is shutting down. */
        record Stopped() implements Ended {}

        record Redirected(ServerAddress leader) implements Ended {}

        record DuplicateDirectories(List<String> uuids) implements Ended {}

        record Lost(String reason) implements Ended {}

        /** The first heartbeat received no response within the given time. */
        record NoResponse(Duration time) implements Ended {}
    }

    private sealed interface Event {
        record Response(HeartbeatResponse message) implements Event {}

        record StreamEnded(String reason) implements Event {}

        record VolumesChanged() implements Event {}

        record LeaderKnown(ServerAddress leader) implements Event {}

        record Stop() implements Event {}
    }

    private final ServerAddress address;
    private final RpcChannels channels;
    private final NodeIdentity node;
    private final Supplier<NodeSnapshot> snapshots;
    private final Duration responseTimeout;
    private final Ticker ticker;
    private final HeartbeatEvents callbacks;
    private final BlockingQueue<Event> events = new ArrayBlockingQueue<>(MAX_QUEUED_EVENTS);
    private final AtomicBoolean changePending = new AtomicBoolean();

    /** Confined to the thread in {@link #run}. */
    private VolumeReportDeltas volumes = VolumeReportDeltas.START;

    private ShardReportDeltas shards = ShardReportDeltas.START;

    private boolean accepted;

    HeartbeatStream(
            ServerAddress address,
            RpcChannels channels,
            NodeIdentity node,
            Supplier<NodeSnapshot> snapshots,
            Duration responseTimeout,
            Ticker ticker,
            HeartbeatEvents callbacks) {
        this.address = address;
        this.channels = channels;
        this.node = node;
        this.snapshots = snapshots;
        this.responseTimeout = responseTimeout;
        this.ticker = ticker;
        this.callbacks = callbacks;
    }

    /** Signals the stream thread to send volume changes. */
    void volumesChanged() {
        if (changePending.compareAndSet(false, true) && !events.offer(new Event.VolumesChanged()))
            changePending.set(false);
    }

    boolean isConnectedTo(ServerAddress master) {
        return address.isSameServer(master);
    }

    /** Notifies the stream that another master is now the leader. */
    void leaderIs(ServerAddress leader) {
        while (!events.offer(new Event.LeaderKnown(leader))) events.poll();
    }

    /** Ends the stream because this master must no longer receive heartbeats. */
    void reject(String reason) {
        while (!events.offer(new Event.StreamEnded(reason))) events.poll();
    }

    /** Signals the stream thread to deregister this server and end the stream. */
    void stop() {
        while (!events.offer(new Event.Stop())) events.poll();
    }

    /** Returns whether the master has accepted this server. Call only from the stream thread. */
    boolean wasAccepted() {
        return accepted;
    }

    /** Runs the stream until it ends. Must be called only once. */
    Ended run(Runnable onAccepted) {
        StreamObserver<Heartbeat> out = SeaweedGrpc.newStub(channels.to(address))
                .withInterceptors(KelpPeerHeader.announcer())
                .sendHeartbeat(new ResponseObserver());
        Ended ended;
        try {
            ended = run(out, onAccepted);
        } catch (RuntimeException e) {
            // Reconnect even after an unexpected exception, because the server must not stop sending heartbeats.
            LOG.error("heartbeat stream to master {} failed", address, e);
            ended = new Ended.Lost("internal error on this server: " + e.getMessage());
        }
        switch (ended) {
            case Ended.Stopped _ -> deregister(out);
            case Ended.Redirected _, Ended.DuplicateDirectories _, Ended.Lost _, Ended.NoResponse _ ->
                out.onError(Status.CANCELLED
                        .withDescription("heartbeat stream ended")
                        .asRuntimeException());
        }
        return ended;
    }

    private Ended run(StreamObserver<Heartbeat> out, Runnable onAccepted) {
        try {
            sendVolumes(out);
            sendShards(out);
            long heartbeats = 0;
            long nextHeartbeatNanos = ticker.nanos() + responseTimeout.toNanos();
            while (true) {
                Event event = events.poll(Math.max(0, nextHeartbeatNanos - ticker.nanos()), TimeUnit.NANOSECONDS);
                if (event == null) {
                    if (!accepted) {
                        // The master's host may be down, so do not reuse the connection.
                        channels.evict(address);
                        return new Ended.NoResponse(responseTimeout);
                    }
                    sendVolumes(out);
                    if (++heartbeats % HEARTBEATS_PER_SHARD_REPORT == 0) sendShards(out);
                    nextHeartbeatNanos = ticker.nanos() + HEARTBEAT_INTERVAL.toNanos();
                    continue;
                }
                Ended ended = handle(event, out);
                if (ended != null) return ended;
                if (!accepted && event instanceof Event.Response) {
                    accepted = true;
                    onAccepted.run();
                    nextHeartbeatNanos = ticker.nanos() + HEARTBEAT_INTERVAL.toNanos();
                }
            }
        } catch (InterruptedException e) {
            return new Ended.Stopped();
        } catch (IllegalStateException e) {
            return new Ended.Lost("stream closed while sending a heartbeat");
        }
    }

    private @Nullable Ended handle(Event event, StreamObserver<Heartbeat> out) {
        return switch (event) {
            case Event.Response(var message) -> handle(message, out);
            case Event.StreamEnded(var reason) -> new Ended.Lost(reason);
            case Event.Stop _ -> new Ended.Stopped();
            case Event.LeaderKnown(var leader) -> new Ended.Redirected(leader);
            case Event.VolumesChanged _ -> {
                changePending.set(false);
                sendDelta(out);
                yield null;
            }
        };
    }

    private @Nullable Ended handle(HeartbeatResponse response, StreamObserver<Heartbeat> out) {
        if (response.getDuplicatedUuidsCount() > 0)
            return new Ended.DuplicateDirectories(List.copyOf(response.getDuplicatedUuidsList()));
        if (!response.getLeader().isEmpty()) {
            ServerAddress leader;
            try {
                leader = ServerAddress.parse(response.getLeader());
            } catch (IllegalArgumentException e) {
                return new Ended.Lost("invalid leader address in response: " + e.getMessage());
            }
            if (!leader.isSameServer(address)) return new Ended.Redirected(leader);
        }
        if (response.getVolumeDigestSupported()) volumes = volumes.withChangesOnly();
        if (response.getVolumeSizeLimit() != 0) {
            callbacks.settings(response.getVolumeSizeLimit(), response.getPreallocate());
        }
        if (response.getResendFullVolumeList()) {
            volumes = volumes.withFullReport();
            sendVolumes(out);
        }
        return null;
    }

    private void sendVolumes(StreamObserver<Heartbeat> out) {
        VolumeReportDeltas.Step step = volumes.beat(snapshots.get());
        volumes = step.next();
        out.onNext(step.message());
    }

    private void sendShards(StreamObserver<Heartbeat> out) {
        ShardReportDeltas.Step step = shards.beat(snapshots.get());
        shards = step.next();
        step.message().ifPresent(out::onNext);
    }

    private void sendDelta(StreamObserver<Heartbeat> out) {
        NodeSnapshot now = snapshots.get();
        ShardReportDeltas.Step shardDelta = shards.delta(node, now);
        shards = shardDelta.next();
        shardDelta.message().ifPresent(out::onNext);
        VolumeReportDeltas.Delta delta = volumes.delta(node, now);
        volumes = delta.next();
        delta.message().ifPresent(out::onNext);
        boolean isUnexplained =
                delta.message().isEmpty() && shardDelta.message().isEmpty();
        // A delta carries no sizes or flags. Until a regular heartbeat reports them, a volume moved from another server
        // appears empty and writable.
        boolean hasNew = delta.message()
                .filter(message -> message.getNewVolumesCount() > 0)
                .isPresent();
        // An empty delta means that an existing volume changed, for example to read-only, so send a regular heartbeat.
        if (isUnexplained || (hasNew && volumes.changesOnly())) sendVolumes(out);
    }

    private void deregister(StreamObserver<Heartbeat> out) {
        try {
            out.onNext(node.deregistration());
            out.onCompleted();
            long deadline = ticker.nanos() + DEREGISTER_TIMEOUT.toNanos();
            long remainingNanos = DEREGISTER_TIMEOUT.toNanos();
            while (remainingNanos > 0
                    && !(events.poll(remainingNanos, TimeUnit.NANOSECONDS) instanceof Event.StreamEnded)) {
                remainingNanos = deadline - ticker.nanos();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException e) {
            // The connection is already gone, so there is no way to deregister.
            return;
        }
    }

    /** Hands master responses to the stream thread. Called by gRPC. */
    private final class ResponseObserver implements StreamObserver<HeartbeatResponse> {
        @Override
        public void onNext(HeartbeatResponse response) {
            if (!events.offer(new Event.Response(response))) end("response queue overflow");
        }

        @Override
        public void onError(Throwable failure) {
            Status status = Status.fromThrowable(failure);
            String text = status.getDescription();
            end(text == null ? status.getCode().toString() : text);
        }

        @Override
        public void onCompleted() {
            end("stream closed by the master");
        }

        private void end(String reason) {
            while (!events.offer(new Event.StreamEnded(reason))) events.poll();
        }
    }
}
