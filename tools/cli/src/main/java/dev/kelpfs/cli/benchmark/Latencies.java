package dev.kelpfs.cli.benchmark;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Records request latencies with a resolution of 0.1 ms, in a histogram up to one second and in an overflow list beyond
 * that. Thread-safe. Source: docs/protocol/command-line.md, weed benchmark.
 */
final class Latencies {
    static final int[] PERCENTS = {50, 66, 75, 80, 90, 95, 98, 99, 100};
    private static final int BUCKETS = 10_000;
    private static final long NANOS_PER_BUCKET = 100_000;
    private static final double BUCKETS_PER_MILLI = 10;

    @GuardedBy("this")
    private final long[] buckets = new long[BUCKETS];

    @GuardedBy("this")
    private long[] overflow = new long[16];

    @GuardedBy("this")
    private int overflowCount;

    @GuardedBy("this")
    private long count;

    @GuardedBy("this")
    private long sum;

    @GuardedBy("this")
    private double sumOfSquares;

    @GuardedBy("this")
    private long min = Long.MAX_VALUE;

    @GuardedBy("this")
    private long max;

    /** Latency statistics in milliseconds. */
    record Summary(double min, double average, double max, double deviation, Map<Integer, Double> percentiles) {}

    synchronized void add(long nanos) {
        long bucket = Math.max(0, nanos / NANOS_PER_BUCKET);
        count++;
        sum += bucket;
        sumOfSquares += (double) bucket * bucket;
        min = Math.min(min, bucket);
        max = Math.max(max, bucket);
        if (bucket < BUCKETS) {
            buckets[(int) bucket]++;
        } else {
            if (overflowCount == overflow.length) overflow = Arrays.copyOf(overflow, overflowCount * 2);
            overflow[overflowCount++] = bucket;
        }
    }

    synchronized Summary summary() {
        if (count == 0) return new Summary(0, 0, 0, 0, Map.of());
        double average = (double) sum / count;
        double variance = Math.max(0, sumOfSquares / count - average * average);
        return new Summary(
                min / BUCKETS_PER_MILLI,
                average / BUCKETS_PER_MILLI,
                max / BUCKETS_PER_MILLI,
                Math.sqrt(variance) / BUCKETS_PER_MILLI,
                percentiles());
    }

    @GuardedBy("this")
    private Map<Integer, Double> percentiles() {
        long[] tail = Arrays.copyOf(overflow, overflowCount);
        Arrays.sort(tail);
        Map<Integer, Double> found = new LinkedHashMap<>();
        for (int percent : PERCENTS) {
            long targetRank = Math.max(1, count * percent / 100);
            found.put(percent, valueAt(targetRank, tail) / BUCKETS_PER_MILLI);
        }
        return found;
    }

    /** Returns the {@code rank}-th smallest latency, in units of 0.1 ms. */
    @GuardedBy("this")
    private long valueAt(long rank, long[] tail) {
        long countSoFar = 0;
        for (int i = 0; i < BUCKETS; i++) {
            countSoFar += buckets[i];
            if (countSoFar >= rank) return i;
        }
        return tail[(int) Math.min(tail.length - 1, rank - countSoFar - 1)];
    }
}
