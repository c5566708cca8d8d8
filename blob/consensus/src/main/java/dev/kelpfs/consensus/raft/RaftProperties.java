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
     * The settings that differ between kinds of Raft groups.
     *
     * @param snapshotThreshold the number of entries after which a snapshot is considered. This bounds the log size and
     *     restart time: a cold JVM needs up to a millisecond per entry
     * @param retainedEntries entries retained for lagging followers; one that is further behind receives the snapshot
     * @param maxCommandBytes the maximum command size
     * @param segment the log segment size. Only whole segments are purged after a snapshot, and every startup reads all
     *     remaining segments
     * @param isBusy whether the group commits thousands of entries per second
     * @param hasLearners whether some members may not vote
     */
    record Tuning(
            int snapshotThreshold,
            int retainedEntries,
            int maxCommandBytes,
            String segment,
            boolean isBusy,
            boolean hasLearners) {}

    static final Tuning MASTERS = new Tuning(128, 64, StateLog.MAX_COMMAND_BYTES, "8KB", false, false);

    private static final int RETAINED_SNAPSHOTS = 2;
    /** Minimum number of entries to purge at a time. */
    private static final int MIN_PURGED = 32;
    /** Headroom for the Raft library's framing of a command. */
    private static final int FRAMING_BYTES = 64 << 10;
    /** Per-entry overhead in the Raft library's write buffer, in bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 8;
    /**
     * Minimum first election timeout for a master that is probably the only member. It still leaves time for other
     * masters to respond, in case members were added after the cluster was created.
     */
    private static final Duration ALONE_TIMEOUT = Duration.ofMillis(100);

    private static final TimeDuration NEVER = TimeDuration.valueOf(Integer.MAX_VALUE, TimeUnit.SECONDS);

    private RaftProperties() {}

    static org.apache.ratis.conf.RaftProperties of(RaftSettings settings, Tuning tuning) {
        int maxEntryBytes = tuning.maxCommandBytes + FRAMING_BYTES;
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
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, tuning.snapshotThreshold);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, RETAINED_SNAPSHOTS);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, tuning.retainedEntries);
        RaftServerConfigKeys.Log.setPurgeGap(properties, MIN_PURGED);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(tuning.segment));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(tuning.segment));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(maxEntryBytes));
        RaftServerConfigKeys.Log.setWriteBufferSize(
                properties, SizeInBytes.valueOf(maxEntryBytes + ENTRY_OVERHEAD_BYTES));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        if (tuning.isBusy) tuneForThroughput(properties);
        return properties;
    }

    private static void tuneForThroughput(org.apache.ratis.conf.RaftProperties properties) {
        // Otherwise the library follows each commit with an entry that records the commit index, doubling the syncs.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        // Requests are never resubmitted under the same call id, so the library's retry cache only takes memory.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, time(Duration.ofSeconds(1)));
        // A joining member is silent while it installs a snapshot. By default the library gives up on it after three
        // election timeouts, and every new attempt starts the transfer again.
        RaftServerConfigKeys.setStagingTimeout(properties, time(Duration.ofSeconds(20)));
        // A leader that lost its quorum may have the longest log, so no other member can be elected while it waits.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, time(Duration.ofSeconds(1)));
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
