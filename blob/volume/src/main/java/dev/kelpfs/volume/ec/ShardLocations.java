package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches which servers hold which shards. Entries are refreshed in the background after a few seconds, so that reads do
 * not wait for a slow master. Stale entries are harmless: a read from the wrong server simply fails. Thread-safe.
 */
public final class ShardLocations {
    private static final Logger LOG = LoggerFactory.getLogger(ShardLocations.class);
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
    public interface Source {
        /** Returns the servers by shard number, or empty if no master responded. */
        Optional<Map<Integer, List<ServerAddress>>> query(VolumeId volume);
    }

    private final Source source;
    private final Ticker ticker;
    private final ConcurrentHashMap<VolumeId, CacheEntry> cache = new ConcurrentHashMap<>();

    public ShardLocations(Source source, Ticker ticker) {
        this.source = source;
        this.ticker = ticker;
    }

    /**
     * The result of a lookup.
     *
     * @param lookup the lookup's sequence number, starting at 1 for each volume
     * @param responded false if no master responded, in which case the holders are from an earlier lookup
     */
    private record Found(Map<Integer, List<ServerAddress>> holders, long atNanos, long lookup, boolean responded) {}

    /** The cached locations of one volume. Only one thread performs a lookup at a time. */
    private final class CacheEntry {
        private final VolumeId volume;
        private final AtomicBoolean refreshing = new AtomicBoolean();
        private final AtomicLong lookupsStarted = new AtomicLong();
        private volatile @Nullable Found found;

        CacheEntry(VolumeId volume) {
            this.volume = volume;
        }

        private boolean isFresherThan(@Nullable Found entry, Duration age) {
            return entry != null && ticker.since(entry.atNanos).compareTo(age) < 0;
        }

        Map<Integer, List<ServerAddress>> holders() {
            Found now = found;
            if (now == null || !isFresherThan(now, MAX_AGE)) return lookUp(REFRESH_AGE);
            refresh(REFRESH_AGE);
            return now.holders;
        }

        /** Starts a background lookup, unless the entry is recent enough. */
        void refresh(Duration maxAge) {
            if (isFresherThan(found, maxAge) || !refreshing.compareAndSet(false, true)) return;
            Thread.ofVirtual().name("kelp-shards-of-" + volume).start(() -> {
                try {
                    lookUp(maxAge);
                } finally {
                    refreshing.set(false);
                }
            });
        }

        /** Queries the masters synchronously, unless another thread has just done so. */
        synchronized Map<Integer, List<ServerAddress>> lookUp(Duration maxAge) {
            Found before = found;
            if (before != null && isFresherThan(before, maxAge)) return before.holders;
            return query(before);
        }

        /**
         * Performs a lookup that starts after this call. Threads that arrive during an in-flight lookup are coalesced
         * into a single follow-up lookup.
         */
        Map<Integer, List<ServerAddress>> lookUpNow() {
            long earlier = lookupsStarted.get();
            synchronized (this) {
                Found last = found;
                if (last != null && (last.lookup > earlier || (!last.responded && isFresherThan(last, MIN_INTERVAL))))
                    return last.holders;
                return query(last);
            }
        }

        /** Queries the masters, unless another thread has already replaced the stale holders. */
        synchronized Map<Integer, List<ServerAddress>> lookUpIfStale(Map<Integer, List<ServerAddress>> stale)
                throws InterruptedException {
            Found before = found;
            if (before != null && before.holders != stale) return before.holders;
            Duration wait = before == null ? Duration.ZERO : MIN_INTERVAL.minus(ticker.since(before.atNanos));
            if (wait.isPositive()) ticker.sleep(wait);
            return query(before);
        }

        private Map<Integer, List<ServerAddress>> query(@Nullable Found before) {
            long lookup = lookupsStarted.incrementAndGet();
            Optional<Map<Integer, List<ServerAddress>>> now = source.query(volume);
            if (now.isEmpty()) LOG.warn("no master is responding; using cached shard locations for volume {}", volume);
            Map<Integer, List<ServerAddress>> holders = now.orElse(before == null ? Map.of() : before.holders);
            found = new Found(holders, ticker.nanos(), lookup, now.isPresent());
            return holders;
        }
    }

    /**
     * Returns the shard holders by shard number, possibly including this server. Blocks on a master lookup only if no
     * entry was cached in the last minute.
     */
    Map<Integer, List<ServerAddress>> holders(VolumeId volume) {
        return cache.computeIfAbsent(volume, CacheEntry::new).holders();
    }

    /** Refreshes the locations in the background after a server was slow or did not have its listed shard. */
    void suspect(VolumeId volume) {
        cache.computeIfAbsent(volume, CacheEntry::new).refresh(SUSPECT_REFRESH_INTERVAL);
    }

    /**
     * Returns fresh shard holders after a read using the cached holders has failed. Backs off briefly if the cached
     * entry is very recent, for example during a server restart.
     *
     * @param stale the result of {@link #holders} that the read used
     */
    Map<Integer, List<ServerAddress>> refreshedHolders(VolumeId volume, Map<Integer, List<ServerAddress>> stale)
            throws IOException {
        try {
            return cache.computeIfAbsent(volume, CacheEntry::new).lookUpIfStale(stale);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("shard lookup for volume " + volume + " was interrupted");
        }
    }

    /**
     * Like {@link #holders}, but uses a lookup that starts after this call. Falls back to the last known holders if no
     * master responds.
     */
    Map<Integer, List<ServerAddress>> holdersNow(VolumeId volume) {
        return cache.computeIfAbsent(volume, CacheEntry::new).lookUpNow();
    }

    /** Drops the entry for a volume that this server no longer has. */
    void invalidate(VolumeId volume) {
        cache.remove(volume);
    }
}
