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
 * Caches which servers hold which shards. Entries are looked up again after some seconds, in the background, so that reads never wait for
 * a slow master. A read from a wrong server fails and does no harm. Safe for all threads.
 */
public final class ShardLocations {
    private static final Logger LOG = LoggerFactory.getLogger(ShardLocations.class);
    private static final Duration FRESH = Duration.ofSeconds(10);
    /** An older entry is not used before it was looked up again: servers that are gone by now would have to be waited for. */
    private static final Duration USABLE = Duration.ofMinutes(1);
    /** Shortest time between two lookups because servers were slow or did not have their shards. */
    private static final Duration BETWEEN_SUSPICIONS = Duration.ofSeconds(1);
    /** Shortest time between two lookups of a volume whose cached locations turned out to be wrong, or that no master answered. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    /** Looks locations up at the masters; may block. */
    @FunctionalInterface
    public interface Source {
        /** Servers by shard number; empty if no master responded. */
        Optional<Map<Integer, List<ServerAddress>>> ask(VolumeId volume);
    }

    private final Source source;
    private final Ticker ticker;
    private final ConcurrentHashMap<VolumeId, CacheEntry> cache = new ConcurrentHashMap<>();

    public ShardLocations(Source source, Ticker ticker) {
        this.source = source;
        this.ticker = ticker;
    }

    /**
     * @param lookup number of the lookup, from 1 for each volume
     * @param answered false if no master responded, so that the holders are those of an earlier lookup
     */
    private record Found(Map<Integer, List<ServerAddress>> holders, long atNanos, long lookup, boolean answered) {}

    /** The cached locations of one volume. One thread looks them up at a time. */
    private final class CacheEntry {
        private final VolumeId volume;
        private final AtomicBoolean refreshing = new AtomicBoolean();
        private final AtomicLong lookupsBegun = new AtomicLong();
        private volatile @Nullable Found found;

        CacheEntry(VolumeId volume) {
            this.volume = volume;
        }

        private boolean isYounger(@Nullable Found entry, Duration age) {
            return entry != null && ticker.since(entry.atNanos).compareTo(age) < 0;
        }

        Map<Integer, List<ServerAddress>> holders() {
            Found now = found;
            if (now == null || !isYounger(now, USABLE)) return lookUp(FRESH);
            refresh(FRESH);
            return now.holders;
        }

        /** Has the masters asked in the background, unless that was done a short time ago. */
        void refresh(Duration longest) {
            if (isYounger(found, longest) || !refreshing.compareAndSet(false, true)) return;
            Thread.ofVirtual().name("kelp-shards-of-" + volume).start(() -> {
                try {
                    lookUp(longest);
                } finally {
                    refreshing.set(false);
                }
            });
        }

        /** Asks the masters, unless another thread has just done so; waits for them. */
        synchronized Map<Integer, List<ServerAddress>> lookUp(Duration longest) {
            Found before = found;
            if (before != null && isYounger(before, longest)) return before.holders;
            return ask(before);
        }

        /** Asks the masters. Threads that wait for the same earlier lookup share the next one. */
        Map<Integer, List<ServerAddress>> lookUpNow() {
            long earlier = lookupsBegun.get();
            synchronized (this) {
                Found last = found;
                if (last != null && (last.lookup > earlier || (!last.answered && isYounger(last, MIN_INTERVAL)))) return last.holders;
                return ask(last);
            }
        }

        /** Asks the masters, unless another thread has done so since these holders were found. */
        synchronized Map<Integer, List<ServerAddress>> lookUpInsteadOf(Map<Integer, List<ServerAddress>> wrong)
                throws InterruptedException {
            Found before = found;
            if (before != null && before.holders != wrong) return before.holders;
            Duration wait = before == null ? Duration.ZERO : MIN_INTERVAL.minus(ticker.since(before.atNanos));
            if (wait.isPositive()) ticker.sleep(wait);
            return ask(before);
        }

        private Map<Integer, List<ServerAddress>> ask(@Nullable Found before) {
            long lookup = lookupsBegun.incrementAndGet();
            Optional<Map<Integer, List<ServerAddress>>> now = source.ask(volume);
            if (now.isEmpty()) LOG.warn("no master is responding; using cached shard locations for volume {}", volume);
            Map<Integer, List<ServerAddress>> holders = now.orElse(before == null ? Map.of() : before.holders);
            found = new Found(holders, ticker.nanos(), lookup, now.isPresent());
            return holders;
        }
    }

    /** Servers by shard number, maybe including this one; waits for a master only if nothing was known in the last minute. */
    Map<Integer, List<ServerAddress>> holders(VolumeId volume) {
        return cache.computeIfAbsent(volume, CacheEntry::new).holders();
    }

    /** A server did not have the shard that it is listed with, or was slow: looks the locations up again in the background. */
    void suspect(VolumeId volume) {
        cache.computeIfAbsent(volume, CacheEntry::new).refresh(BETWEEN_SUSPICIONS);
    }

    /**
     * The holders that are known to the masters after a read by others has failed. It waits a moment if those were looked up just now, for
     * example while a server started again.
     *
     * @param wrong the result of {@link #holders} that the read used
     */
    Map<Integer, List<ServerAddress>> holdersInsteadOf(VolumeId volume, Map<Integer, List<ServerAddress>> wrong) throws IOException {
        try {
            return cache.computeIfAbsent(volume, CacheEntry::new).lookUpInsteadOf(wrong);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("shard lookup for volume " + volume + " was interrupted");
        }
    }

    /** As {@link #holders}, but by a lookup that began after this call; the last known ones if no master responds. */
    Map<Integer, List<ServerAddress>> holdersNow(VolumeId volume) {
        return cache.computeIfAbsent(volume, CacheEntry::new).lookUpNow();
    }

    /** Drops the entry of a volume that this server no longer has. */
    void forget(VolumeId volume) {
        cache.remove(volume);
    }
}
