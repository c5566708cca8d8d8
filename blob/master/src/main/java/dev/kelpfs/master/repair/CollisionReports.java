package dev.kelpfs.master.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeIdCollisions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the volume ids that denote different volumes, for the health report: among the replicas of an over-replicated volume, and between a replica and shards. Each set of replicas is compared once, in the background. Thread-safe.
 */
public final class CollisionReports {
    private static final Logger LOG = LoggerFactory.getLogger(CollisionReports.class);
    /** How long a report waits for comparisons. Slower ones appear in a later report. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private static final int MAX_REPORTED = 50;

    /** The places to compare; {@code holders} is empty if the volume has no shards. */
    private record Suspect(
            VolumeId volume, CollectionName collection, List<ServerAddress> replicas, Set<ServerAddress> holders) {}

    private final Supplier<ClusterView> repairable;
    private final VolumeIdCollisions collisions;
    private final Executor threads;

    @GuardedBy("this")
    private final Map<Suspect, Optional<String>> verdicts = new HashMap<>();

    @GuardedBy("this")
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);

    /**
     * Creates an instance.
     *
     * @param repairable supplies the volumes whose replicas violate their replication setting or coexist with shards
     */
    public CollisionReports(Supplier<ClusterView> repairable, VolumeIdCollisions collisions, Executor threads) {
        this.repairable = repairable;
        this.collisions = collisions;
        this.threads = threads;
    }

    /** Returns one description per collision. Blocks for up to a second if there are new suspects. */
    public List<String> current() {
        ClusterView cluster = repairable.get();
        List<Suspect> suspects = cluster.plain().values().stream()
                .flatMap(volume -> suspect(cluster, volume).stream())
                .toList();
        try {
            start(suspects).get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The comparison of surplus replicas has not finished", e);
        }
        return suspects.stream()
                .flatMap(suspect -> verdict(suspect).stream())
                .limit(MAX_REPORTED)
                .toList();
    }

    private synchronized Optional<String> verdict(Suspect suspect) {
        return verdicts.getOrDefault(suspect, Optional.empty());
    }

    private static Optional<Suspect> suspect(ClusterView cluster, ReplicatedVolume volume) {
        VolumeShards shards = cluster.ecVolumes().get(volume.id());
        // Different collections need no comparison; the topology shows them.
        boolean isSuspect =
                shards == null ? isOverReplicated(volume) : shards.collection().equals(volume.collection());
        if (!isSuspect) return Optional.empty();
        return Optional.of(new Suspect(
                volume.id(),
                volume.collection(),
                volume.replicas().stream().map(VolumeReplica::address).toList(),
                shards == null ? Set.of() : shards.shards().keySet()));
    }

    private static boolean isOverReplicated(ReplicatedVolume volume) {
        return volume.conflict().isEmpty()
                && volume.replicas().size() > volume.placement().replicaCount()
                && volume.replicas().stream()
                                .filter(replica -> replica.files() > 0)
                                .count()
                        > 1;
    }

    private synchronized CompletableFuture<Void> start(List<Suspect> suspects) {
        verdicts.keySet().retainAll(new HashSet<>(suspects));
        if (!running.isDone()) return running;
        List<Suspect> unknown = new ArrayList<>(suspects);
        unknown.removeAll(verdicts.keySet());
        if (!unknown.isEmpty()) running = CompletableFuture.runAsync(() -> unknown.forEach(this::compare), threads);
        else running = CompletableFuture.completedFuture(null);
        return running;
    }

    private void compare(Suspect suspect) {
        try {
            Optional<String> verdict = suspect.holders.isEmpty()
                    ? collisions.find(suspect.volume, suspect.replicas, true)
                    : Optional.empty();
            for (ServerAddress replica : suspect.replicas) {
                if (verdict.isEmpty() && !suspect.holders.isEmpty())
                    verdict = collisions.findWithShards(suspect.volume, suspect.collection, replica, suspect.holders);
            }
            synchronized (this) {
                verdicts.put(suspect, verdict);
            }
        } catch (StepFailedException e) {
            LOG.debug("Failed to compare the replicas of volume {}; the next report retries", suspect.volume, e);
        }
    }
}
