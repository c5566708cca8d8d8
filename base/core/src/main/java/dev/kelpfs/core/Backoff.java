package dev.kelpfs.core;

import java.time.Duration;

/**
 * Exponential backoff without jitter. Immutable.
 *
 * @param initial the delay after the first failure
 * @param max the longest delay
 * @param multiplier the factor by which each further failure increases the delay
 */
public record Backoff(Duration initial, Duration max, double multiplier) {
    /** Returns a backoff that doubles with each failure. */
    public static Backoff doubling(Duration initial, Duration max) {
        return new Backoff(initial, max, 2);
    }

    /** Returns the delay after this many consecutive failures. A count below one is treated as one. */
    public Duration after(int failures) {
        double nanos = initial.toNanos() * Math.pow(multiplier, Math.max(1, failures) - 1.0);
        return nanos < max.toNanos() ? Duration.ofNanos((long) nanos) : max;
    }
}
