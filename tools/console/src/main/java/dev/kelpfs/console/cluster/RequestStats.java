package dev.kelpfs.console.cluster;

import dev.kelpfs.serving.RequestTotals;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Computes request rates and latencies from the deltas of all processes' totals. Not thread-safe. */
final class RequestStats {
    private static final double P50 = 0.5;
    private static final double P99 = 0.99;
    private static final double MILLIS = 1000;

    private Map<String, RequestTotals> before = new HashMap<>();

    /**
     * Writes the request metrics since the last call into the row. A newly seen process is counted from the next call
     * on.
     *
     * @param all the totals; several servers may report the same process
     * @param seconds time since the last call
     */
    void measure(Collection<RequestTotals> all, double seconds, double[] row) {
        Map<String, RequestTotals> now = new HashMap<>();
        all.forEach(each -> now.put(each.process(), each));
        double reads = 0;
        double writes = 0;
        double errors = 0;
        TreeMap<Double, Double> times = new TreeMap<>();
        for (RequestTotals each : now.values()) {
            RequestTotals last = before.getOrDefault(each.process(), each);
            reads += Math.max(0, each.reads() - last.reads());
            writes += Math.max(0, each.writes() - last.writes());
            errors += Math.max(0, each.errors() - last.errors());
            each.times()
                    .forEach((bound, count) -> times.merge(
                            bound, Math.max(0, count - last.times().getOrDefault(bound, 0.0)), Double::sum));
        }
        before = now;
        if (now.isEmpty()) return;
        row[ChartMetric.READS.ordinal()] = reads / seconds;
        row[ChartMetric.WRITES.ordinal()] = writes / seconds;
        row[ChartMetric.ERRORS.ordinal()] = errors / seconds;
        row[ChartMetric.P50_MILLIS.ordinal()] = quantile(times, P50);
        row[ChartMetric.P99_MILLIS.ordinal()] = quantile(times, P99);
    }

    /** Returns a latency quantile in milliseconds, or NaN if there were no requests. */
    static double quantile(NavigableMap<Double, Double> times, double fraction) {
        double all = times.values().stream().mapToDouble(Double::doubleValue).sum();
        double left = all * fraction;
        double lower = 0;
        for (Map.Entry<Double, Double> bucket : times.entrySet()) {
            if (bucket.getValue() >= left && all > 0) {
                double upper = Double.isInfinite(bucket.getKey()) ? lower : bucket.getKey();
                return MILLIS * (lower + (upper - lower) * left / bucket.getValue());
            }
            left -= bucket.getValue();
            lower = Double.isInfinite(bucket.getKey()) ? lower : bucket.getKey();
        }
        return Double.NaN;
    }
}
