package dev.kelpfs.volume.location;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest response of the masters for each volume, about its replicas or its shards. Concurrent lookups of one
 * volume share a request. While no master responds, the last known locations are kept. Callers decide how old a result
 * may be. Thread-safe.
 *
 * @param <V> the outcome of a lookup, including a failed one
 */
public final class LocationCache<V> {
    private static final Logger LOG = LoggerFactory.getLogger(LocationCache.class);
    private static final int MAX_VOLUMES = 100_000;

    /** Queries the masters. */
    public interface Source<V> {
        /** Looks up a volume; may block. */
        V query(VolumeId volume);

        /** Returns why no master responded, or empty if one did. */
        Optional<String> failure(V outcome);

        /** Returns whether an earlier outcome of the given age is better than a failure. */
        boolean isFallback(V earlier, Duration age);
    }

    /**
     * The result of a lookup.
     *
     * @param value an earlier outcome if no master responded and that outcome is a fallback
     * @param lookup the lookup's sequence number, starting at 1 for each volume
     * @param respondedNanos when a master last responded
     */
    public record Result<V>(V value, long atNanos, long lookup, boolean responded, long respondedNanos) {}

    /** The state of one volume. Its monitor is held during a lookup. */
    private static final class Slot<V> {
        final AtomicBoolean isRefreshing = new AtomicBoolean();
        final AtomicLong lookupsStarted = new AtomicLong();
        volatile @Nullable Result<V> result;
    }

    private final Source<V> source;
    private final Ticker ticker;
    private final Executor threads;
    private final Cache<VolumeId, Slot<V>> slots = Caffeine.newBuilder()
            .maximumSize(MAX_VOLUMES)
            .executor(Runnable::run)
            .build();

    /**
     * Creates a cache.
     *
     * @param threads runs background lookups, which may block
     */
    public LocationCache(Source<V> source, Ticker ticker, Executor threads) {
        this.source = source;
        this.ticker = ticker;
        this.threads = threads;
    }

    /** Returns the latest result without blocking, or null if there is none. */
    public @Nullable Result<V> peek(VolumeId volume) {
        Slot<V> slot = slots.getIfPresent(volume);
        return slot == null ? null : slot.result;
    }

    public boolean isFresherThan(Result<V> result, Duration age) {
        return ticker.nanos() - result.atNanos < age.toNanos();
    }

    /** Queries the masters, unless another thread has already replaced the result that the caller saw. */
    public V replace(VolumeId volume, @Nullable Result<V> seen) {
        Slot<V> slot = slot(volume);
        synchronized (slot) {
            Result<V> last = slot.result;
            return last != null && !last.equals(seen) ? last.value : query(volume, slot);
        }
    }

    /** Starts a background lookup if the result that the caller saw has reached the given age. */
    public void refresh(VolumeId volume, @Nullable Result<V> seen, Duration age) {
        if (seen != null && isFresherThan(seen, age)) return;
        Slot<V> slot = slot(volume);
        if (!slot.isRefreshing.compareAndSet(false, true)) return;
        threads.execute(() -> {
            try {
                replace(volume, seen);
            } finally {
                slot.isRefreshing.set(false);
            }
        });
    }

    /**
     * Returns the result of a lookup that starts after this call. Threads that arrive during a lookup share the next.
     *
     * @param backoff how long a failed lookup stands in for new ones
     */
    public V lookUpNow(VolumeId volume, Duration backoff) {
        Slot<V> slot = slot(volume);
        long earlier = slot.lookupsStarted.get();
        synchronized (slot) {
            Result<V> last = slot.result;
            boolean isUsable =
                    last != null && (last.lookup > earlier || (!last.responded && isFresherThan(last, backoff)));
            return last != null && isUsable ? last.value : query(volume, slot);
        }
    }

    /** Forgets a volume. Later callers do not see the result of a lookup that is still running. */
    public void invalidate(VolumeId volume) {
        slots.invalidate(volume);
    }

    private Slot<V> slot(VolumeId volume) {
        return slots.get(volume, _ -> new Slot<>());
    }

    private V query(VolumeId volume, Slot<V> slot) {
        long lookup = slot.lookupsStarted.incrementAndGet();
        V outcome = source.query(volume);
        Optional<String> failure = source.failure(outcome);
        long now = ticker.nanos();
        Result<V> last = slot.result;
        Result<V> next =
                failure.isPresent() && last != null && source.isFallback(last.value, ticker.since(last.respondedNanos))
                        ? new Result<>(last.value, now, lookup, false, last.respondedNanos)
                        : new Result<>(outcome, now, lookup, failure.isEmpty(), now);
        failure.ifPresent(reason -> LOG.warn(
                "failed to look up volume {}: {}{}",
                volume,
                reason,
                next.value.equals(outcome) ? "" : "; using stale locations"));
        slot.result = next;
        return next.value;
    }
}
