package dev.kelpfs.client;

import dev.kelpfs.core.Backoff;
import java.time.Duration;
import java.util.Optional;

/**
 * Exponential backoff without jitter: delays grow by a factor of 1.5, from 0.1 s up to 6 s, until the timeout expires.
 */
record RetryPolicy(Duration timeout) {
    static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(6), 1.5);

    /**
     * Returns the delay before the next round, or empty to give up.
     *
     * @param failedRounds the number of failed rounds, at least 1
     * @param elapsed the time since the first attempt started
     */
    Optional<Duration> waitAfter(int failedRounds, Duration elapsed) {
        Duration remaining = timeout.minus(elapsed);
        if (remaining.isNegative() || remaining.isZero()) return Optional.empty();
        return Optional.of(TimeLimit.shorter(BACKOFF.after(failedRounds), remaining));
    }
}
