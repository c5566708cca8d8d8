package dev.kelpfs.filer.replication;

import com.google.protobuf.ByteString;
import dev.kelpfs.consensus.raft.DurableState;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.RaftSettings;
import dev.kelpfs.consensus.raft.ReplicatedLog;
import dev.kelpfs.consensus.raft.StoredRaftLog;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.changelog.Quorum;
import dev.kelpfs.namespace.changelog.Replica;
import dev.kelpfs.namespace.store.RocksDbStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Connects a filer's replica to its Raft log: the log applies commands to the replica, which proposes new ones. */
final class RaftStore implements DurableState {
    private final Replica replica;
    private final RocksDbStore store;
    private final Disk disk;

    private RaftStore(Replica replica, RocksDbStore store, Disk disk) {
        this.replica = replica;
        this.store = store;
        this.disk = disk;
    }

    /** Opens the Raft log, and lets the replica serve requests through it. */
    static ReplicatedLog open(
            RaftSettings settings, Replica replica, RocksDbStore store, ReplicatedLog.Environment environment)
            throws IOException {
        ReplicatedLog log =
                ReplicatedLog.open(settings, new RaftStore(replica, store, environment.disk()), environment);
        replica.connect(new LogQuorum(log));
        return log;
    }

    /** Applies the entries of a stopped member's Raft log that its store lacks, committed or not. */
    static void replay(Path log, UUID group, Replica replica, RocksDbStore store, Disk disk) throws IOException {
        StoredRaftLog.read(disk, log, group).replay(new RaftStore(replica, store, disk));
    }

    @Override
    public long appliedIndex() {
        return replica.appliedIndex();
    }

    @Override
    public void apply(long index, long leaderNanos, ByteString command) throws IOException {
        replica.apply(index, leaderNanos, command);
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        store.checkpoint(directory);
    }

    @Override
    public void restore(Path directory) throws IOException {
        store.restore(directory, disk);
        replica.reload();
    }

    private record LogQuorum(ReplicatedLog log) implements Quorum {
        @Override
        public void propose(ByteString command, BooleanSupplier isApplied) throws IOException {
            try {
                log.propose(command, isApplied);
            } catch (NotCommittedException e) {
                throw new MetadataUnavailableException("no quorum: " + e.getMessage());
            } catch (InterruptedException e) {
                throw Interrupts.asIoException("interrupted while waiting for the other filers");
            }
        }

        @Override
        public CompletableFuture<Void> readBarrier() {
            return log.readBarrier();
        }

        @Override
        public boolean isLeader() {
            return log.leadership() instanceof Leadership.Leading;
        }

        @Override
        public Set<String> members() {
            return log.members().all().stream().map(MemberId::incarnation).collect(Collectors.toSet());
        }

        @Override
        public int maxCommandBytes() {
            return ReplicatedLog.MAX_COMMAND_BYTES;
        }
    }
}
