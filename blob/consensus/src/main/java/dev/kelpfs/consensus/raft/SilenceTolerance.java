package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the election timeout by the {@link ElectionDelay}, since the Raft library's timeouts are fixed. On a
 * follower, it replays the last heartbeat locally while the leader is silent, which is safe because Raft tolerates
 * duplicated and delayed messages. On a leader, it treats a follower with a call in flight as responsive. Thread-safe.
 */
final class SilenceTolerance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SilenceTolerance.class);

    private final Ticker ticker;
    private final Duration heartbeat;
    private final Supplier<Duration> electionCost;
    private final AtomicReference<ElectionDelay> delay = new AtomicReference<>(ElectionDelay.NONE);
    private final Map<RaftPeerId, FollowerState> followers = new ConcurrentHashMap<>();
    /** The timer thread. It is a platform thread, so that busy virtual threads cannot starve it. */
    private final Thread thread =
            Thread.ofPlatform().daemon().name("kelp-raft-silence").unstarted(this::run);

    private volatile @Nullable LastHeartbeat lastHeartbeat;
    private volatile @Nullable RaftServerProtocol server;

    /** The last message from a leader, without its entries. */
    private record LastHeartbeat(AppendEntriesRequestProto message, long nanos) {
        boolean isSameLeader(AppendEntriesRequestProto other) {
            return message.getLeaderTerm() == other.getLeaderTerm()
                    && message.getServerRequest()
                            .getRequestorId()
                            .equals(other.getServerRequest().getRequestorId());
        }
    }

    /** The call state of one of this master's followers. */
    private static final class FollowerState {
        private final FollowerInfo info;
        private volatile long respondedNanos;
        private volatile boolean isCalling;

        private FollowerState(FollowerInfo info, long now) {
            this.info = info;
            this.respondedNanos = now;
        }
    }

    /**
     * Creates an instance with no initial delay.
     *
     * @param heartbeat the maximum interval between a leader's calls to a follower
     * @param electionCost supplies the {@linkplain ElectionDelay#electionCost cost of an election} without blocking
     */
    SilenceTolerance(Ticker ticker, Duration heartbeat, Supplier<Duration> electionCost) {
        this.electionCost = electionCost;
        this.ticker = ticker;
        this.heartbeat = heartbeat;
    }

    /** Starts measuring pauses. */
    void start() {
        thread.start();
    }

    /** Wraps this master's Raft server to observe calls from other masters. */
    RaftServerProtocol watching(RaftServerProtocol raftServer) {
        server = raftServer;
        return new ObservedServer(raftServer);
    }

    /** Registers a follower when this master becomes the leader. */
    void addFollower(FollowerInfo follower) {
        // Mark the follower as responsive. Otherwise the library sends an empty heartbeat and waits for its response
        // before sending the term's first entry.
        follower.updateLastRpcResponseTime();
        followers.put(follower.getId(), new FollowerState(follower, ticker.nanos()));
    }

    /** Records that a call to a follower has started. */
    void callStarted(RaftPeerId follower) {
        FollowerState called = followers.get(follower);
        if (called != null) called.isCalling = true;
    }

    /** Records that a call to a follower has finished. */
    void called(RaftPeerId follower, boolean hasResponded) {
        FollowerState called = followers.get(follower);
        if (called == null) return;
        called.isCalling = false;
        if (hasResponded) called.respondedNanos = ticker.nanos();
    }

    /** Records a leader change in which the previous leader's process may still be running. */
    void leaderChanged() {
        change(before -> before.afterChange(electionCost.get(), ticker.nanos()));
    }

    /** Records that the leader's process has exited, so that the next election is not delayed. */
    void leaderExited() {
        lastHeartbeat = null;
    }

    private void paused(Duration pause) {
        if (pause.compareTo(ElectionDelay.MIN_PAUSE) >= 0)
            change(before -> before.afterPause(pause, electionCost.get(), ticker.nanos()));
    }

    private void change(UnaryOperator<ElectionDelay> next) {
        ElectionDelay before = Objects.requireNonNull(delay.get());
        ElectionDelay after = delay.updateAndGet(next);
        if (after.addedNanos() > before.addedNanos()) {
            LOG.debug(
                    "Delaying elections by {} ms because members are slow",
                    after.at(ticker.nanos()).toMillis());
        }
    }

    private void run() {
        try {
            while (true) tick();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sleeps for one heartbeat interval, then performs any work that is due. */
    void tick() throws InterruptedException {
        long start = ticker.nanos();
        ticker.sleep(heartbeat);
        paused(ticker.since(start).minus(heartbeat));
        Duration tolerated = Objects.requireNonNull(delay.get()).at(ticker.nanos());
        if (tolerated.isZero()) return;
        repeatHeartbeat(tolerated);
        followers.values().forEach(follower -> markResponsive(follower, tolerated));
    }

    private void repeatHeartbeat(Duration tolerated) {
        LastHeartbeat last = lastHeartbeat;
        RaftServerProtocol raftServer = server;
        if (last == null || raftServer == null) return;
        Duration silence = ticker.since(last.nanos);
        if (silence.compareTo(heartbeat) < 0 || silence.compareTo(tolerated) >= 0) return;
        try {
            if (raftServer.appendEntries(last.message).getResult() == AppendResult.NOT_LEADER && lastHeartbeat == last)
                lastHeartbeat = null;
        } catch (IOException | RuntimeException e) {
            LOG.debug("Replayed heartbeat was rejected: {}", e.getMessage());
        }
    }

    private void markResponsive(FollowerState follower, Duration tolerated) {
        if (follower.isCalling && ticker.since(follower.respondedNanos).compareTo(tolerated) < 0)
            follower.info.updateLastRpcResponseTime();
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    /** A Raft server wrapper that records the last message from the leader. */
    private final class ObservedServer extends ForwardingProtocol {
        private ObservedServer(RaftServerProtocol delegate) {
            super(delegate);
        }

        @Override
        public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
            LastHeartbeat last = lastHeartbeat;
            if (last != null && last.isSameLeader(request))
                paused(ticker.since(last.nanos).minus(heartbeat));
            AppendEntriesReplyProto reply = super.appendEntries(request);
            if (reply.getResult() != AppendResult.NOT_LEADER)
                lastHeartbeat =
                        new LastHeartbeat(request.toBuilder().clearEntries().build(), ticker.nanos());
            return reply;
        }
    }
}
