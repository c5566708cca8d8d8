package dev.kelpfs.master.repair;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeDigests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Periodically compares the digests of all replicas. If two consecutive scans find the same mismatch, the volume is
 * considered idle and its replicas are reconciled. Volumes with a replica on a SeaweedFS server are skipped, because
 * SeaweedFS has no digests. Not thread-safe.
 */
final class ReplicaComparison {
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

    private final VolumeDigests digests;
    private final ReplicaReconciler reconciler;
    private final Ticker ticker;
    private final Duration interval;
    private long lastNanos;

    /** Per-server digests of the volumes whose replicas differed in the last scan. */
    private Map<VolumeId, Map<ServerAddress, VolumeDigest>> diverged = Map.of();
    /** Volumes that could not be reconciled, with the reason. They are retried when a replica changes. */
    private final Map<VolumeId, Failure> failures = new TreeMap<>();

    /** Per-server digests of volumes whose replicas are in sync although their digests differ. */
    private final Map<VolumeId, Map<ServerAddress, VolumeDigest>> knownInSync = new HashMap<>();

    private record Failure(Map<ServerAddress, VolumeDigest> state, String reason) {}

    ReplicaComparison(VolumeDigests digests, ReplicaReconciler reconciler, Ticker ticker, RepairSettings settings) {
        this.digests = digests;
        this.reconciler = reconciler;
        this.ticker = ticker;
        this.interval = settings.after().compareTo(MAX_INTERVAL) < 0 ? settings.after() : MAX_INTERVAL;
        this.lastNanos = ticker.nanos();
    }

    boolean isDue() {
        return ticker.since(lastNanos).compareTo(interval) >= 0;
    }

    /** Returns the volumes whose replicas need reconciling. Blocks while querying every server that holds replicas. */
    List<ReplicatedVolume> find(ClusterView cluster) {
        lastNanos = ticker.nanos();
        Map<ServerAddress, Optional<Map<VolumeId, VolumeDigest>>> known = new HashMap<>();
        Map<VolumeId, Map<ServerAddress, VolumeDigest>> now = new HashMap<>();
        List<ReplicatedVolume> found = new ArrayList<>();
        for (ReplicatedVolume volume : cluster.volumes()) {
            if (volume.replicas().size() < 2 || !volume.conflict().isEmpty()) continue;

            Map<ServerAddress, VolumeDigest> replicaDigests = new HashMap<>();
            for (StorageServer server : volume.servers()) {
                known.computeIfAbsent(server.address(), digests::ofAll)
                        .map(volumes -> volumes.get(volume.id()))
                        .ifPresent(digest -> replicaDigests.put(server.address(), digest));
            }
            if (replicaDigests.size() < volume.replicas().size() || VolumeDigest.areEqual(replicaDigests.values()))
                continue;
            now.put(volume.id(), replicaDigests);
            Failure failure = failures.get(volume.id());
            boolean isKnown = (failure != null && failure.state.equals(replicaDigests))
                    || replicaDigests.equals(knownInSync.get(volume.id()));
            if (replicaDigests.equals(diverged.get(volume.id())) && !isKnown) found.add(volume);
        }
        diverged = now;
        failures.keySet().retainAll(now.keySet());
        knownInSync.keySet().retainAll(now.keySet());
        return found;
    }

    /** Reconciles the volume's replicas by applying missed writes and deletions to each of them. */
    ReplicaReconciler.Result reconcile(ReplicatedVolume volume) {
        Map<ServerAddress, VolumeDigest> state = diverged.getOrDefault(volume.id(), Map.of());
        try {
            ReplicaReconciler.Result result =
                    reconciler.reconcile(volume.id(), volume.addresses(), ReplicaReconciler.Mode.RECONCILE);
            if (result.equal()) knownInSync.put(volume.id(), state);
            else failures.put(volume.id(), new Failure(state, result.text()));
            return result;
        } catch (StepFailedException e) {
            String reason = "volume " + volume.id() + ": failed to reconcile diverged replicas: " + e.getMessage();
            failures.put(volume.id(), new Failure(state, reason));
            return new ReplicaReconciler.Result(false, reason);
        }
    }

    /** Returns one message for each volume whose replicas still differ. */
    List<String> stuck() {
        return failures.values().stream().map(Failure::reason).toList();
    }
}
