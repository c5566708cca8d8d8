package dev.kelpfs.consensus.raft;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.consensus.state.StartupQuietPeriod;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log replicated across masters: a command is committed once a majority has it on disk. */
public final class RaftLog implements StateLog {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLog.class);
    private static final int WARM_UP_COMMANDS = 20;

    private final RaftReplica<MasterStateMachine> replica;
    private final MemberRoutes routes;
    private final Ticker ticker;
    private final Thread warmUp =
            Thread.ofPlatform().daemon().name("kelp-raft-warm-up").unstarted(this::warmUp);

    private RaftLog(RaftReplica<MasterStateMachine> replica, MemberRoutes routes, Ticker ticker) {
        this.routes = routes;
        this.replica = replica;
        this.ticker = ticker;
    }

    /**
     * Opens the log and joins the Raft group. Returns immediately; the leader is discovered in the background.
     *
     * @param transportService receives messages from other masters
     * @throws IOException if the directory cannot be read or is in use
     */
    public static RaftLog open(
            RaftSettings settings,
            Disk disk,
            Ticker ticker,
            RandomGenerator random,
            RpcChannels channels,
            RaftTransportService transportService)
            throws IOException {
        RaftReplica.Kind<MasterStateMachine> kind = new RaftReplica.Kind<>(
                RaftProperties.MASTERS,
                (onLeaderChange, onFailure) -> new MasterStateMachine(disk, onLeaderChange, onFailure),
                bytes(noOp()),
                MasterStateMachine::volumeServers);
        RaftLog log = new RaftLog(
                RaftReplica.open(settings, kind, disk, ticker, random, channels, transportService),
                settings.routes(),
                ticker);
        log.warmUp.start();
        return log;
    }

    private static MasterCommand noOp() {
        return StateCommands.changeRegistry(ChangeRegistry.getDefaultInstance());
    }

    private static ByteString bytes(MasterCommand command) {
        return UnsafeByteOperations.unsafeWrap(command.toByteArray());
    }

    /**
     * Warms up the write path. The Raft library fills a buffer byte by byte when it opens its first log segment, which
     * takes about 100 ms in a cold JVM and would otherwise happen during a leader change. After startup, a follower
     * also proposes a few no-op commands; they are rejected, but make the first real proposal faster.
     */
    private void warmUp() {
        try {
            MethodHandles.lookup().ensureInitialized(SegmentedRaftLogOutputStream.class);
            StartupQuietPeriod.await(this, ticker);
            for (int i = 0; i < WARM_UP_COMMANDS && leadership() instanceof Leadership.Following; i++) {
                propose(noOp()).exceptionally(_ -> null).join();
            }
        } catch (IllegalAccessException | RuntimeException failure) {
            LOG.debug("Raft log warm-up failed", failure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public CompletableFuture<ApplyResult> propose(MasterCommand command) {
        Optional<NotCommittedException> tooLarge = StateLog.tooLarge(command);
        if (tooLarge.isPresent()) return CompletableFuture.failedFuture(tooLarge.get());
        CompletableFuture<ApplyResult> result = new CompletableFuture<>();
        replica.submit(bytes(command)).whenComplete((reply, failed) -> {
            if (failed != null) result.completeExceptionally(failed);
            else result.complete(MasterStateMachine.applied(reply));
        });
        return result;
    }

    @Override
    public <T> T read(Function<MasterState, T> reader) {
        return replica.state().read(reader);
    }

    @Override
    public Leadership leadership() {
        return replica.leadership();
    }

    @Override
    public boolean holdsLease() {
        return replica.holdsLease();
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        replica.onLeadership(listener);
    }

    @Override
    public List<MemberProgress> progress() {
        return replica.progress();
    }

    /** Returns the voting members, as known to this master. All methods return members with their current addresses. */
    public List<MemberId> members() {
        return withCurrentAddresses(replica.members());
    }

    /**
     * Returns the voting members, including those of the old configuration during a membership change. A master that is
     * not in this list cannot rejoin automatically.
     */
    public List<MemberId> membersBeforeAndAfter() {
        return withCurrentAddresses(replica.membersBeforeAndAfter());
    }

    public MemberId self() {
        return routes.current(replica.self());
    }

    /** Returns the other members that have responded, ordered by their latest response, most recent first. */
    public List<MemberId> others() {
        return withCurrentAddresses(replica.others());
    }

    private List<MemberId> withCurrentAddresses(List<MemberId> members) {
        return members.stream().map(routes::current).toList();
    }

    /** Returns a member's id in the log, which {@link #membership} requires. It differs if the member has moved. */
    public MemberId idInLog(MemberId member) {
        return replica.membersBeforeAndAfter().stream()
                .filter(known -> known.incarnation().equals(member.incarnation()))
                .findFirst()
                .orElse(member);
    }

    /**
     * Replaces the members; see {@link Membership#change(List, List)}.
     *
     * @throws IOException if the change was not committed
     */
    public void changeMembers(List<MemberId> before, List<MemberId> after) throws IOException {
        membership()
                .change(
                        before.stream().map(this::idInLog).toList(),
                        after.stream().map(this::idInLog).toList());
    }

    /** Returns the handler for membership and leadership changes, which only the leader can perform. */
    public Membership membership() {
        return replica.membership();
    }

    /**
     * Transfers leadership to another responsive member if this master is the leader. This master continues as a
     * follower.
     */
    public void transferLeadership() {
        replica.transferLeadership();
    }

    /** Transfers leadership to avoid an election timeout, then leaves the Raft group. */
    @Override
    public void close() throws IOException {
        warmUp.interrupt();
        replica.close();
    }

    /** Stops without transferring leadership, like a killed process. */
    void abandon() throws IOException {
        warmUp.interrupt();
        replica.abandon();
    }
}
