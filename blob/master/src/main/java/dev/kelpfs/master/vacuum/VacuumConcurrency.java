package dev.kelpfs.master.vacuum;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the number of concurrent vacuums per server and prevents concurrent vacuums of the same volume. A vacuum needs
 * a free slot on every server that holds a replica, and acquires all of these slots atomically. Thread-safe.
 */
final class VacuumConcurrency {
    private final int perServer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition freed = lock.newCondition();

    @GuardedBy("lock")
    private final Map<String, Integer> busy = new HashMap<>();

    @GuardedBy("lock")
    private final Set<Integer> volumes = new HashSet<>();

    VacuumConcurrency(int perServer) {
        this.perServer = perServer;
    }

    /**
     * Blocks until some volume in {@code pending} has a free slot on all of its servers, then acquires those slots and
     * removes the volume from the list. The list may be shared between threads, but must only be modified through this
     * class.
     *
     * @return the volume, or empty once the list is empty
     */
    Optional<VolumeView> take(List<VolumeView> pending) throws InterruptedException {
        lock.lock();
        try {
            while (!pending.isEmpty()) {
                for (Iterator<VolumeView> each = pending.iterator(); each.hasNext(); ) {
                    VolumeView volume = each.next();
                    if (!hasFreeSlots(volume)) continue;
                    each.remove();
                    volumes.add(volume.id().bits());
                    volume.locations().forEach(location -> busy.merge(location.nodeId(), 1, Integer::sum));
                    return Optional.of(volume);
                }
                freed.await();
            }
            freed.signalAll();
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Clears the pending list and wakes any threads blocked in {@link #take}.
     *
     * @return the number of volumes removed
     */
    int clear(List<VolumeView> pending) {
        lock.lock();
        try {
            int left = pending.size();
            pending.clear();
            freed.signalAll();
            return left;
        } finally {
            lock.unlock();
        }
    }

    void release(VolumeView volume) {
        lock.lock();
        try {
            volumes.remove(volume.id().bits());
            for (NodeLocation location : volume.locations()) {
                busy.computeIfPresent(location.nodeId(), (_, count) -> count > 1 ? count - 1 : null);
            }
            freed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private boolean hasFreeSlots(VolumeView volume) {
        if (volumes.contains(volume.id().bits())) return false;
        for (NodeLocation location : volume.locations()) {
            if (busy.getOrDefault(location.nodeId(), 0) >= perServer) return false;
        }
        return true;
    }
}
