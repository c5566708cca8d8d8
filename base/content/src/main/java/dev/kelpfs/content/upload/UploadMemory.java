package dev.kelpfs.content.upload;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the memory used by in-flight upload bodies and shares it fairly between clients. An upload reserves memory
 * before its body is read and releases it once the file is stored. Requests are granted in FIFO order, except that a
 * client holding half of the memory yields to clients holding less. Under contention, a slow upload loses its
 * reservation ({@link #mustRelease}). Clients are identified by address. Thread-safe.
 */
public final class UploadMemory {
    /** Grace period before a slow upload can lose its reservation. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /**
     * Under contention and after the grace period, an upload must be on pace to fill its reservation within this time.
     */
    private static final long FILL_NANOS = TimeUnit.SECONDS.toNanos(120);
    /** Time within which a rejected client is expected to retry. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final long totalBytes;
    private final Ticker ticker;
    private final ReentrantLock lock = new ReentrantLock();

    /** Uploads waiting for memory, in arrival order. */
    @GuardedBy("lock")
    private final List<Waiter> waiters = new ArrayList<>();

    @GuardedBy("lock")
    private final Map<InetAddress, Long> heldByClient = new HashMap<>();

    @GuardedBy("lock")
    private long freeBytes;

    private volatile long rejectedAtNanos;
    private volatile boolean hasRejected;
    private volatile boolean hasWaiters;

    private static final class Waiter {
        private final InetAddress client;
        private final long bytes;
        private final Condition turn;
        private boolean granted;

        private Waiter(InetAddress client, long bytes, Condition turn) {
            this.client = client;
            this.bytes = bytes;
            this.turn = turn;
        }
    }

    public UploadMemory(long bytes, Ticker ticker) {
        this.totalBytes = bytes;
        this.freeBytes = bytes;
        this.ticker = ticker;
    }

    /**
     * Blocks until the memory is reserved. A body larger than the limit reserves all memory and runs alone.
     *
     * @return false on timeout
     */
    boolean acquire(InetAddress client, long bytes, Duration maxWait) throws InterruptedException {
        lock.lockInterruptibly();
        Waiter waiter = new Waiter(client, capped(bytes), lock.newCondition());
        try {
            try {
                waiters.add(waiter);
                grant();
                long left = maxWait.toNanos();
                while (!waiter.granted && left > 0) left = waiter.turn.awaitNanos(left);
                if (!waiter.granted) {
                    rejectedAtNanos = ticker.nanos();
                    hasRejected = true;
                }
                return waiter.granted;
            } catch (InterruptedException e) {
                if (waiter.granted) free(client, waiter.bytes);
                throw e;
            } finally {
                // This waiter timed out or was interrupted; the next waiter's request may be small enough to grant.
                if (waiters.remove(waiter)) grant();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Releases a reservation.
     *
     * @param bytes the value passed to {@link #acquire}
     */
    void release(InetAddress client, long bytes) {
        lock.lock();
        try {
            free(client, capped(bytes));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether an upload must give up its reservation because it is too slow while others are waiting.
     *
     * @param reservedBytes size of the reservation
     * @param receivedBytes bytes received so far
     * @param sinceNanos time of the reservation, on the monotonic clock
     */
    boolean mustRelease(long reservedBytes, long receivedBytes, long sinceNanos) {
        if (!hasWaiters && !hasRejected) return false;
        long now = ticker.nanos();
        boolean contended = hasWaiters || now - rejectedAtNanos < RETRY_NANOS;
        return contended && isTooSlow(reservedBytes, receivedBytes, now - sinceNanos);
    }

    /** Returns whether the upload is behind the steady rate needed to fill its reservation in time. */
    static boolean isTooSlow(long reservedBytes, long receivedBytes, long heldNanos) {
        if (heldNanos <= GRACE_NANOS) return false;
        return receivedBytes < (double) reservedBytes * (heldNanos - GRACE_NANOS) / FILL_NANOS;
    }

    /** Returns the number of waiting uploads. */
    int waiting() {
        lock.lock();
        try {
            return waiters.size();
        } finally {
            lock.unlock();
        }
    }

    private long capped(long bytes) {
        return Math.min(totalBytes, bytes);
    }

    @GuardedBy("lock")
    private void free(InetAddress client, long bytes) {
        freeBytes += bytes;
        heldByClient.computeIfPresent(client, (_, held) -> held > bytes ? held - bytes : null);
        grant();
    }

    /** Grants free memory to waiting uploads. Small requests never jump ahead of large ones in the queue. */
    @GuardedBy("lock")
    private void grant() {
        while (!waiters.isEmpty()) {
            Waiter next = next();
            if (next.bytes > freeBytes) break;
            freeBytes -= next.bytes;
            heldByClient.merge(next.client, next.bytes, Long::sum);
            waiters.remove(next);
            next.granted = true;
            next.turn.signal();
        }
        hasWaiters = !waiters.isEmpty();
    }

    @GuardedBy("lock")
    private Waiter next() {
        for (Waiter waiter : waiters) {
            if (heldByClient.getOrDefault(waiter.client, 0L) < totalBytes / 2) return waiter;
        }
        return waiters.getFirst();
    }
}
