package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The volumes that have pending bytes, and some that had until a moment ago. With it, nobody has to look at all volumes to find these few.
 * Safe for all threads.
 *
 * <p>Invariant: a volume with pending bytes is in it, or the thread that has assigned the first of them is about to add it.
 */
final class PendingVolumes {
    private final Set<VolumeId> volumes = ConcurrentHashMap.newKeySet();

    /** Adds a volume, after its first bytes became pending. */
    void add(VolumeId volume) {
        volumes.add(volume);
    }

    /** Takes a heartbeat of a server as a report of those of its volumes that have pending bytes. Needs the topology's lock. */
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

    /** Passes on all volumes and drops those that have nothing pending. @param hasPending may be called twice for a volume */
    @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // The set is concurrent.
    void visit(Predicate<VolumeId> hasPending) {
        for (VolumeId volume : volumes) {
            if (hasPending.test(volume)) continue;
            volumes.remove(volume);
            // Bytes may have become pending before it was removed, by a thread that added it then.
            if (hasPending.test(volume)) volumes.add(volume);
        }
    }
}
