package dev.kelpfs.storage.volume;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.BatchWindow;
import dev.kelpfs.core.Ticker;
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
 * <p>A sync waits briefly for the writers that the previous one served ({@link BatchWindow}).
 *
 * <p>After the first failed sync, all waiting and future appends fail, because the on-disk state is unknown and a
 * retried sync could falsely report success.
 */
final class GroupSync {
    private static final double DELAY_RATIO = 0.5;
    private static final Duration MAX_DELAY = Duration.ofMillis(10);

    /** Makes everything written so far durable. */
    @FunctionalInterface
    interface Target {
        void sync() throws IOException;
    }

    private final Target dat;
    private final Executor diskThreads;
    private final BatchWindow window;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @GuardedBy("lock")
    private long requested;

    @GuardedBy("lock")
    private long syncing;

    @GuardedBy("lock")
    private long durable;

    @GuardedBy("lock")
    private boolean running;

    @GuardedBy("lock")
    private @Nullable IOException failure;

    GroupSync(Target dat, Executor diskThreads, Ticker ticker) {
        this(dat, diskThreads, ticker, MAX_DELAY);
    }

    /**
     * Creates the group sync.
     *
     * @param maxDelay upper bound on the sync delay, regardless of how long the last sync took
     */
    GroupSync(Target dat, Executor diskThreads, Ticker ticker, Duration maxDelay) {
        this.dat = dat;
        this.diskThreads = diskThreads;
        this.window = new BatchWindow(ticker, DELAY_RATIO, maxDelay);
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
            window.join();
            if (!running) {
                running = true;
                start();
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

            try {
                dat.sync();
            } catch (IOException e) {
                failed = e;
            } catch (RuntimeException | Error e) {
                failed = new IOException("sync aborted by " + e, e);
            }
            window.endBatch();
            end(failed);
        }
    }

    private boolean begin() {
        lock.lock();
        try {
            running = durable < requested && failure == null;
            if (!running) return false;
        } finally {
            lock.unlock();
        }
        window.beginBatch();
        lock.lock();
        try {
            syncing = requested;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void end(@Nullable IOException failed) {
        lock.lock();
        try {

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
