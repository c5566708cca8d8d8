package dev.kelpfs.consensus.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.SnapshotFile;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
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
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the masters' state to the Raft library's state machine. A single library thread applies entries and writes and
 * installs snapshots; any thread may read.
 */
final class MasterStateMachine extends BaseStateMachine {
    /**
     * Snapshot bytes that are worth writing to avoid replaying one log entry at startup. Determines when a snapshot is
     * due. With a million volumes, a snapshot is about 20 MB.
     */
    private static final long SNAPSHOT_BYTES_PER_ENTRY = 16 << 10;
    /** Signals to the library that no snapshot was taken. */
    private static final long NO_SNAPSHOT = -1;

    private final Disk disk;
    private final Runnable onLeaderChange;
    private final Consumer<String> onFailure;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private MasterState state = new MasterState();
    /**
     * The latest snapshot. Cached because the Raft library queries it for every message, and the library's storage
     * lists the directory on each query until a snapshot exists.
     */
    private volatile int volumeServers;

    private volatile @Nullable SingleFileSnapshotInfo latestSnapshot;
    /**
     * Set when an entry cannot be applied, such as a command from a newer release. No later entry is applied, because
     * the state would diverge from that of other masters. Confined to the Raft library's apply thread.
     */
    private boolean applyFailed;

    /** A command's result, passed by reference to the proposer in the same process. */
    private record AppliedMessage(ApplyResult applied) implements Message {
        @Override
        public ByteString getContent() {
            return ByteString.EMPTY;
        }
    }

    /**
     * Creates the state machine.
     *
     * @param onLeaderChange called when the leader may have changed; must be fast
     * @param onFailure called with the reason when no further entries can be applied
     */
    MasterStateMachine(Disk disk, Runnable onLeaderChange, Consumer<String> onFailure) {
        this.disk = disk;
        this.onLeaderChange = onLeaderChange;
        this.onFailure = onFailure;
    }

    <T> T read(Function<MasterState, T> reader) {
        lock.lock();
        try {
            return reader.apply(state);
        } finally {
            lock.unlock();
        }
    }

    /** Extracts the command result from a reply. */
    static ApplyResult applied(Message reply) {
        if (reply instanceof AppliedMessage(var applied)) return applied;
        throw new IllegalStateException("the log returned a reply that did not come from the state machine: " + reply);
    }

    /** Returns the number of registered volume servers. Never blocks. */
    int volumeServers() {
        return volumeServers;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        getLifeCycle().transition(LifeCycle.State.STARTING);
        super.initialize(server, groupId, raftStorage);
        storage.init(raftStorage);
        load();
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /** Replaces the current state with a snapshot sent by the leader. */
    @Override
    public void reinitialize() throws IOException {
        getLifeCycle().transition(LifeCycle.State.STARTING);
        load();
        getLifeCycle().transition(LifeCycle.State.RUNNING);
        onLeaderChange.run();
    }

    private void load() throws IOException {
        SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
        latestSnapshot = snapshot;
        if (snapshot == null) return;
        MasterState loaded =
                MasterState.restore(SnapshotFile.read(disk, snapshot.getFile().getPath()));
        lock.lock();
        try {
            state = loaded;
            volumeServers = state.registry().nodes().size();
        } finally {
            lock.unlock();
        }
        setLastAppliedTermIndex(snapshot.getTermIndex());
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        ApplyResult applied;
        try {
            if (applyFailed) throw new IOException("an earlier command could not be applied");
            MasterCommand command = MasterCommand.parseFrom(
                    entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            lock.lock();
            try {
                applied = state.apply(state.appliedIndex() + 1, command);
                volumeServers = state.registry().nodes().size();
            } finally {
                lock.unlock();
            }
        } catch (InvalidProtocolBufferException e) {
            return fail("log entry " + entry.getIndex() + " is not a valid command: " + e.getMessage(), e);
        } catch (IOException e) {
            return fail(String.valueOf(e.getMessage()), e);
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(new AppliedMessage(applied));
    }

    private CompletableFuture<Message> fail(String reason, Exception cause) {
        applyFailed = true;
        onFailure.accept(reason);
        return CompletableFuture.failedFuture(cause);
    }

    /** Returns whether the number of entries since the last snapshot justifies writing a new one of this size. */
    static boolean isDue(long entries, long snapshotBytes) {
        return entries >= snapshotBytes / SNAPSHOT_BYTES_PER_ENTRY;
    }

    /**
     * Takes a snapshot if one is due. Once the entry threshold in {@link RaftProperties} is reached, the Raft library
     * calls this after every entry.
     */
    @Override
    public long takeSnapshot() throws IOException {
        if (applyFailed) throw new IOException("a log entry could not be applied");
        TermIndex last = getLastAppliedTermIndex();
        SingleFileSnapshotInfo before = latestSnapshot;
        if (before != null
                && !isDue(last.getIndex() - before.getIndex(), before.getFile().getFileSize())) return NO_SNAPSHOT;
        MasterSnapshot snapshot = read(MasterState::snapshot);
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        SnapshotFile.write(disk, file.toPath(), snapshot);
        latestSnapshot = storage.updateLatestSnapshot(new SingleFileSnapshotInfo(
                new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file)), last));
        return last.getIndex();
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
