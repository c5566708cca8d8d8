package dev.kelpfs.consensus.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of a Raft group: the Raft library's server with Kelp's transport, lease and fast election. Masters use it
 * through {@link RaftLog}, and filers through {@link ReplicatedLog}. Leadership is read from the library after each
 * notification and is also polled, because the library does not report every change. Thread-safe.
 *
 * @param <S> the state machine
 */
final class RaftReplica<S extends StateMachine> {
    private static final Logger LOG = LoggerFactory.getLogger(RaftReplica.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration FAST_POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration FAST_POLL_TIME = Duration.ofSeconds(2);
    /** The longest pause within the transfer of a snapshot. */
    private static final Duration SNAPSHOT_PAUSE = Duration.ofSeconds(30);

    private static final Duration TRANSFER_TIMEOUT = Duration.ofMillis(1500);

    static {
        // Register a no-op reporter. Otherwise the library exports its metrics over JMX, which slows every startup and
        // is never read.
        MetricRegistries.global().addReporterRegistration(_ -> {}, _ -> {});
    }

    private final RaftSettings settings;
    private final RaftGroupId group;
    private final ClientId client;
    private final AtomicLong callIds = new AtomicLong();
    private final S state;
    private final ByteString noOp;
    private final CommitHints hints;
    private final LeadershipLease<RaftPeerId> lease;
    private final LeaderProbe probe;
    private final SilenceTolerance tolerance;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final Ticker ticker;
    private final Thread watch = Thread.ofVirtual().name("kelp-raft-watch").unstarted(this::watch);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition mayHaveChanged = lock.newCondition();

    @GuardedBy("lock")
    private boolean changed;
    /**
     * Leadership listeners. Each is called once on the thread that registers it, and afterwards on the watcher thread.
     */
    @GuardedBy("listeners")
    private final List<Consumer<Leadership>> listeners = new ArrayList<>();
    /**
     * The last leader whose process exited. The Raft library keeps reporting it as the leader until the next election.
     */
    private volatile @Nullable LostLeader lost;
    /** The reason that nothing can be committed any more, or empty if the log is healthy. */
    private volatile String failure = "";
    /** The term of the last known leader, or 0 if no leader has been seen yet. */
    @GuardedBy("listeners")
    private long leaderTerm;
    /** The leadership last published to listeners. Written only while holding {@link #listeners}. */
    private volatile Leadership leadership = new Leadership.Following(0, Optional.empty());

    /** When the last part of a snapshot was sent. */
    private volatile OptionalLong snapshotSentNanos = OptionalLong.empty();

    private record LostLeader(LeaderProbe.WatchedLeader leader, long sinceNanos) {}

    /** Creates a state machine. */
    @FunctionalInterface
    interface StateFactory<S> {
        /**
         * Creates the state machine.
         *
         * @param onLeaderChange to be called when the leader may have changed
         * @param onFailure to be called with the reason when no further entries can be applied
         */
        S create(Runnable onLeaderChange, Consumer<String> onFailure);
    }

    /**
     * What differs between the kinds of Raft groups.
     *
     * @param noOp a command that changes nothing
     * @param dependents returns the number of servers that reconnect after an election, without blocking
     */
    record Kind<S>(RaftProperties.Tuning tuning, StateFactory<S> state, ByteString noOp, ToIntFunction<S> dependents) {}

    private RaftReplica(
            RaftSettings settings,
            Kind<S> kind,
            Ticker ticker,
            RandomGenerator random,
            RpcChannels channels,
            RaftTransportService transportService)
            throws IOException {
        this.noOp = kind.noOp;
        this.settings = settings;
        this.ticker = ticker;
        this.group = RaftGroupId.valueOf(settings.group());
        this.client = ClientId.valueOf(new UUID(random.nextLong(), random.nextLong()));
        this.state = kind.state.create(this::schedulePoll, this::fail);
        this.lease = new LeadershipLease<>(ticker, settings.election().min());
        this.tolerance = new SilenceTolerance(
                ticker,
                settings.election().heartbeat(),
                () -> ElectionDelay.electionCost(kind.dependents.applyAsInt(state)));
        this.hints = new CommitHints();
        GrpcTransport.Wiring wiring = new GrpcTransport.Wiring(
                channels,
                settings.routes(),
                transportService,
                lease,
                tolerance,
                hints,
                () -> snapshotSentNanos = OptionalLong.of(ticker.nanos()),
                settings.election().max().plus(settings.election().max()),
                settings.election().heartbeat());
        this.server = RaftServer.newBuilder()
                .setServerId(settings.self().id())
                .setStateMachine(state)
                .setGroup(RaftGroup.valueOf(group, initialPeers(settings, kind.tuning)))
                .setProperties(RaftProperties.of(settings, kind.tuning))
                .setParameters(GrpcRpcType.parameters(wiring))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        this.division = server.getDivision(group);
        FastElection election =
                new FastElection(server, division, settings.self().id());
        this.probe = new LeaderProbe(channels, settings.routes(), wiring.callTimeout(), exitedLeader -> {
            lost = new LostLeader(exitedLeader, ticker.nanos());
            tolerance.leaderExited();
            schedulePoll();
            election.electInTurn(exitedLeader);
        });
    }

    /**
     * Returns the members to assume until the log names any. A joining member of a group with learners starts as one:
     * otherwise the library treats it as a voter, and shuts it down at the first election timeout for not being one.
     */
    private static List<RaftPeer> initialPeers(RaftSettings settings, RaftProperties.Tuning tuning) {
        if (settings.founders().isEmpty() && tuning.hasLearners())
            return List.of(RaftPeer.newBuilder(settings.self().peer())
                    .setStartupRole(RaftPeerRole.LISTENER)
                    .build());
        return settings.founders().stream().map(MemberId::peer).toList();
    }

    /**
     * Opens the log and joins the Raft group. Returns immediately; the leader is discovered in the background.
     *
     * @param transportService receives messages from other members
     * @throws IOException if the directory cannot be read or is in use
     */
    static <S extends StateMachine> RaftReplica<S> open(
            RaftSettings settings,
            Kind<S> kind,
            Disk disk,
            Ticker ticker,
            RandomGenerator random,
            RpcChannels channels,
            RaftTransportService transportService)
            throws IOException {
        disk.createPrivateDirectory(settings.directory());
        RaftReplica<S> replica = new RaftReplica<>(settings, kind, ticker, random, channels, transportService);
        try {
            JmxRegistrationBypass.runWithBypass(replica.server::start);
        } catch (IOException | RuntimeException e) {
            replica.server.close();
            throw e;
        }
        replica.tolerance.start();
        replica.watch.start();
        return replica;
    }

    /**
     * Appends a command to the log if this member is the leader.
     *
     * @return the state machine's result. Fails with {@link NotCommittedException} if the command was not committed or
     *     the outcome is unknown
     */
    CompletableFuture<Message> submit(ByteString command) {
        CompletableFuture<Message> result = new CompletableFuture<>();
        try {
            server.submitClientRequestAsync(request(command))
                    .whenComplete((reply, failed) -> finish(result, reply, failed));
        } catch (IOException e) {
            result.completeExceptionally(new NotCommittedException(String.valueOf(e.getMessage()), e));
        }
        return result;
    }

    private RaftClientRequest request(ByteString command) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(settings.self().id())
                .setGroupId(group)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(command))
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    private static void finish(CompletableFuture<Message> result, RaftClientReply reply, Throwable failed) {
        if (failed != null) {
            result.completeExceptionally(new NotCommittedException(String.valueOf(failed.getMessage()), failed));
        } else if (!reply.isSuccess()) {
            String reason = reply.getException() == null
                    ? "no reason given"
                    : String.valueOf(reply.getException().getMessage());
            result.completeExceptionally(new NotCommittedException(reason, reply.getException()));
        } else {
            result.complete(reply.getMessage());
        }
    }

