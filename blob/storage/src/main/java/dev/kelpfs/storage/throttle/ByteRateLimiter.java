package dev.kelpfs.storage.throttle;

import dev.kelpfs.core.Ticker;

/**
 * Limits throughput in bytes per second by making callers sleep when they exceed the rate. Idle time accrues up to 100
 * ms of burst credit. Not thread-safe.
 */
public final class ByteRateLimiter {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long MAX_BURST_NANOS = NANOS_PER_SECOND / 10;
    private static final long MAX_SLEEP_NANOS = NANOS_PER_SECOND / 10;

    private final long bytesPerSecond;
    private final Ticker ticker;
    private final Sleeper sleeper;
    private final Checkpoint checkpoint;
    private long dueNanos;

    /**
     * Creates a limiter.
     *
     * @param bytesPerSecond 0 for no limit
     */
    public ByteRateLimiter(long bytesPerSecond, Ticker ticker, Sleeper sleeper, Checkpoint checkpoint) {
        this.bytesPerSecond = bytesPerSecond;
        this.ticker = ticker;
        this.sleeper = sleeper;
        this.checkpoint = checkpoint;
        this.dueNanos = ticker.nanos();
    }

    /** Throws if the work was cancelled. */
    @FunctionalInterface
    public interface Checkpoint {
        void check() throws WorkCancelledException;
    }

    /** Charges the bytes against the rate limit, sleeping as long as needed to stay within it. */
    public void acquire(long bytes) throws WorkCancelledException {
        if (bytesPerSecond == 0) return;
        long now = ticker.nanos();
        if (dueNanos - now < -MAX_BURST_NANOS) dueNanos = now - MAX_BURST_NANOS;
        dueNanos += (long) ((double) bytes / bytesPerSecond * NANOS_PER_SECOND);
        // Skip very short sleeps, whose overhead is too high.
        if (dueNanos - now < MAX_BURST_NANOS / 10) return;
        try {
            for (long remaining = dueNanos - now; remaining > 0; remaining = dueNanos - ticker.nanos()) {
                checkpoint.check();
                sleeper.nanos(Math.min(remaining, MAX_SLEEP_NANOS));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WorkCancelledException();
        }
    }
}
