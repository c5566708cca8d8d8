package dev.kelpfs.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Exponential backoff without jitter: delays grow by a factor of 1.5, from 0.1 s up to 6 s, until the timeout expires.
 */
record RetryPolicy(Duration timeout) {
    private static final long FIRST_WAIT_MILLIS = 100;
    private static final long MAX_WAIT_MILLIS = 6_000;

    /**
     * Returns the delay before the next round, or empty to give up.
     *
     * @param failedRounds the number of failed rounds, at least 1
     * @param elapsed the time since the first attempt started
     */
    Optional<Duration> waitAfter(int failedRounds, Duration elapsed) {
        Duration remaining = timeout.minus(elapsed);
        if (remaining.isNegative() || remaining.isZero()) return Optional.empty();
        return Optional.of(TimeLimit.shorter(delayAfter(failedRounds), remaining));
    }

    /** Returns the delay after the given number of failed rounds, regardless of any timeout. */
    static Duration delayAfter(int failedRounds) {
        double wait = FIRST_WAIT_MILLIS * Math.pow(1.5, failedRounds - 1.0);
        return Duration.ofMillis((long) Math.min(wait, MAX_WAIT_MILLIS));
    }
}
