package dev.kelpfs.serving;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The shutdown deadline for in-flight requests, shared by all of a server's ports. The default stays below the ten
 * seconds after which container runtimes kill a process. Thread-safe.
 */
final class StopDeadline {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(9);
    /** Extra time for requests that arrive at the end of the pre-stop delay. */
    private static final Duration POST_DELAY_GRACE = Duration.ofSeconds(1);
    /** Minimum time granted even after the deadline, so that short requests can finish. */
    private static final Duration MIN_REMAINING = Duration.ofMillis(100);

    private final Ticker ticker;
    private final AtomicReference<Long> startNanos = new AtomicReference<>();
    private volatile Duration limit = DEFAULT_TIMEOUT;

    StopDeadline(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Extends the deadline to cover a period during which the server keeps serving before its ports close. */
    void extendForDelay(Duration time) {
        Duration total = time.plus(POST_DELAY_GRACE);
        if (total.compareTo(limit) > 0) limit = total;
    }

    /** Starts the countdown. Idempotent. */
    void start() {
        startNanos.compareAndSet(null, ticker.nanos());
    }

    /** Returns the time remaining for in-flight requests, at least 100 ms. */
    Duration remaining() {
        Long start = startNanos.get();
        Duration remaining = start == null ? limit : limit.minus(ticker.since(start));
        return remaining.compareTo(MIN_REMAINING) > 0 ? remaining : MIN_REMAINING;
    }
}
