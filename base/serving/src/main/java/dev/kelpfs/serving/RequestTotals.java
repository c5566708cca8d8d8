package dev.kelpfs.serving;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Totals of the client requests that a process has served since startup. Immutable.
 *
 * <p>The text form is a line with the id, reads, writes and errors, followed by one line per latency bucket, with
 * space-separated fields.
 *
 * @param process a unique process id; all servers in a process share the same totals
 * @param errors requests that failed with a server error; they are also counted as reads or writes
 * @param times request counts by latency bucket upper bound, in seconds
 */
public record RequestTotals(String process, double reads, double writes, double errors, Map<Double, Double> times) {
    /**
     * Metric prefixes of the client-facing servers. Volume server requests are counted only if these servers have
     * handled none, to avoid counting the same client request twice.
     */
    private static final List<String> FRONTEND_PREFIXES = List.of("SeaweedFS_s3_", "SeaweedFS_filer_");

    private static final List<String> BACKEND_PREFIXES = List.of("SeaweedFS_volumeServer_");
    private static final int SERVER_ERROR = 500;

    public RequestTotals {
        times = Map.copyOf(times);
    }

    static RequestTotals of(String process, PrometheusRegistry registry) {
        RequestTotals front = count(process, registry, FRONTEND_PREFIXES);
        return front.reads + front.writes > 0 ? front : count(process, registry, BACKEND_PREFIXES);
    }

    private static RequestTotals count(String process, PrometheusRegistry registry, List<String> prefixes) {
        double[] sums = new double[3];
        Map<Double, Double> times = new TreeMap<>();
        for (MetricSnapshot metric :
                registry.scrape(name -> prefixes.stream().anyMatch(prefix -> name.startsWith(prefix + "request")))) {
            if (metric instanceof CounterSnapshot counter) {
                counter.getDataPoints().forEach(point -> add(sums, point.getLabels(), point.getValue()));
            } else if (metric instanceof HistogramSnapshot histogram) {
                histogram.getDataPoints().forEach(point -> {
                    for (ClassicHistogramBucket bucket : point.getClassicBuckets()) {
                        times.merge(bucket.getUpperBound(), (double) bucket.getCount(), Double::sum);
                    }
                });
            }
        }
        return new RequestTotals(process, sums[0], sums[1], sums[2], times);
    }

    private static void add(double[] sums, Labels labels, double requests) {
        String type = labels.get("type");
        String code = labels.get("code");
        if (type == null || code == null) return;
        boolean isRead = type.startsWith("GET") || type.startsWith("HEAD") || type.startsWith("LIST");
        sums[isRead ? 0 : 1] += requests;
        if (Integer.parseInt(code) >= SERVER_ERROR) sums[2] += requests;
    }

    String text() {
        return process + " " + reads + " " + writes + " " + errors
                + times.entrySet().stream()
                        .map(time -> "\n" + time.getKey() + " " + time.getValue())
                        .collect(Collectors.joining());
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static RequestTotals parse(String text) {
        List<String[]> lines = text.lines().map(line -> line.split(" ")).toList();
        if (lines.isEmpty()
                || lines.getFirst().length != 4
                || lines.stream().skip(1).anyMatch(line -> line.length != 2)) {
            throw new IllegalArgumentException("malformed request totals");
        }
        String[] first = lines.getFirst();
        return new RequestTotals(
                first[0],
                Double.parseDouble(first[1]),
                Double.parseDouble(first[2]),
                Double.parseDouble(first[3]),
                lines.stream()
                        .skip(1)
                        .collect(Collectors.toMap(line -> Double.valueOf(line[0]), line -> Double.valueOf(line[1]))));
    }
}
