package dev.kelpfs.consensus.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.consensus.state.StartupQuietPeriod;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.ratis.metrics.MetricRegistries;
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
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated log of several masters: a command is committed when a majority has it on disk. The leadership is read from the
 * library after each of its notifications, and also polled, because the library does not notify of every change.
 */
public final class RaftLog implements StateLog {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLog.class);
    private static final Duration POLL_PAUSE = Duration.ofMillis(100);
    private static final Duration POLL_PAUSE_AFTER_CHANGE = Duration.ofMillis(20);
    private static final Duration FAST_POLL_TIME = Duration.ofSeconds(2);
    private static final Duration TRANSFER_LIMIT = Duration.ofMillis(1500);
    private static final int WARM_UP_COMMANDS = 20;

    static {
        // Registers an empty reporter. Without one, the library exports its metrics by JMX, which takes time at every start and
        // has no readers here.
        MetricRegistries.global().addReporterRegistration(_ -> { }, _ -> { });
    }

    private final RaftSettings settings;
    private final RaftGroupId group;
    private final ClientId client;
    private final AtomicLong callIds = new AtomicLong();
    private final MasterStateMachine state;
    private final LeadershipLease<RaftPeerId> lease;
    private final LeaderProbe probe;
    private final SilenceTolerance tolerance;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final Ticker ticker;
    private final Thread watch = Thread.ofVirtual().name("kelp-raft-watch").unstarted(this::watch);
    private final Thread warmUp = Thread.ofPlatform().daemon().name("kelp-raft-warm-up").unstarted(this::warmUp);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition mayHaveChanged = lock.newCondition();
    /** Guarded by {@link #lock}. */
    @GuardedBy("lock")
    private boolean changed;
    /** Guarded by itself; called by the watching thread, and once by the thread that adds a listener. */
    @GuardedBy("listeners")
    private final List<Consumer<Leadership>> listeners = new ArrayList<>();
    /** The last leader whose process has ended. The library names it until the next election. */
    private volatile @Nullable Lost lost;
    /** Why nothing can be committed any more; empty if there is no problem. */
    private volatile String failure = "";
    /** The term of the last leader that was known; 0 before the first one. Guarded by {@link #listeners}. */
    @GuardedBy("listeners")
    private long leaderTerm;
    /** The leadership that listeners know. Written under the guard of {@link #listeners}. */
    private volatile Leadership leadership = new Leadership.Following(0, Optional.empty());

    private record Lost(LeaderProbe.Followed leader, long sinceNanos) {}

    private RaftLog(
            RaftSettings settings, Disk disk, Ticker ticker, RandomGenerator random, RpcChannels channels,
            RaftTransportService transportService)
            throws IOException {
        this.settings = settings;
        this.ticker = ticker;
        this.group = RaftGroupId.valueOf(settings.group());
        this.client = ClientId.valueOf(new UUID(random.nextLong(), random.nextLong()));
        this.state = new MasterStateMachine(disk, this::schedulePoll, this::fail);
        this.lease = new LeadershipLease<>(ticker, settings.election().shortest());
        this.tolerance = new SilenceTolerance(ticker, settings.election().heartbeat());
        GrpcTransport.Wiring wiring = new GrpcTransport.Wiring(
                channels, transportService, lease, tolerance, settings.election().longest().plus(settings.election().longest()),
                settings.election().heartbeat());
        this.server = RaftServer.newBuilder()
                .setServerId(settings.self().id())
                .setStateMachine(state)
                .setGroup(RaftGroup.valueOf(group, settings.founders().stream().map(MasterMember::peer).toArray(RaftPeer[]::new)))
                .setProperties(RaftProperties.of(settings))
                .setParameters(GrpcRpcType.parameters(wiring))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        this.division = server.getDivision(group);
        FastElection election = new FastElection(server, division, settings.self().id());
        this.probe = new LeaderProbe(channels, wiring.callLimit(), gone -> {
            lost = new Lost(gone, ticker.nanos());
            tolerance.leaderIsGone();
            schedulePoll();
            election.electInTurn(gone);
        });
    }

    /**
     * Opens the log and joins the Raft group. Returns at once; the leader is found in the background.
     *
     * @param transportService receives the messages of the other masters
     * @throws IOException if the directory cannot be read or is in use
     */
    public static RaftLog open(
            RaftSettings settings, Disk disk, Ticker ticker, RandomGenerator random, RpcChannels channels,
            RaftTransportService transportService)
            throws IOException {
        disk.createPrivateDirectory(settings.directory());
        RaftLog log = new RaftLog(settings, disk, ticker, random, channels, transportService);
        try {
            JmxRegistrationBypass.runWithBypass(log.server::start);
        } catch (IOException | RuntimeException failed) {
            log.server.close();
            throw failed;
        }
        log.tolerance.start();
        log.watch.start();
        log.warmUp.start();
        return log;
    }

    /**
     * Prepares this master for writing. The library fills a buffer byte by byte when it starts its first log file, which takes
     * some 100 ms in a new process; on most masters this would happen at a change of the leader. Proposing a few commands
     * that are refused, once the start is over, also makes the first real one faster.
     */
    private void warmUp() {
        try {
            MethodHandles.lookup().ensureInitialized(SegmentedRaftLogOutputStream.class);
            StartupQuietPeriod.await(this, ticker);
            for (int i = 0; i < WARM_UP_COMMANDS && leadership instanceof Leadership.Following; i++) {
                propose(StateCommands.changeRegistry(ChangeRegistry.getDefaultInstance())).exceptionally(_ -> null).join();
            }
        } catch (IllegalAccessException | RuntimeException hiddenOrClosed) {
            LOG.debug("Raft log warm-up failed", hiddenOrClosed);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public CompletableFuture<ApplyResult> propose(MasterCommand command) {
        Optional<NotCommittedException> tooLarge = StateLog.tooLarge(command);
        if (tooLarge.isPresent()) return CompletableFuture.failedFuture(tooLarge.get());
        CompletableFuture<ApplyResult> result = new CompletableFuture<>();
        try {
            server.submitClientRequestAsync(request(command)).whenComplete((reply, failed) -> finish(result, reply, failed));
        } catch (IOException refused) {
            result.completeExceptionally(new NotCommittedException(String.valueOf(refused.getMessage()), refused));
        }
        return result;
    }

    private RaftClientRequest request(MasterCommand command) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(settings.self().id())
                .setGroupId(group)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(command.toByteArray())))
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    private static void finish(CompletableFuture<ApplyResult> result, RaftClientReply reply, Throwable failed) {
        if (failed != null) {
            result.completeExceptionally(new NotCommittedException(String.valueOf(failed.getMessage()), failed));
        } else if (!reply.isSuccess()) {
            String reason = reply.getException() == null ? "no reason given" : String.valueOf(reply.getException().getMessage());
            result.completeExceptionally(new NotCommittedException(reason, reply.getException()));
        } else {
            result.complete(MasterStateMachine.applied(reply.getMessage()));
        }
    }

    @Override
    public <T> T read(Function<MasterState, T> reader) {
        return state.read(reader);
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public boolean holdsLease() {
        return leadership instanceof Leadership.Leading(long term) && lease.isValid(settings.self().id(), voters(), term);
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        synchronized (listeners) {
            listeners.add(listener);
            listener.accept(leadership);
        }
    }

    @Override
    public List<MemberProgress> progress() {
        return ReplicationProgress.of(division, settings.self().id(), lease, settings.election().heartbeat());
    }

    /** The voting members, as far as this master knows. */
    public List<MasterMember> members() {
        return voters().stream().map(MasterMember::of).toList();
    }

    /**
     * The voting members, and during a change also the previous ones. A master that is missing here cannot become a member
     * again by itself.
     */
    public List<MasterMember> membersBeforeAndAfter() {
        RaftConfiguration now = division.getRaftConf();
        return Stream.concat(now.getCurrentPeers().stream(), now.getPreviousPeers().stream())
                .map(RaftPeer::getId).distinct().map(MasterMember::of).toList();
    }

    public MasterMember self() {
        return settings.self();
    }

    /** The other members that responded, the latest response first. */
    public List<MasterMember> others() {
        List<RaftPeerId> others = voters().stream().filter(id -> !id.equals(settings.self().id())).toList();
        return lease.latestFirst(others).stream().map(MasterMember::of).toList();
    }

    /** Changes of the members and the leader, which only the leader can make. */
    public Membership membership() {
        return new Membership(server, group, settings.self(), client, callIds,
                () -> propose(StateCommands.changeRegistry(ChangeRegistry.getDefaultInstance())));
    }

    private List<RaftPeerId> voters() {
        return division.getRaftConf().getCurrentPeers().stream().map(RaftPeer::getId).toList();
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
        LOG.error("This master has stopped participating in Raft: {}", reason);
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
                        mayHaveChanged.await((settled ? POLL_PAUSE : POLL_PAUSE_AFTER_CHANGE).toNanos(), TimeUnit.NANOSECONDS);
                    }
                    if (changed) lastChange = ticker.nanos();
                    changed = false;
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Publishes the leadership to the listeners.
     *
     * @return true if it changed
     */
    private boolean publish(Leadership now) {
        synchronized (listeners) {
            // A failure is final, so a later result that was read before it is ignored.
            if (now.equals(leadership) || leadership instanceof Leadership.Failed) return false;
            leadership = now;
            noteLeader(now);
            listeners.forEach(listener -> listener.accept(now));
            return true;
        }
    }

    /** A leader that was replaced although its process has not ended was slow, or its machine is lost. */
    @GuardedBy("listeners")
    private void noteLeader(Leadership now) {
        boolean isKnown = now instanceof Leadership.Leading || (now instanceof Leadership.Following(var _, var leader) && leader.isPresent());
        if (!isKnown || now.term() == leaderTerm) return;
        Lost last = lost;
        if (leaderTerm > 0 && (last == null || last.leader.term() != leaderTerm)) tolerance.leaderChanged();
        leaderTerm = now.term();
    }

    private Leadership current() {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        if (failure.isEmpty() && !info.isAlive()) failure = "its log was closed after a failure; see the preceding log lines for the cause";
        if (!failure.isEmpty()) return new Leadership.Failed(term, failure);
        if (info.isLeader()) {
            // A leader that has not applied all entries of earlier terms yet has an outdated state.
            return info.isLeaderReady() ? new Leadership.Leading(term) : new Leadership.Following(term, Optional.empty());
        }
        RaftPeerId leader = info.getLeaderId();
        if (leader != null && !leader.equals(settings.self().id())) {
            LeaderProbe.Followed followed = new LeaderProbe.Followed(leader, term);
            if (isLost(followed)) return new Leadership.Following(term, Optional.empty());
            probe.follow(followed);
        }
        return new Leadership.Following(term, leader == null ? Optional.<ServerAddress>empty()
                : Optional.of(MasterMember.of(leader).address()));
    }

    /** If no election came of it, the leader is probably there, and only refused a connection. */
    private boolean isLost(LeaderProbe.Followed leader) {
        Lost last = lost;
        return last != null && leader.equals(last.leader) && ticker.since(last.sinceNanos).compareTo(FAST_POLL_TIME) < 0;
    }

    /** Transfers leadership, so that no election is necessary, and leaves the Raft group. */
    @Override
    public void close() throws IOException {
        transferLeadership();
        probe.close();
        tolerance.close();
        watch.interrupt();
        warmUp.interrupt();
        publish(new Leadership.Failed(division.getInfo().getCurrentTerm(), "this master is shutting down"));
        server.close();
    }

    /** Stops without transferring leadership, as a killed process does. */
    void abandon() throws IOException {
        probe.close();
        tolerance.close();
        watch.interrupt();
        warmUp.interrupt();
        server.close();
    }

    /** Transfers leadership to another member that responds, if this master leads. This master continues as a follower. */
    public void transferLeadership() {
        if (!(leadership instanceof Leadership.Leading) || others().isEmpty()) return;
        long startNanos = ticker.nanos();
        String reason = "";
        long term;
        do {
            term = division.getInfo().getCurrentTerm();
            for (MasterMember other : others()) {
                try {
                    membership().transferTo(other, TRANSFER_LIMIT);
                    return;
                } catch (IOException notTaken) {
                    if (!division.getInfo().isLeader()) return;
                    reason = other.address() + ": " + notTaken.getMessage();
                }
            }
            // Tries again if the term has changed: the chosen master lost its election then, and this one was elected again.
        } while (division.getInfo().getCurrentTerm() != term && ticker.since(startNanos).compareTo(TRANSFER_LIMIT) < 0);
        LOG.info("Failed to transfer leadership before shutdown; {}", reason);
    }
}
