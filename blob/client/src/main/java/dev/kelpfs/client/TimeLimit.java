package dev.kelpfs.client;

import dev.kelpfs.core.Ticker;
import java.time.Duration;

/**
 * The overall time budget of one operation, across all servers that it contacts. Immutable.
 *
 * <p>Each step gets a share of the remaining time, so that an unresponsive server leaves time for the others.
 */
final class TimeLimit {
    /** A read fails once no server has sent anything for this long, unless the client's retry timeout is longer. */
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    /** Minimum time per step, so that steps near the end of the budget can still succeed. */
    private static final Duration MIN_STEP = Duration.ofSeconds(1);

    private final Ticker ticker;
    private final long startNanos;
    private final Duration length;

    private TimeLimit(Ticker ticker, Duration length) {
        this.ticker = ticker;
        this.startNanos = ticker.nanos();
        this.length = length;
    }

    /** Starts the time budget for a read. It covers the time to first byte, not the transfer of the body. */
    static TimeLimit ofRead(ClientOptions options) {
        return new TimeLimit(options.ticker(), longer(options.retryTimeout(), IDLE_TIMEOUT));
    }

    /** Starts the budget for an upload, excluding transfer time. */
    static TimeLimit ofUpload(ClientOptions options) {
        return new TimeLimit(options.ticker(), longer(options.retryTimeout(), options.requestTimeout()));
    }

    static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /**
     * Returns a nested budget that starts now.
     *
     * @param max the upper bound on its length
     */
    TimeLimit atMost(Duration max) {
        return new TimeLimit(ticker, shorter(remaining(), max));
    }

    /** Returns the remaining time, or zero if it has expired. */
    Duration remaining() {
        Duration remaining = length.minus(ticker.since(startNanos));
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }

    /**
     * Returns the timeout for the next step: an equal share of the remaining time.
     *
     * @param steps the number of remaining steps, including this one
     * @param max the upper bound on the result
     */
    Duration share(int steps, Duration max) {
        return shorter(longer(Duration.ofNanos(remaining().toNanos() / steps), MIN_STEP), max);
    }
}
