package dev.kelpfs.consensus.bootstrap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.Step;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this master's bootstrap vote (its endorsement) and persists it in the state directory. An endorsement is
 * durable before it is reported to another master, and its removal is durable before a new endorsement is given. One
 * thread polls the other masters and calls {@link #decide}; requests from other masters may arrive concurrently on any
 * thread.
 */
final class BootstrapVote {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapVote.class);

    private final Disk disk;
    private final Path directory;
    private final RandomGenerator random;
    private final ReentrantLock lock = new ReentrantLock();
    /** This field and {@code status} are written under the lock, after the corresponding file has been updated. */
    private volatile StoredIdentity identity;

    private volatile MasterStatus status;
    /** The latest responses from the other masters. */
    @GuardedBy("lock")
    private Collection<MasterStatus> latestResponses = List.of();
    /** True if this master belongs or is about to belong to a cluster, in which case it gives no endorsements. */
    @GuardedBy("lock")
    private boolean hasCluster;

    /**
     * Creates the vote, loading any endorsement from the directory.
     *
     * @param status the master's initial status
     */
    BootstrapVote(Disk disk, Path directory, StoredIdentity identity, MasterStatus status, RandomGenerator random)
            throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.random = random;
        this.identity = identity;
        this.hasCluster = identity.cluster().isPresent();
        // A crash may have left an endorsement from before the cluster was created.
        if (hasCluster) Endorsement.remove(disk, directory);
        this.status = status.with(Endorsement.read(disk, directory));
    }

    /** Returns the status that this master reports. */
    MasterStatus status() {
        return status;
    }

    /** Returns this master's identity. It includes the cluster only after the membership has been persisted. */
    StoredIdentity identity() {
        return identity;
    }

    /** Sets whether this master advertises that a majority of the peers is sufficient to create a cluster. */
    void bootstrap(boolean majorityIsEnough) {
        lock.lock();
        try {
            if (status.bootstrap() != majorityIsEnough) status = status.withBootstrap(majorityIsEnough);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Handles a status message from another master, which may be requesting an endorsement.
     *
     * @return this master's status, including the endorsement if one was given
     */
    MasterStatus handleStatus(MasterStatus other) throws IOException {
        lock.lock();
        try {
            if (!hasCluster && BootstrapDecision.endorses(status, latestResponses, other)) {
                endorse(other.endorsement().orElseThrow());
                LOG.info("This master has endorsed {} to create the cluster", other.self());
            }
            return status;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Decides and executes the next step, unless this master has endorsed a founder since the poll began.
     *
     * @param statusAtPoll this master's status when the poll began
     * @return the step that was executed
     */
    Step decide(MasterStatus statusAtPoll, Map<ServerAddress, MasterStatus> responses) throws IOException {
        lock.lock();
        try {
            latestResponses = List.copyOf(responses.values());
            if (!status.equals(statusAtPoll)) return new Step.Wait("this master has just endorsed a founder");
            Step step = BootstrapDecision.next(statusAtPoll, responses);
            execute(step);
            return step;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void execute(Step step) throws IOException {
        if (hasCluster) return;
        switch (step) {
            case Step.Wait _, Step.RequestExpansion _ -> {}
            case Step.Propose _ -> endorse(new Endorsement(status.self(), randomId()));
            case Step.WithdrawEndorsement(var reason) -> {
                LOG.info("The endorsement was withdrawn: {}", reason);
                Endorsement.remove(disk, directory);
                status = status.with(Optional.empty());
            }
            case Step.CreateCluster(var group, var members, var clusterId, var seaweedVolumeId) -> {
                String id = clusterId.isEmpty() ? randomId().toString() : clusterId;
                LOG.info("Creating cluster {} with the masters {}", id, members);
                join(new StoredIdentity.Cluster(group, members, id, seaweedVolumeId));
            }
            case Step.JoinAsFounder(var group, var members, var clusterId, var seaweedVolumeId) ->
                join(new StoredIdentity.Cluster(group, members, clusterId, seaweedVolumeId));
            // Write the identity first, so that this master can receive the log as soon as the leader adds it.
            case Step.RequestJoin(var group, var _) -> join(new StoredIdentity.Cluster(group, List.of(), "", 0));
        }
    }

    private void endorse(Endorsement given) throws IOException {
        given.write(disk, directory);
        status = status.with(Optional.of(given));
    }

    @GuardedBy("lock")
    private void join(StoredIdentity.Cluster cluster) throws IOException {
        hasCluster = true;
        StoredIdentity member = new StoredIdentity(identity.incarnation(), Optional.of(cluster));
        member.write(disk, directory);
        identity = member;
        // A founder advertises the new cluster immediately, so that all founders open their logs at the same time. A
        // master that still has to join keeps its old status, so that its endorsement does not appear to be withdrawn.
        if (!cluster.founders().isEmpty()) status = status.founding(cluster);
        Endorsement.remove(disk, directory);
    }

    /** Returns a random version 4 UUID. */
    UUID randomId() {
        long high = (random.nextLong() & 0xffff_ffff_ffff_0fffL) | 0x4000L;
        long low = (random.nextLong() & 0x3fff_ffff_ffff_ffffL) | 0x8000_0000_0000_0000L;
        return new UUID(high, low);
    }
}
