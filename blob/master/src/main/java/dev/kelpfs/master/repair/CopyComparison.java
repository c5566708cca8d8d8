package dev.kelpfs.master.repair;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.step.CopyReconciler;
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
 * Compares the digests of all copies from time to time. Copies that differ in the same way twice are not being written: they are made
 * equal. Volumes with a copy on a server of SeaweedFS are left out, because it has no digests. Used by one thread.
 */
final class CopyComparison {
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

    private final VolumeDigests digests;
    private final CopyReconciler reconciler;
    private final Ticker ticker;
    private final Duration interval;
    private long lastNanos;

    /** Digests by server, of the volumes whose copies differed the last time. */
    private Map<VolumeId, Map<ServerAddress, VolumeDigest>> different = Map.of();
    /** Volumes that could not be made equal, with the reason. They are tried again when a copy has changed. */
    private final Map<VolumeId, Failure> failures = new TreeMap<>();

    /** Digests by server, of volumes whose copies are equal although their digests differ. */
    private final Map<VolumeId, Map<ServerAddress, VolumeDigest>> equal = new HashMap<>();

    private record Failure(Map<ServerAddress, VolumeDigest> state, String reason) {}

    CopyComparison(VolumeDigests digests, CopyReconciler reconciler, Ticker ticker, RepairSettings settings) {
        this.digests = digests;
        this.reconciler = reconciler;
        this.ticker = ticker;
        this.interval = settings.after().compareTo(MAX_INTERVAL) < 0 ? settings.after() : MAX_INTERVAL;
        this.lastNanos = ticker.nanos();
    }

    boolean isDue() {
        return ticker.since(lastNanos).compareTo(interval) >= 0;
    }

    /** Finds the volumes whose copies have to be made equal. Blocks while it asks all servers that have copies. */
    List<ReplicatedVolume> find(ClusterView cluster) {
        lastNanos = ticker.nanos();
        Map<ServerAddress, Optional<Map<VolumeId, VolumeDigest>>> known = new HashMap<>();
        Map<VolumeId, Map<ServerAddress, VolumeDigest>> now = new HashMap<>();
        List<ReplicatedVolume> found = new ArrayList<>();
        for (ReplicatedVolume volume : cluster.volumes()) {
            if (volume.replicas().size() < 2 || !volume.contradiction().isEmpty()) continue;
            if (volume.replicas().stream().anyMatch(VolumeReplica::tiered)) continue;
            Map<ServerAddress, VolumeDigest> copies = new HashMap<>();
            for (StorageServer server : volume.servers()) {
                known.computeIfAbsent(server.address(), digests::ofAll)
                        .map(volumes -> volumes.get(volume.id())).ifPresent(digest -> copies.put(server.address(), digest));
            }
            if (copies.size() < volume.replicas().size() || VolumeDigest.areEqual(copies.values())) continue;
            now.put(volume.id(), copies);
            Failure failure = failures.get(volume.id());
            boolean isKnown = (failure != null && failure.state.equals(copies)) || copies.equals(equal.get(volume.id()));
            if (copies.equals(different.get(volume.id())) && !isKnown) found.add(volume);
        }
        different = now;
        failures.keySet().retainAll(now.keySet());
        equal.keySet().retainAll(now.keySet());
        return found;
    }

    /** Gives each copy the files and deletions that it lacks. */
    CopyReconciler.Result reconcile(ReplicatedVolume volume) {
        Map<ServerAddress, VolumeDigest> state = different.getOrDefault(volume.id(), Map.of());
        try {
            CopyReconciler.Result result = reconciler.reconcile(
                    volume.id(), volume.servers().stream().map(StorageServer::address).toList(), CopyReconciler.Mode.RECONCILE);
            if (result.equal()) equal.put(volume.id(), state);
            else failures.put(volume.id(), new Failure(state, result.text()));
            return result;
        } catch (StepFailedException failed) {
            String reason = "volume " + volume.id() + ": failed to reconcile diverged replicas: " + failed.getMessage();
            failures.put(volume.id(), new Failure(state, reason));
            return new CopyReconciler.Result(false, reason);
        }
    }

    /** Volumes whose copies still differ, a sentence each. */
    List<String> stuck() {
        return failures.values().stream().map(Failure::reason).toList();
    }
}
