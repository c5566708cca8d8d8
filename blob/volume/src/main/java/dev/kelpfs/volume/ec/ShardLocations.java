package dev.kelpfs.volume.ec;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.volume.location.LocationCache;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cache policy for shard locations. Entries are refreshed in the background after a few seconds, so that reads do
 * not wait for a slow master. Stale entries are harmless: a read from the wrong server simply fails. Thread-safe.
 */
public final class ShardLocations {

    private static final Duration REFRESH_AGE = Duration.ofSeconds(10);
    /**
     * Maximum age of a usable entry. Older entries are refreshed synchronously, to avoid waiting on servers that have
     * since gone down.
     */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);
    /** Minimum interval between lookups triggered by slow servers or missing shards. */
    private static final Duration SUSPECT_REFRESH_INTERVAL = Duration.ofSeconds(1);
    /**
     * Minimum interval between lookups of a volume whose cached locations proved wrong or whose lookup got no response.
     */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    /** Looks up locations on the masters; may block. */
    @FunctionalInterface
    public interface Source extends LocationCache.Source<Optional<Map<Integer, List<ServerAddress>>>> {
        /** Returns the servers by shard number, or empty if no master responded. */
        @Override
        Optional<Map<Integer, List<ServerAddress>>> query(VolumeId volume);

        @Override
        default Optional<String> failure(Optional<Map<Integer, List<ServerAddress>>> outcome) {
            return outcome.isPresent() ? Optional.empty() : Optional.of("no master returned its shard locations");
        }

        @Override
        default boolean isFallback(Optional<Map<Integer, List<ServerAddress>>> earlier, Duration age) {
            return true;
        }
    }

    private final Ticker ticker;
    private final LocationCache<Optional<Map<Integer, List<ServerAddress>>>> cache;

    public ShardLocations(Source source, Ticker ticker) {
        this.cache = new LocationCache<>(
                source,
                ticker,
                lookup -> Thread.ofVirtual().name("kelp-shard-lookup").start(lookup));
        this.ticker = ticker;
    }

    /**
     * Returns the shard holders by shard number, possibly including this server. Blocks on a master lookup only if no
     * entry was cached in the last minute.
     */
    Map<Integer, List<ServerAddress>> holders(VolumeId volume) {
        var last = cache.peek(volume);
        if (last == null || !cache.isFresherThan(last, MAX_AGE))
            return cache.replace(volume, last).orElse(Map.of());
        cache.refresh(volume, last, REFRESH_AGE);
        return last.value().orElse(Map.of());
    }

    /** Like {@link #holders}, but returns no holders instead of blocking. */
    Map<Integer, List<ServerAddress>> cachedHolders(VolumeId volume) {
        var last = cache.peek(volume);
        if (last == null || !cache.isFresherThan(last, MAX_AGE)) return Map.of();
        cache.refresh(volume, last, REFRESH_AGE);
        return last.value().orElse(Map.of());
    }

    /** Refreshes the locations in the background after a server was slow or did not have its listed shard. */
    void suspect(VolumeId volume) {
        cache.refresh(volume, cache.peek(volume), SUSPECT_REFRESH_INTERVAL);
    }

    /**
     * Returns fresh shard holders after a read using the cached holders has failed. Backs off briefly if the cached
     * entry is very recent, for example during a server restart.
     *
     * @param stale the result of {@link #holders} that the read used
     */
    Map<Integer, List<ServerAddress>> refreshedHolders(VolumeId volume, Map<Integer, List<ServerAddress>> stale)
            throws IOException {
        var last = cache.peek(volume);
        Map<Integer, List<ServerAddress>> known =
                last == null ? stale : last.value().orElse(Map.of());
        if (!known.equals(stale)) return known;
        try {
            Duration wait = last == null ? Duration.ZERO : MIN_INTERVAL.minus(ticker.since(last.atNanos()));
            if (wait.isPositive()) ticker.sleep(wait);
            return cache.replace(volume, last).orElse(Map.of());
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("shard lookup for volume " + volume + " was interrupted");
        }
    }

    /**
     * Like {@link #holders}, but uses a lookup that starts after this call. Falls back to the last known holders if no
     * master responds.
     */
    Map<Integer, List<ServerAddress>> holdersNow(VolumeId volume) {
        return cache.lookUpNow(volume, MIN_INTERVAL).orElse(Map.of());
    }

    /** Returns whether a new lookup lists shards, or fails without an earlier result that would rule them out. */
    boolean mayHaveShards(VolumeId volume) {
        return cache.lookUpNow(volume, MIN_INTERVAL)
                .map(holders -> !holders.isEmpty())
                .orElse(true);
    }

    /** Drops the entry for a volume that this server no longer has. */
    void invalidate(VolumeId volume) {
        cache.invalidate(volume);
    }
}
