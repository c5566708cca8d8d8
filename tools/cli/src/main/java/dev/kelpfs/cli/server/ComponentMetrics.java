package dev.kelpfs.cli.server;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.registry.PrometheusScrapeRequest;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One component's view of the process's metrics registry. It tracks the component's metrics, which must be unregistered
 * before the component can start again. Thread-safe.
 */
final class ComponentMetrics extends PrometheusRegistry {
    private final PrometheusRegistry shared;
    private final Queue<Runnable> removals = new ConcurrentLinkedQueue<>();

    ComponentMetrics(PrometheusRegistry shared) {
        this.shared = shared;
    }

    @Override
    public void register(Collector collector) {
        shared.register(collector);
        removals.add(() -> shared.unregister(collector));
    }

    @Override
    public void register(MultiCollector collector) {
        shared.register(collector);
        removals.add(() -> shared.unregister(collector));
    }

    @Override
    public void unregister(Collector collector) {
        shared.unregister(collector);
    }

    @Override
    public void unregister(MultiCollector collector) {
        shared.unregister(collector);
    }

    /** Unregisters only this component's metrics. */
    @Override
    public void clear() {
        for (Runnable removal = removals.poll(); removal != null; removal = removals.poll()) removal.run();
    }

    // The overloads without a request call these two.
    @Override
    public MetricSnapshots scrape(@Nullable PrometheusScrapeRequest request) {
        return shared.scrape(request);
    }

    @Override
    public MetricSnapshots scrape(Predicate<String> names, @Nullable PrometheusScrapeRequest request) {
        return shared.scrape(names, request);
    }
}
