package dev.kelpfs.consensus.raft;

import com.google.protobuf.ByteString;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.core.BatchWindow;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.CommitPoint;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Raft log whose members all serve reads and writes. A member sends its commands to the leader and learns their
 * results by applying them to its own {@link DurableState}. Calls continue across leader changes. Thread-safe.
 */
public final class ReplicatedLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedLog.class);

    /** The maximum size of a command. */
    public static final int MAX_COMMAND_BYTES = 8 << 20;

    /** How long a call keeps trying to reach a leader. Longer than an election, even on a busy machine. */
    public static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** The timeout after a call has failed and until one succeeds, so that a member without a quorum responds quickly. */
    private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(1);

    /** A read index costs more CPU time than the small read that needs it, so it pays to wait for more readers. */
    private static final double READ_DELAY_RATIO = 3;

    private static final Duration MAX_READ_DELAY = Duration.ofMillis(2);
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(10);
    private static final RaftProperties.Tuning TUNING =
            new RaftProperties.Tuning(20_000, 20_000, MAX_COMMAND_BYTES, "4MB", true, true);

    /**
     * The dependencies of a log.
     *
     * @param transport receives the Raft library's messages
     * @param leaderCalls receives proposals and read index requests
     */
    public record Environment(
            Disk disk,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random,
            RpcChannels channels,
            RaftTransportService transport,
            RaftLeaderService leaderCalls) {}

    private final RaftReplica<CheckpointStateMachine> replica;
    private final MemberRoutes routes;
    private final ReplicaCalls calls;
    private final BatchWindow readers;
    private final Environment environment;
    /** Calls to the leader that are in flight. They are abandoned when the leader changes, since it may be frozen. */
    private final Map<Thread, CompletableFuture<CommitPoint>> inFlight = new ConcurrentHashMap<>();

    /** A platform thread, because waking a virtual thread twice per read index takes a tenth of a small read's CPU time. */
    private final Thread reader =
            Thread.ofPlatform().daemon().name("kelp-raft-read").unstarted(this::serveReads);
    /** The read barrier that has not been requested from the leader yet, which new readers may therefore share. */
    private final AtomicReference<@Nullable CompletableFuture<Void>> nextBarrier = new AtomicReference<>();

    private volatile boolean isClosed;
    private volatile boolean isInOutage;

    private ReplicatedLog(RaftReplica<CheckpointStateMachine> replica, MemberRoutes routes, Environment environment) {
        this.routes = routes;
        this.readers = new BatchWindow(environment.ticker, READ_DELAY_RATIO, MAX_READ_DELAY);
        this.replica = replica;
        this.environment = environment;
        replica.state().keepSnapshotWhile(replica::isSendingSnapshot);
        this.calls = new ReplicaCalls(replica, environment.channels, routes, environment.clock);
    }

    /**
     * Opens the log. Returns without waiting for a leader.
     *
     * @param settings without founders for a member that joins an existing group
     * @throws IOException if the directory cannot be read or is in use
     */
    public static ReplicatedLog open(RaftSettings settings, DurableState state, Environment environment)
            throws IOException {
        RaftReplica.Kind<CheckpointStateMachine> kind = new RaftReplica.Kind<>(
                TUNING,
                (onLeaderChange, onFailure) ->
                        new CheckpointStateMachine(state, environment.disk, onLeaderChange, onFailure),
                org.apache.ratis.thirdparty.com.google.protobuf.ByteString.EMPTY,
                _ -> 0);
        ReplicatedLog log = new ReplicatedLog(
                RaftReplica.open(
                        settings,
                        kind,
                        environment.disk,
                        environment.ticker,
                        environment.random,
                        environment.channels,
                        environment.transport),
                settings.routes(),
                environment);
        environment.leaderCalls.open(log.calls);
        log.onLeadership(_ -> log.inFlight.values().forEach(call -> call.cancel(false)));
        log.reader.start();
        return log;
    }

    /**
     * Proposes a command until it is committed. After a leader change it may be committed more than once, so the state
     * machine must recognize duplicates. The local state may not have applied it yet when this returns.
     *
     * @param isApplied reports whether the local state has already applied the command
     * @throws NotCommittedException if no leader confirmed it within {@link #TIMEOUT}; it may still be committed
     */
    public void propose(ByteString command, BooleanSupplier isApplied)
            throws NotCommittedException, InterruptedException {
        if (command.size() > MAX_COMMAND_BYTES) {
            throw new NotCommittedException(
                    "command exceeds the limit of " + MAX_COMMAND_BYTES + " bytes, got " + command.size());
        }
        callLeader(leader -> calls.propose(leader, command), isApplied);
    }

    /**
     * Returns a future that completes once the local state includes every command that was committed before this call.
     * Concurrent callers share one request to the leader. The future fails within seconds if there
     * is no quorum or this member is far behind. Callers must not complete it.
     */
    public CompletableFuture<Void> readBarrier() {
        CompletableFuture<Void> created = new CompletableFuture<>();
        CompletableFuture<Void> shared = nextBarrier.compareAndExchange(null, created);
        CompletableFuture<Void> barrier = shared == null ? created : shared;
        readers.join();
        if (shared == null) LockSupport.unpark(reader);
        if (isClosed) barrier.completeExceptionally(new NotCommittedException("this server is shutting down"));
        return barrier;
    }

    private void serveReads() {
        while (!isClosed) {
            if (nextBarrier.get() == null) {
                LockSupport.park(this);
                continue;
            }
            readers.beginBatch();
            CompletableFuture<Void> barrier = nextBarrier.getAndSet(null);
            if (barrier == null) return; // closed in the meantime
            try {
                long index = callLeader(calls::readIndex, () -> false);
                readers.endBatch();
                replica.state().applied(index).thenRun(() -> barrier.complete(null));
                if (!barrier.isDone()) barrier.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } catch (NotCommittedException | InterruptedException | RuntimeException e) {
                barrier.completeExceptionally(e);
            }
        }
    }

    /** Calls the current leader until one responds, and returns its commit index, or -1 if the call became obsolete. */
    private long callLeader(Function<RaftPeerId, CompletableFuture<CommitPoint>> call, BooleanSupplier isObsolete)
            throws NotCommittedException, InterruptedException {
        Ticker ticker = environment.ticker;
        long startNanos = ticker.nanos();
        String problem = "no leader is elected";
        while (!isObsolete.getAsBoolean()) {
            if (isClosed) throw new NotCommittedException("this server is shutting down");
            if (leadership() instanceof Leadership.Failed(var _, var reason)) throw new NotCommittedException(reason);
            RaftPeerId leader = replica.division().getInfo().getLeaderId();
            Duration timeout = isInOutage && leader == null ? OUTAGE_TIMEOUT : TIMEOUT;
            long remaining = timeout.minus(ticker.since(startNanos)).toNanos();
            if (remaining <= 0) {
                isInOutage = true;
                throw new NotCommittedException(problem);
            }
            if (leader != null) {
                CompletableFuture<CommitPoint> response = call.apply(leader);
                inFlight.put(Thread.currentThread(), response);
                try {
                    if (!leader.equals(replica.division().getInfo().getLeaderId())) continue;
                    return learn(leader, response.get(remaining, TimeUnit.NANOSECONDS));
                } catch (ExecutionException | TimeoutException | CancellationException e) {
                    LOG.debug("a call to the leader failed", e);
                    problem = "leader " + routes.address(leader).http() + " did not confirm the request";
                } finally {
                    inFlight.remove(Thread.currentThread());
                }
            }
            ticker.sleep(RETRY_BACKOFF);
        }
        return -1;
    }

    private long learn(RaftPeerId leader, CommitPoint point) {
        isInOutage = false;
        if (!leader.equals(replica.division().getId())) {
            replica.hints()
                    .committed(
                            replica.division().getMemberId(),
                            leader,
                            point.getLeaderTerm(),
                            TermIndex.valueOf(point.getLeaderTerm(), point.getIndex()));
        }
        return point.getIndex();
    }

    /** Returns this member's role, which may be a few milliseconds old. */
    public Leadership leadership() {
        return replica.leadership();
    }

    /** Returns the leader that this member currently follows or is, or empty during an election. */
    public Optional<ServerAddress> leader() {
        return Optional.ofNullable(replica.division().getInfo().getLeaderId()).map(routes::address);
    }

    /** Returns this member's current term. */
    public long term() {
        return replica.division().getInfo().getCurrentTerm();
    }

    /** Calls {@code listener} with the current leadership and after every change. It must not block. */
    public void onLeadership(Consumer<Leadership> listener) {
        replica.onLeadership(listener);
    }

    /** Returns the members as known to this one, with the addresses that they joined with. */
    public GroupMembers members() {
        return new GroupMembers(replica.members(), replica.learners());
    }

    /** Returns the replication progress of all members. Only the leader knows that of the others. */
    public List<MemberProgress> progress() {
        return replica.progress();
    }

    /**
     * Changes the members. Only the leader can do that. New members first receive a fresh snapshot, because the state
     * may be older than the log.
     *
     * @throws IOException as {@link Membership#change(List, List)}
     */
    public void changeMembers(GroupMembers before, GroupMembers after) throws IOException {
        if (!before.all().containsAll(after.all()) && replica.state().takeSnapshot() < 0)
            throw new IOException("the leader has no snapshot to send yet");
        replica.membership().change(before, after);
    }

    /** Transfers leadership to another responsive voter if this member is the leader. */
    public void transferLeadership() {
        replica.transferLeadership();
    }

    /** Transfers leadership to avoid an election timeout, then stops. Waiting calls fail. */
    @Override
    public void close() throws IOException {
        isClosed = true;
        reader.interrupt();
        CompletableFuture<Void> barrier = nextBarrier.getAndSet(null);
        if (barrier != null) barrier.completeExceptionally(new NotCommittedException("this server is shutting down"));
        environment.leaderCalls.close();
        replica.close();
    }
}
