package dev.kelpfs.rpc;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long a set of servers has been unreachable, across all requests. Used to fail fast during a long outage:
 * early requests are retried for a while, but later requests do not get a fresh retry period. Thread-safe.
 */
public final class Outage {
    /**
     * If no attempt is made for this long, the next failure starts a new outage, because the servers may have recovered
     * in between.
     */
    private static final Duration RESET_AFTER = Duration.ofSeconds(30);

    private record Period(long startNanos, long latestNanos) {}

    private final Ticker ticker;
    private volatile @Nullable Period period;

    public Outage(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Ends the outage. Called when a server sends any response. */
    public void end() {
        // Check without the lock first, so that responses from healthy servers do not contend.
        if (period == null) return;
        synchronized (this) {
            period = null;
        }
    }

    /**
     * Records that another attempt failed on every server.
     *
     * @return the duration of the outage so far
     */
    public synchronized Duration recordFailure() {
        long now = ticker.nanos();
        Period current = period;
        long start = current == null || now - current.latestNanos > RESET_AFTER.toNanos() ? now : current.startNanos;
        period = new Period(start, now);
        return Duration.ofNanos(now - start);
    }
}
