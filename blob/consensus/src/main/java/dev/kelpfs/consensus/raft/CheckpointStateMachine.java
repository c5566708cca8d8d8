package dev.kelpfs.consensus.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a {@link DurableState} to the Raft library. A snapshot is a directory {@code snapshot.<term>_<index>} with a
 * checkpoint of the state, which the library sends to members that are new or far behind. A log entry is the leader's
 * time as a big-endian 64-bit number, followed by the command; an empty entry does nothing. Thread-safe.
 */
final class CheckpointStateMachine extends BaseStateMachine {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
    /** The suffix of the checksum files that the library adds to a received snapshot. */
    private static final String CHECKSUM_SUFFIX = ".md5";
    /** The previous snapshot is kept because it may still be in transfer. */
    private static final int RETAINED_SNAPSHOTS = 2;

    private static final long NO_SNAPSHOT = -1;

    private final DurableState state;
    private final Disk disk;
    private final Runnable onLeaderChange;
    private final Consumer<String> onFailure;
    /** Serializes the calls to {@link #state}. */
    private final ReentrantLock lock = new ReentrantLock();
    /** Futures that complete once the entry at their index is applied. */
    private final ConcurrentNavigableMap<Long, CompletableFuture<Void>> waiting = new ConcurrentSkipListMap<>();

    private volatile BooleanSupplier isSendingSnapshot = () -> false;
    private volatile Path directory = Path.of("");
    private volatile @Nullable SnapshotInfo latestSnapshot;

    @GuardedBy("lock")
    private boolean hasFailed;

    CheckpointStateMachine(DurableState state, Disk disk, Runnable onLeaderChange, Consumer<String> onFailure) {
        this.state = state;
        this.disk = disk;
        this.onLeaderChange = onLeaderChange;
        this.onFailure = onFailure;
    }

    /** Postpones new snapshots while the condition holds. */
    void keepSnapshotWhile(BooleanSupplier condition) {
        isSendingSnapshot = condition;
    }

    /** Applies a log entry unless the state already has it. */
    static void apply(LogEntryProto entry, DurableState state) throws IOException {
        ByteBuffer data = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        if (data.hasRemaining() && entry.getIndex() > state.appliedIndex())
            state.apply(entry.getIndex(), data.getLong(), UnsafeByteOperations.unsafeWrap(data.slice()));
    }

