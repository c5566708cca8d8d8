package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.changelog.Quorum;
import dev.kelpfs.namespace.changelog.Replica;
import dev.kelpfs.namespace.lock.NamedLocks;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.wire.kelp.DirectoryMove;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A filer of a {@link SimulatedGroup}. It applies the log only when it must or when the simulation chooses to, which
 * can be between any two reads of a transaction. Not thread-safe.
 */
final class SimulatedMember implements Quorum {
    final String name;
    final SimulatedStore store;
    Namespace namespace;
    ChangeLog log;
    NamedLocks locks;
    /** Whether a call of this member is on the stack. */
    boolean isBusy;
    /** The paths that the running operation changes. */
    List<EntryPath> changing = List.of();
    /** Called when a proposal that the running operation gave up on is committed after all. */
    Runnable onLateCommit = () -> {};

    private final SimulatedGroup group;
    private Replica replica;
    private SteppedThreads threads;
    private MemoryStore checkpoint;
    private long generation;
    private boolean isApplying;
    private boolean isPublishing;

    SimulatedMember(SimulatedGroup group, String name, MemoryStore content) throws IOException {
        this.group = group;
        this.name = name;
        this.store = new SimulatedStore(content);
        start();
        checkpoint();
        store.beforeRead = this::beforeRead;
    }

    private void start() throws IOException {
        InstantSource clock = group.skewedClock();
        log = ChangeLog.open(store, clock, group.random);
        replica = log.replicate(new Replica.Identity(log.signature(), name, ++generation, !Replica.isReplica(store)));
        threads = new SteppedThreads(group.random);
        namespace = Namespace.open(
                store, log, clock, new BucketPaths(EntryPath.parse("/buckets")), () -> PathRules.NONE, threads);
        locks = new NamedLocks(log, clock, group.random);
        replica.connect(this);
    }

    void checkpoint() {
        checkpoint = store.content.copy();
    }

    /** Kills the filer and starts it again. After a power loss its store is back at the last checkpoint. */
    void restart(boolean isPowerLoss) throws IOException {
        namespace.close();
        if (isPowerLoss) store.content = checkpoint.copy();
        start();
    }

    /** Applies the log until it has applied the given number of commands. */
    void applyUpTo(int count) throws IOException {
        isApplying = true;
        for (int index = (int) replica.appliedIndex() + 1; index < count; index++) {
            SimulatedGroup.Command command = group.commands.get(index);
            replica.apply(index, command.leaderNanos(), command.bytes());
        }
        isApplying = false;
    }

    /** Obtains all committed commands, from the log or from a snapshot. */
    void catchUp() throws IOException {
        boolean isBehind = replica.appliedIndex() + 1 < group.commands.size();
        if (isBehind && !isPublishing && group.happens(8)) install(group.snapshot());
        else applyUpTo(group.commands.size());
    }

    private void install(MemoryStore snapshot) throws IOException {
        isApplying = true;
        store.content = snapshot;
        replica.reload();
        isApplying = false;
    }

    /** Publishes the events of this member's directory renames. */
    void publishRenames() {
        isPublishing = true;
        threads.runAll();
        group.requireNoViolation();
        isPublishing = false;
    }

    /** Takes over the pending renames of other members, which may still be working on them. */
    void takeOverRenames() throws IOException {
        isPublishing = true;
        namespace.resumeStalledRenames();
        namespace.resumeStalledRenames();
        publishRenames();
    }

    private void beforeRead() {
        if (!isBusy || isApplying) return;
        try {
            if (group.happens(6)) group.interleave();
            if (group.happens(15)) catchUp();
            else if (group.happens(15)) applyUpTo(group.random.nextInt(group.commands.size() + 1));
            // The commit would wait for the rename, and there is no other thread to finish it.
            while (!isPublishing && isBlockedByRename()) takeOverRenames();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isBlockedByRename() throws IOException {
        List<JournalRecord> pending = new ArrayList<>();
        store.content.read(Journal.MOVES, 0, pending::add);
        for (JournalRecord record : pending) {
            DirectoryMove move = DirectoryMove.parseFrom(record.bytes());
            for (String end : List.of(move.getFrom(), move.getTo())) {
                EntryPath moved = EntryPath.parse(end);
                if (changing.stream()
                        .anyMatch(path -> path.equals(moved) || path.isBelow(moved) || moved.isBelow(path)))
                    return true;
            }
        }
        return false;
    }

    @Override
    public void propose(ByteString command, BooleanSupplier isApplied) throws IOException {
        group.beforeProposal(this);
        if (group.defect == SimulatedGroup.Defect.EARLY_ACKNOWLEDGEMENT && !isPublishing && group.happens(20)) {
            applyAndLose(command);
            return;
        }
        // The publisher of rename events sleeps for seconds after a failure.
        if (!isPublishing && group.happens(8)) {
            if (group.happens(70)) group.commitLater(command, onLateCommit);
            throw new MetadataUnavailableException("the proposal was not confirmed");
        }
        group.commit(command);
        if (group.happens(10)) group.commit(command);
        if (group.happens(10)) group.commitLater(command, () -> {});
        if (group.happens(20)) group.interleave();
        if (group.losesConfirmations || (!isPublishing && group.happens(3)))
            throw new MetadataUnavailableException("the confirmation was lost");
        catchUp();
    }

    /** Acts like a leader that applies a command before a majority has it, and is then deposed. */
    private void applyAndLose(ByteString command) throws IOException {
        applyUpTo(group.commands.size());
        isApplying = true;
        replica.apply(group.commands.size(), 0, command);
        install(group.snapshot());
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        try {
            if (group.happens(2)) throw new MetadataUnavailableException("no leader");
            if (group.defect != SimulatedGroup.Defect.STALE_READ) catchUp();
            if (group.happens(20)) group.interleave();
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public boolean isLeader() {
        return true;
    }

    @Override
    public Set<String> members() {
        // The others may have been removed from the group while they are still running.
        return group.happens(30) ? Set.of(name) : Set.copyOf(SimulatedGroup.NAMES);
    }

    @Override
    public int maxCommandBytes() {
        return Integer.MAX_VALUE;
    }
}