    /** Returns whether a snapshot is probably being sent to a follower. */
    boolean isSendingSnapshot() {
        OptionalLong sent = snapshotSentNanos;
        return sent.isPresent() && ticker.since(sent.getAsLong()).compareTo(SNAPSHOT_PAUSE) < 0;
    }

    S state() {
        return state;
    }

    RaftServer.Division division() {
        return division;
    }

    CommitHints hints() {
        return hints;
    }

    Leadership leadership() {
        return leadership;
    }

    boolean holdsLease() {
        return leadership instanceof Leadership.Leading(long term)
                && lease.isValid(settings.self().id(), voters(), term);
    }

    void onLeadership(Consumer<Leadership> listener) {
        synchronized (listeners) {
            listeners.add(listener);
            listener.accept(leadership);
        }
    }

    List<MemberProgress> progress() {
        return ReplicationProgress.of(
                division,
                settings.routes(),
                settings.self().id(),
                lease,
                settings.election().heartbeat());
    }

    /** Returns the voting members, as known to this member. */
    List<MemberId> members() {
        return voters().stream().map(MemberId::of).toList();
    }

    /**
     * Returns the voting members, including those of the old configuration during a membership change. A member that is
     * not in this list cannot rejoin automatically.
     */
    List<MemberId> membersBeforeAndAfter() {
        RaftConfiguration current = division.getRaftConf();
        return Stream.concat(current.getCurrentPeers().stream(), current.getPreviousPeers().stream())
                .map(RaftPeer::getId)
                .distinct()
                .map(MemberId::of)
                .toList();
    }

