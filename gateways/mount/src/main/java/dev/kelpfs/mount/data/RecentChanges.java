package dev.kelpfs.mount.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers for a few seconds when each key last changed. Thread-safe.
 *
 * @param <K> the key type
 */
final class RecentChanges<K> {
    private final long keptNanos;
    /** Change times, oldest first. */
    @GuardedBy("itself")
    private final Map<K, Long> times = new LinkedHashMap<>();

    RecentChanges(long keptNanos) {
        this.keptNanos = keptNanos;
    }

    void add(K changed, long nowNanos) {
        synchronized (times) {
            times.remove(changed);
            times.put(changed, nowNanos);
            for (Iterator<Long> oldest = times.values().iterator(); nowNanos - oldest.next() >= keptNanos; ) oldest.remove();
        }
    }

    boolean has(K wanted) {
        synchronized (times) {
            return times.containsKey(wanted);
        }
    }

    /** Returns whether the key's last change is later than the given time. */
    boolean isLater(K wanted, long thanNanos) {
        synchronized (times) {
            Long changed = times.get(wanted);
            return changed != null && changed - thanNanos > 0;
        }
    }
}
