package dev.kelpfs.consensus.membership;

import dev.kelpfs.consensus.bootstrap.StoredIdentity;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.StoredRaftLog;
import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLock;
import dev.kelpfs.consensus.state.StateReplay;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MastersGrpc;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a stopped master's state, which may be out of date, the state of the cluster: the master becomes the only
 * member, and ids skip ahead so that none is assigned twice. A crash leaves the state either as it was or recovered,
 * and the recovery can be repeated.
 *
 * <p>Source: docs/recovery.md, A majority of the masters is lost.
 *
 * @param directory the state directory
 * @param channels used to check that no other member is running
 */
public record MasterRecovery(Path directory, Disk disk, Ticker ticker, RandomGenerator random, RpcChannels channels) {
    /** The default number of volume ids to skip. */
    public static final int SKIPPED_VOLUME_IDS = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(MasterRecovery.class);

    /** Keeps a file system on which every start looks like a copy from using up the 32-bit volume ids. */
    private static final long MAX_AUTOMATIC_VOLUME_ID = 1L << 30;

    private static final long SKIPPED_KEYS = 1L << 40;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final String FAILURE = "failed to write the recovered state";

    /**
     * The recovered state.
     *
     * @param highestVolumeId new volumes get ids above this one
     */
    public record Result(String clusterId, long highestVolumeId) {}

    /** Returns the state directory of the master with the given {@code -mdir} and HTTP port. */
    public static Path stateDirectory(Path masterDirectory, int httpPort) {
        return masterDirectory.resolve("m" + httpPort).resolve("kelp");
    }

    /**
     * Recovers the state.
     *
     * @param skippedVolumeIds must exceed the number of volumes created since this state was current
     * @throws IOException if the directory has no state, its master is running, or another member is running with state
     */
    public Result run(int skippedVolumeIds) throws IOException {
        if (!StoredIdentity.isClusterMember(disk, directory) && !LocalLog.exists(disk, directory)) throw noState();
        try (DiskLock lock = StateLock.acquire(disk, directory, ticker, "weed master.recover")) {
            if (!StoredIdentity.isClusterMember(disk, directory)) return skipIds(lock, List.of(), skippedVolumeIds);
            StoredIdentity identity = StoredIdentity.open(disk, directory, random);
            StoredIdentity.Cluster cluster = identity.cluster().orElseThrow();
            StoredRaftLog stored = StoredRaftLog.read(disk, directory.resolve(RaftQuorum.RAFT), cluster.group());
            MasterState state = stored.state();
            if (state.clusterId().isEmpty()) throw noState();
            List<ServerAddress> members = Stream.concat(stored.members().stream(), cluster.founders().stream())
                    .map(MemberId::address)
                    .distinct()
                    .toList();
            for (ServerAddress member : members) requireStopped(member, state.clusterId());
            LocalLog.delete(disk, directory);
            Result result = skipIds(lock, StateReplay.commands(state.snapshot()), skippedVolumeIds);
            // The commit point: until the identity is replaced, a starting master discards the standalone log.
            new StoredIdentity(identity.withoutMembership(random).incarnation(), Optional.empty())
                    .write(disk, directory);
            disk.deleteTree(directory.resolve(RaftQuorum.OLD_RAFT));
            disk.rename(directory.resolve(RaftQuorum.RAFT), directory.resolve(RaftQuorum.OLD_RAFT));
            disk.syncDirectory(directory);
            return result;
        }
    }

    private IOException noState() {
        return new IOException(directory + " holds no cluster state; use the -mdir and -port of a master that has it");
    }

    private void requireStopped(ServerAddress member, String clusterId) throws IOException {
        Introduction status;
        try {
            status = MastersGrpc.newBlockingStub(channels.to(member))
                    .withDeadlineAfter(CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .introduce(Introduction.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            return;
        }
        if (!status.getHasState() || !status.getClusterId().equals(clusterId)) return;
        throw new IOException("master " + member.http() + " is running with the state of cluster " + clusterId
                + ", so a recovery would split the cluster; start this master instead if that restores a majority,"
                + " otherwise stop that master and move its state aside");
    }

    /** Appends the given commands to the standalone log, followed by the reservations that skip ids. */
    private Result skipIds(DiskLock lock, List<MasterCommand> commands, int volumeIds) throws IOException {
        LocalLog log = LocalLog.open(disk, directory, lock);
        try {
            for (MasterCommand command : commands) CommitWaiter.commit(log, command, FAILURE);
            Result result = skipIds(log, volumeIds);
            CopyMarker.renew(disk, directory);
            return result;
        } finally {
            log.closeKeepingLock();
        }
    }

    private static Result skipIds(LocalLog log, int volumeIds) throws IOException {
        CommitWaiter.commit(log, StateCommands.reserveKeys(SKIPPED_KEYS, 0), FAILURE);
        CommitWaiter.commit(log, StateCommands.reserveVolumeIds(volumeIds, 0), FAILURE);
        return log.read(state -> new Result(state.clusterId(), state.highestVolumeId()));
    }

    /** Skips ids if a standalone master starts on a copy of its directory, which may be out of date. */
    static void skipIdsIfCopied(LocalLog log, Disk disk, Path directory) throws IOException {
        if (CopyMarker.isCopy(disk, directory) && log.read(MasterState::highestVolumeId) < MAX_AUTOMATIC_VOLUME_ID) {
            LOG.warn(
                    "{} is a copy and may be out of date; new volumes get ids above {}, so that none is assigned twice",
                    directory,
                    skipIds(log, SKIPPED_VOLUME_IDS).highestVolumeId());
        }
        CopyMarker.renew(disk, directory);
    }
}
