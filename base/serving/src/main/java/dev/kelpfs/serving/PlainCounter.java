package dev.kelpfs.serving;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * A counter without the {@code _total} suffix. The Prometheus library adds that suffix to its own counters, but
 * SeaweedFS dashboards expect names without it. Thread-safe.
 */
public final class PlainCounter implements Collector {
    private final String name;
    private final String help;
    private final Map<Labels, LongAdder> counts = new ConcurrentHashMap<>();

    /**
     * Creates a counter, which must be registered before use.
     *
     * @param name the metric name, without a suffix
     */
    public PlainCounter(String name, String help) {
        this.name = name;
        this.help = help;
    }

    /** Returns the series for the given labels. Hot paths should cache it. */
    public LongAdder series(Labels labels) {
        return counts.computeIfAbsent(labels, _ -> new LongAdder());
    }

    /**
     * Counts an event.
     *
     * @param labels alternating label names and values
     */
    public void increment(String... labels) {
        series(Labels.of(labels)).increment();
    }

    @Override
    public MetricSnapshot collect() {
        UnknownSnapshot.Builder snapshot = UnknownSnapshot.builder().name(name).help(help);
        counts.forEach((labels, count) -> snapshot.dataPoint(UnknownDataPointSnapshot.builder()
                .labels(labels)
                .value((double) count.sum())
                .build()));
        return snapshot.build();
    }
}
