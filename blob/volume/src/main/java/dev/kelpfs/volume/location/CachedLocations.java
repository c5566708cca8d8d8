package dev.kelpfs.volume.location;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches volume location lookups. Concurrent lookups of the same volume share one request. If no master responds, stale
 * entries are used for up to ten minutes so that writes can continue without a master.
 */
public final class CachedLocations implements ReplicaLocator {
    private static final Logger LOG = LoggerFactory.getLogger(CachedLocations.class);
    private static final int MAX_VOLUMES = 100_000;
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    private final LocationSource source;
    private final Ticker ticker;
    private final Executor threads;
    private final Cache<VolumeId, CacheEntry> cache;
    private final Map<VolumeId, CompletableFuture<LocationResult>> lookups = new ConcurrentHashMap<>();

    /**
     * A cached lookup result.
     *
     * @param lastAttemptNanos time of the last lookup, successful or not
     * @param lastSuccessNanos time of the last successful lookup
     */
    private record CacheEntry(LocationResult lookupResult, long lastAttemptNanos, long lastSuccessNanos) {}

    /**
     * Creates a cache.
     *
     * @param threads runs background lookups, which may block
     */
    public CachedLocations(LocationSource source, Ticker ticker, Executor threads) {
        this.source = source;
        this.ticker = ticker;
        this.threads = threads;
        this.cache = Caches.bounded(MAX_VOLUMES);
    }

    @Override
    public LocationResult locate(VolumeId volume) {
        CacheEntry last = cache.getIfPresent(volume);
        if (last == null) return load(volume);
        return switch (freshness(last)) {
            case FRESH -> last.lookupResult;
            case AGEING -> {
                refreshInBackground(volume);
                yield last.lookupResult;
            }
            case OLD -> load(volume);
        };
    }

    @Override
    public Optional<List<ReplicaLocation>> cached(VolumeId volume) {
        CacheEntry last = cache.getIfPresent(volume);
        if (last == null || !(last.lookupResult instanceof LocationResult.Found(var holders))) return Optional.empty();
        return switch (freshness(last)) {
            case FRESH -> Optional.of(holders);
            case AGEING -> {
                refreshInBackground(volume);
                yield Optional.of(holders);
            }
            case OLD -> Optional.empty();
        };
    }

    @Override
    public void invalidate(VolumeId volume) {
        cache.invalidate(volume);
        // Later callers must not join a lookup that started before the invalidation.
        lookups.remove(volume);
    }

    private CacheFreshness freshness(CacheEntry last) {
        return CacheFreshness.of(
                ticker.since(last.lastAttemptNanos), last.lookupResult instanceof LocationResult.Found);
    }

    private void refreshInBackground(VolumeId volume) {
        CompletableFuture<LocationResult> lookup = new CompletableFuture<>();
        if (lookups.putIfAbsent(volume, lookup) == null) threads.execute(() -> complete(volume, lookup));
    }

    private LocationResult load(VolumeId volume) {
        CompletableFuture<LocationResult> lookup = new CompletableFuture<>();
        CompletableFuture<LocationResult> running = lookups.putIfAbsent(volume, lookup);
        if (running != null) return running.join();
        complete(volume, lookup);
        return lookup.join();
    }

    private void complete(VolumeId volume, CompletableFuture<LocationResult> lookup) {
        LocationResult result =
                new LocationResult.Unknown("internal error during volume lookup; see this server's log");
        try {
            result = cacheResult(volume, source.lookup(volume), lookup);
        } catch (RuntimeException e) {
            LOG.error("lookup of volume {} failed", volume, e);
        } finally {
            lookups.remove(volume, lookup);
            lookup.complete(result);
        }
    }

    /** Returns the result to use, and caches it unless the entry was invalidated in the meantime. */
    private LocationResult cacheResult(
            VolumeId volume, LocationResult lookupResult, CompletableFuture<LocationResult> lookup) {
        long now = ticker.nanos();
        if (!(lookupResult instanceof LocationResult.Unknown(var reason))) {
            if (lookups.get(volume) == lookup) cache.put(volume, new CacheEntry(lookupResult, now, now));
            return lookupResult;
        }
        CacheEntry last = cache.getIfPresent(volume);
        boolean usable = last != null
                && last.lookupResult instanceof LocationResult.Found
                && ticker.since(last.lastSuccessNanos).compareTo(MAX_AGE) < 0;
        LOG.warn("failed to look up volume {}: {}{}", volume, reason, usable ? "; using stale locations" : "");
        if (last == null || !usable) return lookupResult;
        cache.put(volume, new CacheEntry(last.lookupResult, now, last.lastSuccessNanos));
        return last.lookupResult;
    }
}
