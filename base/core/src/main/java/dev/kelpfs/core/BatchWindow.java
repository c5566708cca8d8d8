package dev.kelpfs.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Decides when the next batch of a group commit starts. Callers that are served together tend to return together, so a
 * batch waits for as many callers as were waiting when the previous batch ended, including those that it served.
 * Without this delay, they would split into small groups that each pay the fixed cost of a batch. The delay is limited
 * to a multiple of the previous batch's duration, and a single caller is never delayed.
 *
 * <p>Thread-safe, but only one batch may be open at a time.
 */
public final class BatchWindow {
    private final Ticker ticker;
    private final double delayRatio;
    private final long maxDelayNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition isFull = lock.newCondition();

    /** The callers that have arrived since the last batch began. */
    @GuardedBy("lock")
    private int waiting;

    /** The number of callers in the last batch. */
    @GuardedBy("lock")
    private int served;

    @GuardedBy("lock")
    private int expected;

    @GuardedBy("lock")
    private long startNanos;

    @GuardedBy("lock")
    private long delayNanos;

    /**
     * Creates a window.
     *
     * @param delayRatio the longest delay relative to the duration of the previous batch
     * @param maxDelay the longest delay, however long the previous batch took
     */
    public BatchWindow(Ticker ticker, double delayRatio, Duration maxDelay) {
        this.ticker = ticker;
        this.delayRatio = delayRatio;
        this.maxDelayNanos = maxDelay.toNanos();
    }

    /** Returns a window that never delays a batch. */
    public static BatchWindow immediate() {
        return new BatchWindow(() -> 0, 0, Duration.ZERO);
    }

    /** Counts a caller for the next batch. Never waits for a batch. */
    public void join() {
        lock.lock();
        try {
            if (++waiting == expected) isFull.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the next batch should start. An interrupt ends the wait, and remains set. */
    public void beginBatch() {
        lock.lock();
        try {
            try {
                long remainingNanos = delayNanos;
                while (waiting < expected && remainingNanos > 0) remainingNanos = isFull.awaitNanos(remainingNanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            served = waiting;
            waiting = 0;
            expected = 0;
            startNanos = ticker.nanos();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the batch. Call this before its callers continue, so that none of them is counted twice. */
    public void endBatch() {
        lock.lock();
        try {
            expected = served + waiting > 1 ? served + waiting : 0;
            delayNanos = Math.min((long) ((ticker.nanos() - startNanos) * delayRatio), maxDelayNanos);
        } finally {
            lock.unlock();
        }
    }
}
