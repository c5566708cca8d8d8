package dev.kelpfs.cli.benchmark;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Records request latencies with a resolution of 0.1 ms. Values are exact up to 26 s, and have five significant
 * digits beyond that. Thread-safe. Source: docs/protocol/command-line.md, weed benchmark.
 */
final class Latencies {
    static final int[] PERCENTS = {50, 66, 75, 80, 90, 95, 98, 99, 100};

    private static final long NANOS_PER_BUCKET = 100_000;
    private static final double BUCKETS_PER_MILLI = 10;

    @GuardedBy("this")
    private final Histogram buckets = new Histogram(5);

    /** Latency statistics in milliseconds. */
    record Summary(double min, double average, double max, double deviation, Map<Integer, Double> percentiles) {}

    synchronized void add(long nanos) {
        buckets.recordValue(Math.max(0, nanos / NANOS_PER_BUCKET));
    }

    synchronized Summary summary() {
        long count = buckets.getTotalCount();
        if (count == 0) return new Summary(0, 0, 0, 0, Map.of());
        Map<Integer, Double> percentiles = new LinkedHashMap<>();
        for (int percent : PERCENTS) {
            // SeaweedFS rounds the rank down, whereas the histogram would round it up.
            long rank = Math.max(1, count * percent / 100);
            percentiles.put(percent, buckets.getValueAtPercentile(100 * (rank - 0.5) / count) / BUCKETS_PER_MILLI);
        }
        return new Summary(
                buckets.getMinValue() / BUCKETS_PER_MILLI,
                buckets.getMean() / BUCKETS_PER_MILLI,
                buckets.getMaxValue() / BUCKETS_PER_MILLI,
                buckets.getStdDeviation() / BUCKETS_PER_MILLI,
                percentiles);
    }
}
