package dev.kelpfs.sync.follow;

import java.util.TreeMap;

/**
 * Computes the restart offset: the time up to which every change has completed, even though changes complete out of
 * order. Not thread-safe.
 */
final class OffsetTracker {
    /** Number of in-flight changes by timestamp. */
    private final TreeMap<Long, Integer> unfinished = new TreeMap<>();

    private int pending;
    private long seenNanos;

    /**
     * Creates a tracker.
     *
     * @param startNanos time up to which every change has completed
     */
    OffsetTracker(long startNanos) {
        this.seenNanos = startNanos;
    }

    void begin(long timeNanos) {
        unfinished.merge(timeNanos, 1, Integer::sum);
        pending++;
        passed(timeNanos);
    }

    void finish(long timeNanos) {
        unfinished.computeIfPresent(timeNanos, (time, count) -> count == 1 ? null : count - 1);
        pending--;
    }

    /** Records that the log has been read up to this time. Changes that are not in flight count as complete. */
    void passed(long timeNanos) {
        seenNanos = Math.max(seenNanos, timeNanos);
    }

    /** Returns the offset in nanoseconds since the epoch. */
    long offsetNanos() {
        return unfinished.isEmpty() ? seenNanos : unfinished.firstKey() - 1;
    }

    int pending() {
        return pending;
    }
}