    /** Returns the members that receive the log but do not vote. */
    List<MemberId> learners() {
        return division.getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER).stream()
                .map(peer -> MemberId.of(peer.getId()))
                .toList();
    }

    MemberId self() {
        return settings.self();
    }

    /** Returns the other members that have responded, ordered by their latest response, most recent first. */
    List<MemberId> others() {
        List<RaftPeerId> others =
                voters().stream().filter(id -> !id.equals(settings.self().id())).toList();
        return lease.latestFirst(others).stream().map(MemberId::of).toList();
    }

    /** Returns the handler for membership and leadership changes, which only the leader can perform. */
    Membership membership() {
        return new Membership(server, group, settings.self(), client, callIds, () -> submit(noOp));
    }

    private List<RaftPeerId> voters() {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .toList();
    }

    private void schedulePoll() {
        lock.lock();
        try {
            changed = true;
            mayHaveChanged.signal();
        } finally {
            lock.unlock();
        }
    }

    private void fail(String reason) {
        LOG.error("This server has stopped participating in Raft: {}", reason);
        failure = reason;
        schedulePoll();
    }

    private void watch() {
        try {
            long lastChange = ticker.nanos();
            while (true) {
                if (publish(current())) lastChange = ticker.nanos();
                boolean settled = ticker.since(lastChange).compareTo(FAST_POLL_TIME) > 0;
                lock.lock();
                try {
                    if (!changed) {
                        mayHaveChanged.await(
                                (settled ? POLL_INTERVAL : FAST_POLL_INTERVAL).toNanos(), TimeUnit.NANOSECONDS);
                    }
                    if (changed) lastChange = ticker.nanos();
                    changed = false;
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Publishes the leadership to the listeners.
     *
     * @return true if it changed
     */
    private boolean publish(Leadership current) {
        synchronized (listeners) {
            // The failed state is terminal, so ignore any leadership value that was read before the failure.
            if (current.equals(leadership) || leadership instanceof Leadership.Failed) return false;
            leadership = current;
            noteLeader(current);
            listeners.forEach(listener -> listener.accept(current));
            return true;
        }
    }

    /**
     * Records the current leader. If the previous leader was replaced without a detected process exit, it may just have
     * been slow, so the change is counted toward the election delay.
     */
    @GuardedBy("listeners")
    private void noteLeader(Leadership current) {
        boolean isKnown = current instanceof Leadership.Leading
                || (current instanceof Leadership.Following(var _, var leader) && leader.isPresent());
        if (!isKnown || current.term() == leaderTerm) return;
        LostLeader last = lost;
        if (leaderTerm > 0 && (last == null || last.leader.term() != leaderTerm)) tolerance.leaderChanged();
        leaderTerm = current.term();
    }

    private Leadership current() {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        if (failure.isEmpty() && !info.isAlive())
            failure = "its log was closed after a failure; see the preceding log lines for the cause";
        if (!failure.isEmpty()) return new Leadership.Failed(term, failure);
        if (settings.routes().isIsolated()) return new Leadership.Following(term, Optional.empty());
        if (info.isLeader()) {
            // A leader that has not yet applied all entries from earlier terms has stale state.
            return info.isLeaderReady()
                    ? new Leadership.Leading(term)
                    : new Leadership.Following(term, Optional.empty());
        }
        RaftPeerId leader = info.getLeaderId();
        if (leader != null && !leader.equals(settings.self().id())) {
            LeaderProbe.WatchedLeader followed = new LeaderProbe.WatchedLeader(leader, term);
            if (isLost(followed)) return new Leadership.Following(term, Optional.empty());
            probe.follow(followed);
        }
        return new Leadership.Following(
                term,
                leader == null
                        ? Optional.<ServerAddress>empty()
                        : Optional.of(settings.routes().address(leader)));
    }

    /**
     * Returns whether the leader was recently detected as dead. The detection expires: if no election follows, the
     * leader is probably alive and merely refused one connection.
     */
    private boolean isLost(LeaderProbe.WatchedLeader leader) {
        LostLeader last = lost;
        return last != null
                && leader.equals(last.leader)
                && ticker.since(last.sinceNanos).compareTo(FAST_POLL_TIME) < 0;
    }

    /** Transfers leadership to avoid an election timeout, then leaves the Raft group. */
    void close() throws IOException {
        transferLeadership();
        probe.close();
        tolerance.close();
        watch.interrupt();
        publish(new Leadership.Failed(division.getInfo().getCurrentTerm(), "this server is shutting down"));
        server.close();
    }

    /** Stops without transferring leadership, like a killed process. */
    void abandon() throws IOException {
        probe.close();
        tolerance.close();
        watch.interrupt();
        server.close();
    }

    /**
     * Transfers leadership to another responsive member if this member is the leader. This member continues as a
     * follower.
     */
    void transferLeadership() {
        if (!(leadership instanceof Leadership.Leading) || others().isEmpty()) return;
        long startNanos = ticker.nanos();
        String reason = "";
        long term;
        do {
            term = division.getInfo().getCurrentTerm();
            for (MemberId other : others()) {
                try {
                    membership().transferTo(other, TRANSFER_TIMEOUT);
                    return;
                } catch (IOException e) {
                    if (!division.getInfo().isLeader()) return;
                    reason = other.address() + ": " + e.getMessage();
                }
            }
            // Retry if the term has changed, which means that the successor lost its election and this member was
            // re-elected.
        } while (division.getInfo().getCurrentTerm() != term
                && ticker.since(startNanos).compareTo(TRANSFER_TIMEOUT) < 0);
        LOG.info("Failed to transfer leadership before shutdown; {}", reason);
    }
}
