package dev.kelpfs.namespace.changelog;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.Interrupts;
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
 * Tracks the collections of deleted buckets whose data has yet to be removed. A new bucket with the same name must
 * wait, or its data would be deleted along with the old bucket's. Thread-safe.
 */
public final class DroppedCollections {
    private static final int MAX_DROP_TIMES = 10_000;
    private static final Duration MAX_WAIT = Duration.ofSeconds(15);

    /** Pending deletions by collection name, completed when the data is gone. */
    private final ConcurrentMap<String, CompletableFuture<Void>> pending = new ConcurrentHashMap<>();
    /** When each collection was last dropped, in nanoseconds since the epoch. */
    private final Cache<String, Long> dropTimes = Caches.bounded(MAX_DROP_TIMES);

    private volatile boolean isFollowed;

    DroppedCollections() {}

    /**
     * Enables tracking. Called when the data deletion thread starts.
     *
     * @param known the pending collection deletions left over from a previous run
     */
    public void follow(Collection<String> known) {
        isFollowed = true;
        known.forEach(name -> add(name, 0));
    }

    void add(String name, long nowNanos) {
        if (!isFollowed) return;
        dropTimes.put(name, nowNanos);
        pending.computeIfAbsent(name, _ -> new CompletableFuture<>());
    }

    /** Returns whether a collection, and the data in it, was dropped after the given time. */
    public boolean isDroppedSince(String name, long epochNanos) {
        Long time = dropTimes.getIfPresent(name);
        return time != null && time >= epochNanos;
    }

    /** Records that a collection's data has been deleted. */
    public void deleted(String name) {
        CompletableFuture<Void> deletion = pending.remove(name);
        if (deletion != null) deletion.complete(null);
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /**
     * Waits a bounded time for a collection's data to be deleted.
     *
     * @return false on timeout
     */
    public boolean awaitDeleted(String name) throws InterruptedIOException {
        CompletableFuture<Void> deleted = pending.get(name);
        if (deleted == null) return true;
        try {
            deleted.get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            throw Interrupts.asIoException(
                    "interrupted while waiting for the data of deleted bucket " + name + " to be removed");
        } catch (ExecutionException e) {
            throw new IllegalStateException("deletion unexpectedly completed with an exception", e);
        }
    }
}
