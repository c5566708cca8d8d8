package dev.kelpfs.storage.throttle;

import dev.kelpfs.core.Ticker;

/**
 * Limits throughput in bytes per second. Each byte has a due time, and callers that are ahead of schedule sleep. Unused
 * time accrues as burst credit of at most a tenth of a second. Not thread-safe.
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

    /** Accounts for these bytes and sleeps until all bytes so far are due. */
    public void acquire(long bytes) throws WorkCancelledException {
        if (bytesPerSecond == 0) return;
        long now = ticker.nanos();
        if (dueNanos - now < -MAX_BURST_NANOS) dueNanos = now - MAX_BURST_NANOS;
        dueNanos += (long) ((double) bytes / bytesPerSecond * NANOS_PER_SECOND);
        // Very short sleeps have too much overhead.
        if (dueNanos - now < MAX_BURST_NANOS / 10) return;
        try {
            for (long remaining = dueNanos - now; remaining > 0; remaining = dueNanos - ticker.nanos()) {
                checkpoint.check();
                sleeper.nanos(Math.min(remaining, MAX_SLEEP_NANOS));
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new WorkCancelledException();
        }
    }
}
