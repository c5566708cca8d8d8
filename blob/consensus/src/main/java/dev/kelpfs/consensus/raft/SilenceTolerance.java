package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays elections by {@link ElectionDelay}, because the timeouts of the library are fixed. A follower repeats the last heartbeat of a
 * silent leader to itself; Raft allows that, as every message may arrive twice and late. A leader counts a follower as responsive whose
 * response is still to come. Safe for all threads.
 */
final class SilenceTolerance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SilenceTolerance.class);

    private final Ticker ticker;
    private final Duration heartbeat;
    private final AtomicReference<ElectionDelay> delay = new AtomicReference<>(ElectionDelay.NONE);
    private final Map<RaftPeerId, Called> followers = new ConcurrentHashMap<>();
    /** A platform thread: busy virtual threads would keep it waiting. */
    private final Thread thread = Thread.ofPlatform().daemon().name("kelp-raft-silence").unstarted(this::run);
    private volatile @Nullable Heard heard;
    private volatile @Nullable RaftServerProtocol server;

    /** The last message of a leader, without its entries. */
    private record Heard(AppendEntriesRequestProto message, long nanos) {
        boolean isSameLeader(AppendEntriesRequestProto other) {
            return message.getLeaderTerm() == other.getLeaderTerm()
                    && message.getServerRequest().getRequestorId().equals(other.getServerRequest().getRequestorId());
        }
    }

    /** A follower of this master. */
    private static final class Called {
        private final FollowerInfo info;
        private volatile long respondedNanos;
        private volatile boolean isCalling;

        private Called(FollowerInfo info, long now) {
            this.info = info;
            this.respondedNanos = now;
        }
    }

    /** @param heartbeat the longest time between two calls of a leader to a follower */
    SilenceTolerance(Ticker ticker, Duration heartbeat) {
        this.ticker = ticker;
        this.heartbeat = heartbeat;
    }

    /** Starts to measure pauses. */
    void start() {
        thread.start();
    }

    /** The Raft server of this master, as other masters are to call it. */
    RaftServerProtocol watching(RaftServerProtocol raftServer) {
        server = raftServer;
        return new Watched(raftServer);
    }

    /** This master leads, and will call this follower. */
    void leads(FollowerInfo follower) {
        // Otherwise the library sends an empty heartbeat first, and the first entry of the term only after the response.
        follower.updateLastRpcResponseTime();
        followers.put(follower.getId(), new Called(follower, ticker.nanos()));
    }

    /** A call to a follower begins. */
    void calls(RaftPeerId follower) {
        Called called = followers.get(follower);
        if (called != null) called.isCalling = true;
    }

    /** A call to a follower has ended. */
    void called(RaftPeerId follower, boolean hasResponded) {
        Called called = followers.get(follower);
        if (called == null) return;
        called.isCalling = false;
        if (hasResponded) called.respondedNanos = ticker.nanos();
    }

    /** Another master leads although the process of the last one may still run. */
    void leaderChanged() {
        change(before -> before.afterChange(ticker.nanos()));
    }

    /** The process of the leader has ended, so there is nothing to wait for. */
    void leaderIsGone() {
        heard = null;
    }

    private void paused(Duration pause) {
        if (pause.compareTo(ElectionDelay.SHORTEST_PAUSE) >= 0) change(before -> before.afterPause(pause, ticker.nanos()));
    }

    private void change(UnaryOperator<ElectionDelay> next) {
        ElectionDelay before = Objects.requireNonNull(delay.get());
        ElectionDelay after = delay.updateAndGet(next);
        if (after.addedNanos() > before.addedNanos()) {
            LOG.debug("Delaying elections by {} ms because masters are slow", after.at(ticker.nanos()).toMillis());
        }
    }

    private void run() {
        try {
            while (true) turn();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for one heartbeat, and does what is due then. */
    void turn() throws InterruptedException {
        long start = ticker.nanos();
        ticker.sleep(heartbeat);
        paused(ticker.since(start).minus(heartbeat));
        Duration tolerated = Objects.requireNonNull(delay.get()).at(ticker.nanos());
        if (tolerated.isZero()) return;
        repeatHeartbeat(tolerated);
        followers.values().forEach(follower -> excuse(follower, tolerated));
    }

    private void repeatHeartbeat(Duration tolerated) {
        Heard last = heard;
        RaftServerProtocol known = server;
        if (last == null || known == null) return;
        Duration silence = ticker.since(last.nanos);
        if (silence.compareTo(heartbeat) < 0 || silence.compareTo(tolerated) >= 0) return;
        try {
            if (known.appendEntries(last.message).getResult() == AppendResult.NOT_LEADER && heard == last) heard = null;
        } catch (IOException | RuntimeException stopping) {
            LOG.debug("Replayed heartbeat was rejected: {}", stopping.getMessage());
        }
    }

    private void excuse(Called follower, Duration tolerated) {
        if (follower.isCalling && ticker.since(follower.respondedNanos).compareTo(tolerated) < 0) follower.info.updateLastRpcResponseTime();
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    /** Notes what the leader sends. */
    private final class Watched implements RaftServerProtocol {
        private final RaftServerProtocol whole;

        private Watched(RaftServerProtocol whole) {
            this.whole = whole;
        }

        @Override
        public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
            Heard last = heard;
            if (last != null && last.isSameLeader(request)) paused(ticker.since(last.nanos).minus(heartbeat));
            AppendEntriesReplyProto reply = whole.appendEntries(request);
            if (reply.getResult() != AppendResult.NOT_LEADER) heard = new Heard(request.toBuilder().clearEntries().build(), ticker.nanos());
            return reply;
        }

        @Override
        public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
            return whole.requestVote(request);
        }

        @Override
        public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
            return whole.installSnapshot(request);
        }

        @Override
        public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) throws IOException {
            return whole.startLeaderElection(request);
        }
    }
}
