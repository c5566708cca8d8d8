package dev.kelpfs.volume.location;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The cache policy for replica locations. Replicas rarely move, and a write to a server that no longer has its replica
 * fails and invalidates the entry. New replicas must be detected quickly, because a write that misses one would make
 * the replicas diverge.
 */
public final class CachedLocations implements ReplicaLocator {
    /** Age from which locations are refreshed in the background. */
    private static final Duration REFRESH_AGE = Duration.ofSeconds(10);

    /** Age from which locations are used only if no master responds. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    /** How long writes continue without a master. */
    private static final Duration MAX_STALE_AGE = Duration.ofMinutes(10);

    private static final Duration NEGATIVE_TTL = Duration.ofSeconds(1);

    private final LocationCache<LocationResult> cache;

    /**
     * Creates a cache.
     *
     * @param threads runs background lookups, which may block
     */
    public CachedLocations(Function<VolumeId, LocationResult> masters, Ticker ticker, Executor threads) {
        this.cache = new LocationCache<>(new Replicas(masters), ticker, threads);
    }

    private record Replicas(Function<VolumeId, LocationResult> masters)
            implements LocationCache.Source<LocationResult> {
        @Override
        public LocationResult query(VolumeId volume) {
            return masters.apply(volume);
        }

        @Override
        public Optional<String> failure(LocationResult outcome) {
            return outcome instanceof LocationResult.Unknown(var reason) ? Optional.of(reason) : Optional.empty();
        }

        @Override
        public boolean isFallback(LocationResult earlier, Duration age) {
            return earlier instanceof LocationResult.Found && age.compareTo(MAX_STALE_AGE) < 0;
        }
    }

    @Override
    public LocationResult locate(VolumeId volume) {
        LocationCache.Result<LocationResult> last = cache.peek(volume);
        return last != null && isUsable(volume, last) ? last.value() : cache.replace(volume, last);
    }

    @Override
    public Optional<List<ReplicaLocation>> cached(VolumeId volume) {
        LocationCache.Result<LocationResult> last = cache.peek(volume);
        return last != null && last.value() instanceof LocationResult.Found(var holders) && isUsable(volume, last)
                ? Optional.of(holders)
                : Optional.empty();
    }

    /** Returns whether a result needs no lookup first, and starts a refresh if it is due. */
    private boolean isUsable(VolumeId volume, LocationCache.Result<LocationResult> last) {
        if (!(last.value() instanceof LocationResult.Found))
            return last.responded() && cache.isFresherThan(last, NEGATIVE_TTL);
        if (!cache.isFresherThan(last, MAX_AGE)) return false;
        cache.refresh(volume, last, REFRESH_AGE);
        return true;
    }

    @Override
    public void invalidate(VolumeId volume) {
        cache.invalidate(volume);
    }
}
