package dev.kelpfs.serving;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.Consumer;

/**
 * Creates and registers metrics whose names share a prefix. Exemplars are off, because they cost time on every update.
 * Thread-safe.
 */
public record MetricFactory(PrometheusRegistry registry, String prefix) {
    /** Registers a counter, whose name gets the suffix {@code _total}. */
    public Counter counter(String name, String help, String... labels) {
        return Counter.builder()
                .name(prefix + name)
                .help(help)
                .withoutExemplars()
                .labelNames(labels)
                .register(registry);
    }

    /** Registers a counter whose name is exported unchanged. */
    public PlainCounter plainCounter(String name, String help) {
        PlainCounter counter = new PlainCounter(prefix + name, help);
        registry.register(counter);
        return counter;
    }

    /** Registers a histogram whose upper bounds double from {@code firstBound}. */
    public Histogram histogram(String name, String help, double firstBound, int buckets, String... labels) {
        return Histogram.builder()
                .name(prefix + name)
                .help(help)
                .classicOnly()
                .classicExponentialUpperBounds(firstBound, 2, buckets)
                .withoutExemplars()
                .labelNames(labels)
                .register(registry);
    }

    /** Registers a gauge whose values are computed at each scrape. */
    public void gauge(String name, String help, Consumer<GaugeWithCallback.Callback> values, String... labels) {
        GaugeWithCallback.builder()
                .name(prefix + name)
                .help(help)
                .labelNames(labels)
                .callback(values)
                .register(registry);
    }
}
