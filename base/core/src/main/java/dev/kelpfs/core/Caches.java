package dev.kelpfs.core;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;

/**
 * Creates bounded, thread-safe caches that need no background threads. A full cache may evict a new entry before an
 * older, more popular one, so correctness must never depend on an entry being present. Modules that use this class
 * must depend on Caffeine.
 */
public final class Caches {
    private Caches() {}

    /** Returns a cache of at most {@code maxEntries} entries. */
    public static <K, V> Cache<K, V> bounded(long maxEntries) {
        return Caffeine.newBuilder()
                .maximumSize(maxEntries)
                .executor(Runnable::run)
                .build();
    }

    /** Like {@link #bounded}, but entries expire {@code ttl} after they were written. */
    public static <K, V> Cache<K, V> expiring(long maxEntries, Duration ttl, Ticker ticker) {
        return Caffeine.newBuilder()
                .maximumSize(maxEntries)
                .expireAfterWrite(ttl)
                .ticker(ticker::nanos)
                .executor(Runnable::run)
                .build();
    }
}
