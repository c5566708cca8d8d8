package dev.kelpfs.s3.kms;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An in-memory key cache, bounded by size and age, that avoids a KMS call for every request. Thread-safe. */
final class RecentKeys<T> {
    static final int MOST = 1000;
    static final Duration LIFE = Duration.ofMinutes(5);

    private record Kept<T>(T key, long sinceNanos) {}

    private final Ticker ticker;
    /** Entries in LRU order, most recently used last. */
    @GuardedBy("this")
    private final Map<String, Kept<T>> byName = new LinkedHashMap<>(16, 0.75f, true);

    RecentKeys(Ticker ticker) {
        this.ticker = ticker;
    }

    synchronized Optional<T> find(String name) {
        Kept<T> kept = byName.get(name);
        return kept == null || isOld(kept) ? Optional.empty() : Optional.of(kept.key);
    }

    synchronized void keep(String name, T key) {
        byName.put(name, new Kept<>(key, ticker.nanos()));
        if (byName.size() <= MOST) return;
        Iterator<String> first = byName.keySet().iterator();
        first.next();
        first.remove();
    }

    synchronized void forget(String name) {
        byName.remove(name);
    }

    synchronized void forgetOld() {
        byName.values().removeIf(this::isOld);
    }

    private boolean isOld(Kept<T> kept) {
        return ticker.since(kept.sinceNanos).compareTo(LIFE) >= 0;
    }
}