    /** Returns the log entry for a command. */
    static org.apache.ratis.thirdparty.com.google.protobuf.ByteString entry(long leaderNanos, ByteString command) {
        ByteBuffer entry = ByteBuffer.allocate(Long.BYTES + command.size()).putLong(leaderNanos);
        command.copyTo(entry);
        return org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations.unsafeWrap(entry.array());
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        getLifeCycle().transition(LifeCycle.State.STARTING);
        super.initialize(server, groupId, raftStorage);
        directory = raftStorage.getStorageDir().getStateMachineDir().toPath().toAbsolutePath();
        load();
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    @Override
    public void pause() {
        // Wait for a running checkpoint, because the library is about to replace the directory.
        lock.lock();
        try {
            if (getLifeCycleState() != LifeCycle.State.RUNNING) return;
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        } finally {
            lock.unlock();
        }
    }

    /** Replaces the state with a snapshot sent by the leader. */
    @Override
    public void reinitialize() throws IOException {
        getLifeCycle().transition(LifeCycle.State.STARTING);
        try {
            load();
        } catch (IOException e) {
            onFailure.accept("failed to install the leader's snapshot: " + e.getMessage());
            throw e;
        }
        getLifeCycle().transition(LifeCycle.State.RUNNING);
        onLeaderChange.run();
    }

    private void load() throws IOException {
        lock.lock();
        try {
            List<TermIndex> snapshots = snapshots();
            if (snapshots.isEmpty()) return;
            TermIndex last = snapshots.getLast();
            SnapshotInfo snapshot = describe(last);
            if (state.appliedIndex() < last.getIndex()) {
                sync(last, snapshot);
                state.restore(path(last));
            }
            latestSnapshot = snapshot;
            setLastAppliedTermIndex(last);
        } finally {
            lock.unlock();
        }
        wakeWaiters();
    }

    /** Makes a received snapshot durable, which the library does not. */
    private void sync(TermIndex last, SnapshotInfo snapshot) throws IOException {
        for (FileInfo each : snapshot.getFiles()) {
            try (DiskFile file = disk.open(each.getPath(), Disk.Open.READ_WRITE)) {
                file.sync();
            }
            disk.delete(each.getPath().resolveSibling(each.getPath().getFileName() + CHECKSUM_SUFFIX));
        }
        disk.syncDirectory(path(last));
        disk.syncDirectory(directory);
    }

    /** Returns the stored snapshots, oldest first. */
    private List<TermIndex> snapshots() throws IOException {
        if (!disk.isDirectory(directory)) return List.of();
        return disk.list(directory).stream()
                .map(SNAPSHOT::matcher)
                .filter(Matcher::matches)
                .map(name -> TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
                .sorted()
                .toList();
    }

    private Path path(TermIndex snapshot) {
        return directory.resolve("snapshot." + snapshot.getTerm() + "_" + snapshot.getIndex());
    }

    private SnapshotInfo describe(TermIndex snapshot) throws IOException {
        List<FileInfo> files = new ArrayList<>();
        for (String name : disk.list(path(snapshot))) {
            if (!name.endsWith(CHECKSUM_SUFFIX))
                files.add(new FileInfo(path(snapshot).resolve(name), null));
        }
        return new FileListSnapshotInfo(files, snapshot.getTerm(), snapshot.getIndex());
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        lock.lock();
        try {
            if (hasFailed) throw new IOException("an earlier entry could not be applied");
            // After a restart the library replays from the last snapshot, but the state has usually advanced since.
            apply(entry, state);
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        } catch (IOException | RuntimeException e) {
            if (!hasFailed) onFailure.accept("failed to apply log entry " + entry.getIndex() + ": " + e);
            hasFailed = true;
            return CompletableFuture.failedFuture(e);
        } finally {
            lock.unlock();
        }
        wakeWaiters();
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        lock.lock();
        try {
            if (!hasFailed) super.notifyTermIndexUpdated(term, index);
        } finally {
            lock.unlock();
        }
        wakeWaiters();
    }

    /** Returns a future that completes once the entry at an index has been applied. Callers must not complete it. */
    CompletableFuture<Void> applied(long index) {
        if (index <= lastAppliedIndex()) return CompletableFuture.completedFuture(null);
        CompletableFuture<Void> applied = waiting.computeIfAbsent(index, _ -> new CompletableFuture<>());
        wakeWaiters();
        return applied;
    }

    private long lastAppliedIndex() {
        TermIndex last = getLastAppliedTermIndex();
        return last == null ? -1 : last.getIndex();
    }

    private void wakeWaiters() {
        if (waiting.isEmpty()) return;
        var due = waiting.headMap(lastAppliedIndex(), true);
        for (var next = due.pollFirstEntry(); next != null; next = due.pollFirstEntry())
            next.getValue().complete(null);
    }

    /** Writes a snapshot. Called by the library every few thousand entries, and before a member is added. */
    @Override
    public long takeSnapshot() throws IOException {
        lock.lock();
        try {
            TermIndex last = getLastAppliedTermIndex();
            if (hasFailed || last == null || last.getIndex() < 0 || getLifeCycleState() != LifeCycle.State.RUNNING)
                return NO_SNAPSHOT;
            SnapshotInfo before = latestSnapshot;
            // A transfer that outlasted its snapshot, or the log entries after it, would have to start over.
            if (before != null && (before.getIndex() == last.getIndex() || isSendingSnapshot.getAsBoolean()))
                return before.getIndex();
            // The last entries may not be commands. Record their index, or a restart would restore this snapshot.
            if (state.appliedIndex() < last.getIndex()) state.apply(last.getIndex(), 0, ByteString.EMPTY);
            Path unfinished = directory.resolve("unfinished");
            disk.deleteTree(unfinished);
            state.checkpoint(unfinished);
            disk.rename(unfinished, path(last));
            disk.syncDirectory(directory);
            latestSnapshot = describe(last);
            List<TermIndex> all = snapshots();
            for (TermIndex old : all.subList(0, Math.max(0, all.size() - RETAINED_SNAPSHOTS)))
                disk.deleteTree(path(old));
            return last.getIndex();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latestSnapshot;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId group, RaftPeerId leader) {
        onLeaderChange.run();
    }

    @Override
    public void notifyLeaderReady() {
        onLeaderChange.run();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        onFailure.accept("failed to write the log: " + cause);
    }
}
