package dev.kelpfs.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Decides how long a request may take before a second one is sent elsewhere: three times the median of the recent
 * successful requests, and at least {@link #MIN}. One silent server does not move the median, because the requests that
 * succeed are still fast. Overload does, so an overloaded cluster is not sent every request twice. Thread-safe.
 *
 * <p>Source: Dean and Barroso, The Tail at Scale, 2013.
 */
final class HedgeDelay {
    static final Duration MIN = Duration.ofMillis(500);

    /** The delay of a client's first requests, which also open connections and load classes. */
    private static final Duration INITIAL = Duration.ofSeconds(1);

    private static final int MEDIAN_FACTOR = 3;
    private static final int SAMPLES = 32;

    private final AtomicLongArray latencyNanos = new AtomicLongArray(SAMPLES);
    private final AtomicLong recorded = new AtomicLong();

    /** Records the latency of a successful request. */
    void record(Duration latency) {
        latencyNanos.set((int) (recorded.getAndIncrement() % SAMPLES), latency.toNanos());
    }

    /** Returns the current delay. */
    Duration current() {
        long[] samples = new long[(int) Math.min(recorded.get(), SAMPLES)];
        if (samples.length == 0) return INITIAL;
        Arrays.setAll(samples, latencyNanos::get);
        Arrays.sort(samples);
        return TimeLimit.longer(MIN, Duration.ofNanos(samples[(samples.length - 1) / 2] * MEDIAN_FACTOR));
    }

    /**
     * Returns the result of the next attempt to finish, or empty once the delay has passed.
     *
     * @param allowance added to the delay
     */
    <R> Optional<R> await(Race<R> race, Duration allowance) throws KelpException {
        // Nearly all requests finish within the minimum, and do not pay for sorting the samples.
        Optional<R> result = race.next(MIN.plus(allowance));
        return result.isPresent() ? result : race.next(current().minus(MIN));
    }
}
