package dev.kelpfs.consensus.membership;

import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.SeaweedState;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assigns a cluster id when a master starts without one. */
public final class ClusterBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);
    /** Safety margin for volume ids that SeaweedFS may have allocated after its last snapshot. */
    private static final int UNSEEN_VOLUME_IDS = 1000;

    private static final String FAILURE = "failed to create the cluster";

    private ClusterBootstrap() {}

    /**
     * Bootstraps the cluster if the log has no cluster id yet. If a SeaweedFS master ran here before, id allocation
     * continues above the ids that it allocated.
     *
     * @param directory {@code <mdir>/m<port>}, where a SeaweedFS master may have left its state
     * @return true if the cluster was just created, false if it already existed
     */
    static boolean createIfAbsent(StateLog log, Disk disk, Path directory, RandomGenerator random) throws IOException {
        if (!log.read(MasterState::clusterId).isEmpty()) return false;
        Optional<SeaweedState> inherited = SeaweedState.read(disk, directory);
        String clusterId = inherited
                .map(SeaweedState::clusterId)
                .filter(id -> !id.isEmpty())
                .orElseGet(() -> randomId(random));
        createIfAbsent(
                log, clusterId, inherited.map(SeaweedState::highestVolumeId).orElse(0L));
        return true;
    }

    /**
     * Bootstraps the cluster with the given id if the log has no cluster id yet.
     *
     * @param highestVolumeId the highest volume id allocated by SeaweedFS
     * @return true if the cluster was just created, false if it already existed
     */
    public static boolean createIfAbsent(StateLog log, String clusterId, long highestVolumeId) throws IOException {
        if (!log.read(MasterState::clusterId).isEmpty()) return false;
        // Reserve the volume ids before setting the cluster id. After a crash between the two commits, the cluster
        // still has no id, so the next start repeats both.
        if (highestVolumeId > 0) {
            CommitWaiter.commit(log, StateCommands.reserveVolumeIds(UNSEEN_VOLUME_IDS, highestVolumeId), FAILURE);
            LOG.info(
                    "Imported the SeaweedFS master state: cluster {}, new volume ids start above {}",
                    clusterId,
                    highestVolumeId + UNSEEN_VOLUME_IDS);
        }
        CommitWaiter.commit(log, StateCommands.foundCluster(clusterId, highestVolumeId == 0), FAILURE);
        return true;
    }

    /** Returns a random version 4 UUID. */
    private static String randomId(RandomGenerator random) {
        long high = (random.nextLong() & 0xffff_ffff_ffff_0fffL) | 0x4000L;
        long low = (random.nextLong() & 0x3fff_ffff_ffff_ffffL) | 0x8000_0000_0000_0000L;
        return new UUID(high, low).toString();
    }
}
