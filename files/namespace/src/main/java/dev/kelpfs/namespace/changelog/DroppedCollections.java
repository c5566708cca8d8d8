package dev.kelpfs.namespace.changelog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Collections of deleted buckets whose data is still to be deleted. A new bucket with such a name has to wait, because its own data would
 * be deleted with that of the old one. Safe for all threads.
 */
public final class DroppedCollections {
    private static final int MAX_TIMES = 10_000;
    private static final Duration MAX_WAIT = Duration.ofSeconds(15);

    /** By name; completed when the data is deleted. */
    private final ConcurrentMap<String, CompletableFuture<Void>> left = new ConcurrentHashMap<>();
    /** When the collections were dropped for the last time, in nanoseconds since 1970. */
    private final Cache<String, Long> dropTimes = Caffeine.newBuilder().maximumSize(MAX_TIMES).executor(Runnable::run).build();
    private volatile boolean isFollowed;

    DroppedCollections() {}

    /** Begins to collect names: somebody deletes the data from now on. @param known collections that are left from before */
    public void follow(Collection<String> known) {
        isFollowed = true;
        known.forEach(name -> add(name, 0));
    }

    void add(String name, long nowNanos) {
        if (!isFollowed) return;
        dropTimes.put(name, nowNanos);
        left.computeIfAbsent(name, same -> new CompletableFuture<>());
    }

    /** Whether a collection was dropped after this time, with the data that was in it. */
    public boolean isDroppedSince(String name, long epochNanos) {
        Long time = dropTimes.getIfPresent(name);
        return time != null && time >= epochNanos;
    }

    /** Notes that the data of a collection is deleted. */
    public void deleted(String name) {
        CompletableFuture<Void> waited = left.remove(name);
        if (waited != null) waited.complete(null);
    }

    public boolean isEmpty() {
        return left.isEmpty();
    }

    /** Waits a while until no data of a collection is left to be deleted. @return false if that took too long */
    public boolean awaitDeleted(String name) throws InterruptedIOException {
        CompletableFuture<Void> deleted = left.get(name);
        if (deleted == null) return true;
        try {
            deleted.get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the data of deleted bucket " + name + " to be removed");
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("deletion unexpectedly completed with an exception", impossible);
        }
    }
}
