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
 * Keeps the endorsement of a master without a cluster in its state directory. An endorsement is durable before it is
 * reported to another master, and its removal is durable before another one is given. One thread asks the other masters
 * and {@linkplain #decide decides}; at the same time other masters may ask this one, on any thread.
 */
final class BootstrapVote {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapVote.class);

    private final Disk disk;
    private final Path directory;
    private final RandomGenerator random;
    private final ReentrantLock lock = new ReentrantLock();
    /** Both fields are written under the lock, after the file. */
    private volatile StoredIdentity identity;
    private volatile MasterStatus status;
    /** Guarded by the lock: the latest responses of the other masters. */
    @GuardedBy("lock")
    private Collection<MasterStatus> latestResponses = List.of();
    /** Guarded by the lock: true if this master belongs to a cluster or is about to. It endorses nobody then. */
    @GuardedBy("lock")
    private boolean hasCluster;

    /** @param status the status of the master; an endorsement is read from the directory */
    BootstrapVote(Disk disk, Path directory, StoredIdentity identity, MasterStatus status, RandomGenerator random) throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.random = random;
        this.identity = identity;
        this.hasCluster = identity.cluster().isPresent();
        // A crash may have left an endorsement from before the founding.
        if (hasCluster) Endorsement.remove(disk, directory);
        this.status = status.with(Endorsement.read(disk, directory));
    }

    /** The status that this master reports. */
    MasterStatus status() {
        return status;
    }

    /** The identity of this master. It contains the cluster as soon as that is durable. */
    StoredIdentity identity() {
        return identity;
    }

    /** Sets whether this master reports that a majority is enough to found a cluster. */
    void bootstrap(boolean majorityIsEnough) {
        lock.lock();
        try {
            if (status.bootstrap() != majorityIsEnough) status = status.withBootstrap(majorityIsEnough);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Handles the introduction of another master, which may ask for an endorsement.
     *
     * @return the status of this master; it contains the endorsement if that was given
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
     * Decides on the next step and does it, unless this master has endorsed a founder since it began to ask.
     *
     * @param asked the status of this master when it began to ask
     * @return the step that was done
     */
    Step decide(MasterStatus asked, Map<ServerAddress, MasterStatus> answers) throws IOException {
        lock.lock();
        try {
            latestResponses = List.copyOf(answers.values());
            if (!status.equals(asked)) return new Step.Wait("this master has just endorsed a founder");
            Step step = BootstrapDecision.next(asked, answers);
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
            case Step.Wait _, Step.AskSingle _ -> {}
            case Step.Propose _ -> endorse(new Endorsement(status.self(), randomId()));
            case Step.Drop(var reason) -> {
                LOG.info("The endorsement was withdrawn: {}", reason);
                Endorsement.remove(disk, directory);
                status = status.with(Optional.empty());
            }
            case Step.Found(var group, var members, var clusterId, var referenceVolumeId) -> {
                String id = clusterId.isEmpty() ? randomId().toString() : clusterId;
                LOG.info("Creating cluster {} with the masters {}", id, members);
                join(new StoredIdentity.Cluster(group, members, id, referenceVolumeId));
            }
            case Step.Belong(var group, var members, var clusterId, var referenceVolumeId) ->
                    join(new StoredIdentity.Cluster(group, members, clusterId, referenceVolumeId));
            // Writes the identity first, so that this master can receive the log as soon as the leader adds it.
            case Step.AskLeader(var group, var _) -> join(new StoredIdentity.Cluster(group, List.of(), "", 0));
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
        // Reports the new cluster to the other founders at once, so that all open their logs at the same time. A master that
        // still has to be added keeps its old status: its endorsement must not look withdrawn.
        if (!cluster.founders().isEmpty()) status = status.founding(cluster);
        Endorsement.remove(disk, directory);
    }

    /** A random UUID, version 4. */
    UUID randomId() {
        long high = (random.nextLong() & 0xffff_ffff_ffff_0fffL) | 0x4000L;
        long low = (random.nextLong() & 0x3fff_ffff_ffff_ffffL) | 0x8000_0000_0000_0000L;
        return new UUID(high, low);
    }
}
