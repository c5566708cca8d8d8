package dev.kelpfs.consensus.raft;

import dev.kelpfs.consensus.state.StateLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Converts the settings to Raft library properties. */
final class RaftProperties {
    /**
     * Number of entries after which a snapshot is considered. This bounds the log size and restart time: a cold JVM
     * needs up to a millisecond per entry.
     */
    private static final int SNAPSHOT_THRESHOLD = 128;

    private static final int RETAINED_SNAPSHOTS = 2;
    /** Entries retained for lagging followers. A follower that is further behind receives the snapshot. */
    private static final int RETAINED_ENTRIES = 64;
    /** Minimum number of entries to purge at a time. */
    private static final int MIN_PURGED = 32;
    /** Maximum log entry size: the maximum command size plus headroom for the Raft library's framing. */
    private static final int MAX_ENTRY_BYTES = StateLog.MAX_COMMAND_BYTES + (64 << 10);
    /** Per-entry overhead in the Raft library's write buffer, in bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 8;
    /**
     * Log segment size. Kept small because only whole segments are purged after a snapshot, and every startup reads all
     * remaining segments.
     */
    private static final String SEGMENT = "8KB";

    /**
     * Minimum first election timeout for a master that is probably the only member. It still leaves time for other
     * masters to respond, in case members were added after the cluster was created.
     */
    private static final Duration ALONE_TIMEOUT = Duration.ofMillis(100);

    private static final TimeDuration NEVER = TimeDuration.valueOf(Integer.MAX_VALUE, TimeUnit.SECONDS);

    private RaftProperties() {}

    static org.apache.ratis.conf.RaftProperties of(RaftSettings settings) {
        var properties = new org.apache.ratis.conf.RaftProperties();
        properties.set("raft.rpc.type", GrpcRpcType.class.getName());
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.directory().toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(
                properties, time(settings.election().min()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(
                properties, time(settings.election().max()));
        // Until there is a leader, this timeout also bounds the wait for votes, so it must be longer than a round trip
        // or no election could succeed.
        boolean alone = settings.alone();
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, time(alone ? ALONE_TIMEOUT : settings.election().min()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties,
                time(
                        alone
                                ? ALONE_TIMEOUT.plus(ALONE_TIMEOUT)
                                : settings.election().max()));
        // Disable the pause threshold: by default the library permanently closes its server after a one-minute pause,
        // such as a host suspend.
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(properties, true);
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, SNAPSHOT_THRESHOLD);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, RETAINED_SNAPSHOTS);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, RETAINED_ENTRIES);
        RaftServerConfigKeys.Log.setPurgeGap(properties, MIN_PURGED);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(SEGMENT));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
        RaftServerConfigKeys.Log.setWriteBufferSize(
                properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES + ENTRY_OVERHEAD_BYTES));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        return properties;
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
