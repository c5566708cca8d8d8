package dev.kelpfs.master.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeIdCollisions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the over-replicated volumes whose replicas are really different volumes, for the health report. Each set of
 * replicas is compared once, in the background. Thread-safe.
 */
public final class CollisionReports {
    private static final Logger LOG = LoggerFactory.getLogger(CollisionReports.class);
    /** How long a report waits for comparisons. Slower ones appear in a later report. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private static final int MAX_REPORTED = 50;

    private record Suspect(VolumeId volume, List<ServerAddress> replicas) {}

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
     * @param repairable supplies the volumes whose replicas violate their replication setting
     */
    public CollisionReports(Supplier<ClusterView> repairable, VolumeIdCollisions collisions, Executor threads) {
        this.repairable = repairable;
        this.collisions = collisions;
        this.threads = threads;
    }

    /** Returns one description per collision. Blocks for up to a second if there are new suspects. */
    public List<String> current() {
        List<Suspect> suspects = repairable.get().volumes().stream()
                .filter(CollisionReports::isSuspect)
                .map(volume -> new Suspect(
                        volume.id(),
                        volume.servers().stream().map(StorageServer::address).toList()))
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

    private static boolean isSuspect(ReplicatedVolume volume) {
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
            Optional<String> verdict = collisions.find(suspect.volume, suspect.replicas, true);
            synchronized (this) {
                verdicts.put(suspect, verdict);
            }
        } catch (StepFailedException e) {
            LOG.debug("Failed to compare the replicas of volume {}; the next report retries", suspect.volume, e);
        }
    }
}
