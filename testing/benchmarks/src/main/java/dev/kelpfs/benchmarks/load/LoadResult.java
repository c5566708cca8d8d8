package dev.kelpfs.benchmarks.load;

import java.time.Duration;

/**
 * The result of a load run.
 *
 * @param requests number of responses
 * @param failures number of responses other than 2xx and 3xx, plus broken connections and timeouts
 * @param elapsed time from the first request to the last response
 * @param p50Nanos median latency
 * @param p99Nanos 99th percentile latency
 */
public record LoadResult(long requests, long failures, Duration elapsed, long p50Nanos, long p99Nanos) {
    public LoadResult {
        if (requests < 0 || failures < 0) throw new IllegalArgumentException("counts must not be negative");
    }

    /** Returns the number of responses per second. */
    public double perSecond() {
        return requests / (elapsed.toNanos() / 1e9);
    }
}
