package dev.kelpfs.master.simulation;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.MasterState.UnknownVersionException;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.simulation.ConsensusDisk.Entry;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A master's state log, backed by simulated Raft. Like the real log, it learns of leadership changes with a delay,
 * starts a term only after applying all earlier entries, and does not know the outcome of proposals that were pending
 * when it lost leadership.
 */
final class SimulatedLog implements StateLog {
    private static final int MAX_NOTIFY_DELAY_NANOS = 20_000_000;
    private static final int SNAPSHOT_INTERVAL_ENTRIES = 15;
    /**
     * Out of this many proposals, one is rejected even though this master is the leader, and one fails even though it
     * may be committed.
     */
    private static final int FAILURE_ODDS = 80;

    private record Proposal(long term, CompletableFuture<ApplyResult> result) {}

    private final SimulatedProcess process;
    private final ConsensusDisk disk;
    private final InvariantChecker history;
    private final SplittableRandom random;
    private final Function<String, ServerAddress> addresses;
    private final MasterState state;
    private int appliedIndex;
    private final NavigableMap<Integer, Proposal> open = new TreeMap<>();
    private final List<Consumer<Leadership>> listeners = new ArrayList<>();
    private Leadership leadership = new Leadership.Following(0, Optional.empty());
    private boolean notificationPending;
    private boolean busy;
    private @Nullable ConsensusNode node;

    SimulatedLog(
            SimulatedProcess process,
            ConsensusDisk disk,
            InvariantChecker history,
            SplittableRandom random,
            Function<String, ServerAddress> addresses) {
        this.process = process;
        this.disk = disk;
        this.history = history;
        this.random = random;
        this.addresses = addresses;
        this.state = restored(disk);
        this.appliedIndex = disk.snapshotIndex;
    }

    private static MasterState restored(ConsensusDisk disk) {
        try {
            return disk.snapshot == null ? new MasterState() : MasterState.restore(disk.snapshot);
        } catch (UnknownVersionException e) {
            throw new IllegalStateException(e);
        }
    }

    void attach(ConsensusNode raft) {
        node = raft;
    }

    private ConsensusNode node() {
        ConsensusNode known = node;
        if (known == null) throw new IllegalStateException("no consensus node attached yet");
        return known;
    }

    @Override
    public CompletableFuture<ApplyResult> propose(MasterCommand command) {
        CompletableFuture<ApplyResult> result = new CompletableFuture<>();
        int roll = random.nextInt(FAILURE_ODDS);
        if (!node().isLeader() || roll == 0 || busy) {
            fail(result);
            return result;
        }
        int index = node().append(command);
        if (roll == 1) fail(result);
        else open.put(index, new Proposal(node().term(), result));
        return result;
    }

    /** Rejects proposals for the given time. */
    void rejectProposalsFor(Duration time) {
        busy = true;
        process.after(time, () -> busy = false);
    }

    private void fail(CompletableFuture<ApplyResult> result) {
        process.start(() -> result.completeExceptionally(
                new NotCommittedException("leadership of " + process.machine.name + " is uncertain")));
    }

    @Override
    public <T> T read(Function<MasterState, T> reader) {
        return reader.apply(state);
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public boolean holdsLease() {
        return leadership instanceof Leadership.Leading(long term)
                && node().lease.isValid(process.machine.name, node().members(), term);
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        listeners.add(listener);
        listener.accept(leadership);
    }

    @Override
    public void close() {}

    /** Called after winning an election; the term starts once all earlier entries are applied. */
    void elected(long term) {
        history.elected(process.machine, term);
        checkLeadership();
    }

    /** Called after losing leadership; pending proposals may or may not be committed. */
    void deposed() {
        List<Proposal> lost = List.copyOf(open.values());
        open.clear();
        lost.forEach(proposal -> fail(proposal.result));
        checkLeadership();
    }

    /** Applies all entries up to {@code index}, which are now committed. */
    void committed(int index) {
        while (appliedIndex < index) {
            appliedIndex++;
            Entry entry = disk.at(appliedIndex);
            ApplyResult applied = entry.command() == null ? new ApplyResult.RegistryChanged() : apply(entry.command());
            history.applied(appliedIndex, entry, applied);
            Proposal proposal = open.remove(appliedIndex);
            if (proposal == null) continue;
            if (proposal.term == entry.term()) proposal.result.complete(applied);
            else fail(proposal.result);
        }
        if (appliedIndex - disk.snapshotIndex >= SNAPSHOT_INTERVAL_ENTRIES) {
            disk.snapshot = state.snapshot();
            disk.snapshotIndex = appliedIndex;
        }
        checkLeadership();
    }

    private ApplyResult apply(MasterCommand command) {
        try {
            return state.apply(state.appliedIndex() + 1, command);
        } catch (UnknownVersionException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reports any leadership change after a delay. */
    void checkLeadership() {
        if (notificationPending || current().equals(leadership)) return;
        notificationPending = true;
        process.after(Duration.ofNanos(random.nextInt(MAX_NOTIFY_DELAY_NANOS)), () -> {
            notificationPending = false;
            Leadership now = current();
            if (now.equals(leadership)) return;
            leadership = now;
            history.leadershipChanged(process.machine, now);
            List.copyOf(listeners).forEach(listener -> listener.accept(now));
        });
    }

    private Leadership current() {
        long term = node().term();
        if (node().isLeader()) {
            return node().isReady() ? new Leadership.Leading(term) : new Leadership.Following(term, Optional.empty());
        }
        return new Leadership.Following(
                term, Optional.ofNullable(node().leader()).map(addresses));
    }
}
