package dev.kelpfs.mount.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks each key's last change time for a short retention period. Thread-safe.
 *
 * @param <K> the key type
 */
final class RecentChanges<K> {
    private final long retentionNanos;
    /** Change times, oldest first. */
    @GuardedBy("itself")
    private final Map<K, Long> times = new LinkedHashMap<>();

    RecentChanges(long retentionNanos) {
        this.retentionNanos = retentionNanos;
    }

    void add(K changed, long nowNanos) {
        synchronized (times) {
            times.remove(changed);
            times.put(changed, nowNanos);
            for (Iterator<Long> oldest = times.values().iterator(); nowNanos - oldest.next() >= retentionNanos; )
                oldest.remove();
        }
    }

    /** Returns whether the key's last change is later than the given time. */
    boolean isChangedSince(K key, long sinceNanos) {
        synchronized (times) {
            Long changed = times.get(key);
            return changed != null && changed - sinceNanos > 0;
        }
    }
}
