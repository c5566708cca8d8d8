package dev.kelpfs.rpc;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long servers have not answered, over all requests to them. A server whose own clients wait uses it to fail soon: the first requests
 * of an outage are tried again for a while, and later ones do not begin to wait anew. Safe for all threads.
 */
public final class Outage {
    /** After such a pause nobody knows whether the servers were away all the time. */
    private static final Duration FORGOTTEN = Duration.ofSeconds(30);

    private record Period(long startNanos, long latestNanos) {}

    private final Ticker ticker;
    private volatile @Nullable Period period;

    public Outage(Ticker ticker) {
        this.ticker = ticker;
    }

    /** A server has answered, whatever it said. */
    public void end() {
        // Looked at first, so that the answers of servers that are well do not wait for each other.
        if (period == null) return;
        synchronized (this) {
            period = null;
        }
    }

    /** All servers were tried once more, in vain. @return for how long that has been so */
    public synchronized Duration lasts() {
        long now = ticker.nanos();
        Period known = period;
        long start = known == null || now - known.latestNanos > FORGOTTEN.toNanos() ? now : known.startNanos;
        period = new Period(start, now);
        return Duration.ofNanos(now - start);
    }
}
