package dev.kelpfs.serving;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The shutdown deadline for in-flight requests, shared by all of a server's ports. The default expires before the ten
 * seconds after which containers are killed. Thread-safe.
 */
final class StopDeadline {
    private static final Duration USUAL = Duration.ofSeconds(9);
    /** Extra time for requests that arrive at the end of the pre-stop delay. */
    private static final Duration AFTER_PAUSE = Duration.ofSeconds(1);
    /** Minimum time granted even after the deadline, so that short requests can finish. */
    private static final Duration LEAST = Duration.ofMillis(100);

    private final Ticker ticker;
    private final AtomicReference<Long> startNanos = new AtomicReference<>();
    private volatile Duration limit = USUAL;

    StopDeadline(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Extends the deadline to cover a period during which the server keeps serving before its ports close. */
    void pauses(Duration time) {
        Duration whole = time.plus(AFTER_PAUSE);
        if (whole.compareTo(limit) > 0) limit = whole;
    }

    /** Starts the countdown. Idempotent. */
    void start() {
        startNanos.compareAndSet(null, ticker.nanos());
    }

    /** Returns the time remaining for in-flight requests, at least 100 ms. */
    Duration left() {
        Long start = startNanos.get();
        Duration left = start == null ? limit : limit.minus(ticker.since(start));
        return left.compareTo(LEAST) > 0 ? left : LEAST;
    }
}
