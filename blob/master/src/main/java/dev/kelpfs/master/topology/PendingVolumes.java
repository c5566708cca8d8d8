package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The set of volumes that have, or very recently had, pending (assigned but unreported) bytes. Avoids a scan of all
 * volumes. Thread-safe.
 *
 * <p>Invariant: a volume with pending bytes is in the set, or the thread that assigned its first pending bytes is about
 * to add it.
 */
final class PendingVolumes {
    private final Set<VolumeId> volumes = ConcurrentHashMap.newKeySet();

    /** Adds a volume whose pending byte count has just become non-zero. */
    void add(VolumeId volume) {
        volumes.add(volume);
    }

    /**
     * Treats a server's heartbeat as a size report for its volumes that have pending bytes. The caller must hold the
     * topology lock.
     */
    void release(Node node, long nowNanos) {
        if (volumes.size() > node.replicas.size()) {
            for (Replica replica : node.replicas.values()) release(replica, nowNanos);
            return;
        }
        for (VolumeId volume : volumes) {
            Replica replica = node.replicas.get(volume.bits());
            if (replica != null) release(replica, nowNanos);
        }
    }

    private static void release(Replica replica, long nowNanos) {
        VolumeLoad load = replica.volume.load;
        if (load.hasPending()) load.report(replica.bytes, replica.compactRevision(), nowNanos);
    }

    /**
     * Visits all volumes in the set and removes those with no pending bytes.
     *
     * @param hasPending may be called twice for a volume
     */
    @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // Removal during iteration is safe on a concurrent set.
    void visit(Predicate<VolumeId> hasPending) {
        for (VolumeId volume : volumes) {
            if (hasPending.test(volume)) continue;
            volumes.remove(volume);
            // Recheck: another thread may have added pending bytes and re-added the volume just before the removal.
            if (hasPending.test(volume)) volumes.add(volume);
        }
    }
}
