package dev.kelpfs.storage.volume;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Group commit for one volume: appends that arrive during a sync are batched into the next sync. Syncs run on the
 * disk's thread pool, outside the write lock, so syncs of different volumes can overlap.
 *
 * <p>Writers that are acknowledged together tend to send their next writes together. A sync is therefore delayed until
 * as many appends are waiting as at the end of the previous sync, but for at most half of that sync's duration. Without
 * this delay, a small set of writers would split into two alternating groups, and each sync would serve only half of
 * them. A single writer is never delayed.
 *
 * <p>After the first failed sync, all waiting and future appends fail, because the on-disk state is unknown and a
 * retried sync could falsely report success.
 */
final class GroupSync {
    private static final Duration MAX_DELAY = Duration.ofMillis(10);

    private final DiskFile dat;
    private final Executor diskThreads;
    private final Ticker ticker;
    private final long maxDelayNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Condition enoughWaiting = lock.newCondition();

    @GuardedBy("lock")
    private long requested;

    @GuardedBy("lock")
    private long syncing;

    @GuardedBy("lock")
    private long durable;

    @GuardedBy("lock")
    private boolean running;
    /** Number of appends that were waiting when the last sync ended, including the appends that it made durable. */
    @GuardedBy("lock")
    private long lastWaiting;
    /** Maximum time that the next sync waits for more appends. */
    @GuardedBy("lock")
    private long delayNanos;

    @GuardedBy("lock")
    private @Nullable IOException failure;

    GroupSync(DiskFile dat, Executor diskThreads, Ticker ticker) {
        this(dat, diskThreads, ticker, MAX_DELAY);
    }

    /**
     * Creates the group sync.
     *
     * @param maxDelay upper bound on the sync delay, regardless of how long the last sync took
     */
    GroupSync(DiskFile dat, Executor diskThreads, Ticker ticker, Duration maxDelay) {
        this.dat = dat;
        this.diskThreads = diskThreads;
        this.ticker = ticker;
        this.maxDelayNanos = maxDelay.toNanos();
    }

    /**
     * Blocks until everything written to the file before this call is durable.
     *
     * @throws IOException if it cannot be made durable
     */
    void await() throws IOException {
        lock.lock();
        try {
            long ticket = ++requested;
            if (!running) {
                running = true;
                start();
            } else if (requested - durable >= lastWaiting) {
                enoughWaiting.signal();
            }
            while (durable < ticket && failure == null) changed.awaitUninterruptibly();
            if (durable < ticket && failure != null)
                throw new IOException("sync failed: " + failure.getMessage(), failure);
        } finally {
            lock.unlock();
        }
    }

    private void start() {
        try {
            diskThreads.execute(this::run);
        } catch (RejectedExecutionException e) {
            // The disk's pool is saturated, so sync on the calling thread.
            lock.unlock();
            try {
                run();
            } finally {
                lock.lock();
            }
        }
    }

    private void run() {
        while (begin()) {
            IOException failed = null;
            long start = ticker.nanos();
            try {
                dat.sync();
            } catch (IOException e) {
                failed = e;
            } catch (RuntimeException | Error e) {
                failed = new IOException("sync aborted by " + e, e);
            }
            end(ticker.since(start).toNanos(), failed);
        }
    }

    private boolean begin() {
        lock.lock();
        try {
            long remainingNanos = delayNanos;
            while (durable < requested && requested - durable < lastWaiting && remainingNanos > 0 && failure == null) {
                remainingNanos = awaitAppend(remainingNanos);
            }
            syncing = requested;
            running = durable < requested && failure == null;
            return running;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for another append and returns the remaining time. */
    @SuppressWarnings("WaitNotInLoop") // The caller rechecks the condition in a loop.
    private long awaitAppend(long nanos) {
        try {
            return enoughWaiting.awaitNanos(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private void end(long elapsedNanos, @Nullable IOException failed) {
        lock.lock();
        try {
            lastWaiting = requested - durable;
            delayNanos = Math.min(elapsedNanos / 2, maxDelayNanos);
            if (failed == null) {
                durable = syncing;
            } else {
                failure = failed;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
