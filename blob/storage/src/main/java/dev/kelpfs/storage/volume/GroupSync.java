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
 * Makes appends of one volume durable, many with one sync: appends that arrive during a sync wait for the next one,
 * which covers them all. Syncs run on the disk's threads, outside the write lock, and those of different volumes
 * overlap.
 *
 * <p>Writers that were answered together tend to send their next writes together. So a sync is delayed until as many
 * appends wait as at the end of the last one, but at most for half the time that the last one took. Without this delay
 * a few writers would split into two groups that take turns, and each sync would serve only half of them. A single
 * writer is never delayed.
 *
 * <p>After the first failed sync all waiting and all later appends fail: the state on the disk is unknown then, and
 * another sync could wrongly succeed.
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

    // Guarded by the lock.
    @GuardedBy("lock")
    private long requested;
    @GuardedBy("lock")
    private long syncing;
    @GuardedBy("lock")
    private long durable;
    @GuardedBy("lock")
    private boolean running;
    /** How many appends waited when the last sync ended, including those that it served. */
    @GuardedBy("lock")
    private long lastWaiting;
    /** The longest delay of the next sync while it waits for more appends. */
    @GuardedBy("lock")
    private long delayNanos;
    @GuardedBy("lock")
    private @Nullable IOException failure;

    GroupSync(DiskFile dat, Executor diskThreads, Ticker ticker) {
        this(dat, diskThreads, ticker, MAX_DELAY);
    }

    /** @param maxDelay upper bound for the delay of a sync, however long the last one took */
    GroupSync(DiskFile dat, Executor diskThreads, Ticker ticker, Duration maxDelay) {
        this.dat = dat;
        this.diskThreads = diskThreads;
        this.ticker = ticker;
        this.maxDelayNanos = maxDelay.toNanos();
    }

    /**
     * Returns when everything that was written to the file before the call is durable.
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
            if (durable < ticket && failure != null) throw new IOException("sync failed: " + failure.getMessage(), failure);
        } finally {
            lock.unlock();
        }
    }

    private void start() {
        try {
            diskThreads.execute(this::run);
        } catch (RejectedExecutionException noThread) {
            // All threads of the disk are busy, so the calling thread syncs itself.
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
            } catch (IOException broken) {
                failed = broken;
            } catch (RuntimeException | Error unexpected) {
                failed = new IOException("sync aborted by " + unexpected, unexpected);
            }
            end(ticker.since(start).toNanos(), failed);
        }
    }

    private boolean begin() {
        lock.lock();
        try {
            long left = delayNanos;
            while (durable < requested && requested - durable < lastWaiting && left > 0 && failure == null) {
                left = awaitAppend(left);
            }
            syncing = requested;
            running = durable < requested && failure == null;
            return running;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for another append; returns the time that is left. */
    @SuppressWarnings("WaitNotInLoop") // The caller loops.
    private long awaitAppend(long nanos) {
        try {
            return enoughWaiting.awaitNanos(nanos);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private void end(long tookNanos, @Nullable IOException failed) {
        lock.lock();
        try {
            lastWaiting = requested - durable;
            delayNanos = Math.min(tookNanos / 2, maxDelayNanos);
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
