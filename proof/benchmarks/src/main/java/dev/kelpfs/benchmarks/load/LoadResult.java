package dev.kelpfs.benchmarks.load;

import java.time.Duration;

/**
 * The result of a load.
 *
 * @param requests number of responses
 * @param failures number of responses other than 2xx and 3xx, broken connections and timeouts
 * @param elapsed from the first request to the last response
 * @param p50Nanos median response time
 * @param p99Nanos 99th percentile of the response times
 */
public record LoadResult(long requests, long failures, Duration elapsed, long p50Nanos, long p99Nanos) {
    public LoadResult {
        if (requests < 0 || failures < 0) throw new IllegalArgumentException("counts must not be negative");
    }

    /** Responses per second. */
    public double perSecond() {
        return requests / (elapsed.toNanos() / 1e9);
    }
}
