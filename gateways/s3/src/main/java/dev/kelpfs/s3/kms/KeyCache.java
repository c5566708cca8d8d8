package dev.kelpfs.s3.kms;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An in-memory key cache, bounded by size and age, that avoids a KMS call for every request. Thread-safe. */
final class KeyCache<T> {
    static final int MAX_ENTRIES = 1000;
    static final Duration TTL = Duration.ofMinutes(5);

    private record CachedKey<T>(T key, long sinceNanos) {}

    private final Ticker ticker;
    /** Entries in LRU order, most recently used last. */
    @GuardedBy("this")
    private final Map<String, CachedKey<T>> byName = new LinkedHashMap<>(16, 0.75f, true);

    KeyCache(Ticker ticker) {
        this.ticker = ticker;
    }

    synchronized Optional<T> find(String name) {
        CachedKey<T> cached = byName.get(name);
        return cached == null || isExpired(cached) ? Optional.empty() : Optional.of(cached.key);
    }

    synchronized void put(String name, T key) {
        byName.put(name, new CachedKey<>(key, ticker.nanos()));
        if (byName.size() <= MAX_ENTRIES) return;
        Iterator<String> first = byName.keySet().iterator();
        first.next();
        first.remove();
    }

    synchronized void remove(String name) {
        byName.remove(name);
    }

    synchronized void evictExpired() {
        byName.values().removeIf(this::isExpired);
    }

    private boolean isExpired(CachedKey<T> cached) {
        return ticker.since(cached.sinceNanos).compareTo(TTL) >= 0;
    }
}
