package dev.kelpfs.cli.sync;

import dev.kelpfs.serving.MetricFactory;
import dev.kelpfs.sync.follow.FollowerStatus;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Metrics for change followers such as {@code filer.sync}, computed at scrape time. The offset metric keeps its
 * SeaweedFS name.
 */
public final class FollowerMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    private final MetricFactory factory;
    private final Supplier<List<FollowerStatus>> followers;

    private FollowerMetrics(PrometheusRegistry registry, Supplier<List<FollowerStatus>> followers) {
        this.factory = new MetricFactory(registry, "");
        this.followers = followers;
    }

    public static void register(PrometheusRegistry registry, Supplier<List<FollowerStatus>> followers) {
        FollowerMetrics metrics = new FollowerMetrics(registry, followers);
        CounterWithCallback.builder()
                .name("kelp_sync_applied_total")
                .help("changes applied to the target")
                .labelNames("source", "target")
                .callback(out -> followers
                        .get()
                        .forEach(follower ->
                                out.call((double) follower.applied(), follower.source(), follower.target())))
                .register(registry);
        metrics.gauge("kelp_sync_pending", "changes read but not yet applied", FollowerStatus::pending);
        metrics.gauge(
                "kelp_sync_failed_paths",
                "paths whose last change failed and is being retried",
                FollowerStatus::failed);
        metrics.gauge(
                "kelp_sync_lag_seconds",
                "age of the oldest unapplied change",
                status -> status.lag().toNanos() / NANOS_PER_SECOND);
        metrics.gauge(
                "kelp_sync_waits",
                "1 while the source or target is unavailable",
                status -> status.problem().isEmpty() ? 0 : 1);
        metrics.factory.gauge(
                "SeaweedFS_filerSync_sync_offset",
                "timestamp up to which changes have been applied, in nanoseconds",
                out -> followers
                        .get()
                        .forEach(follower -> out.call(
                                (double) follower.offsetNanos(),
                                follower.source(),
                                follower.target(),
                                follower.clientName(),
                                follower.directory())),
                "sourceFiler",
                "targetFiler",
                "clientName",
                "path");
    }

    private void gauge(String name, String help, ToDoubleFunction<FollowerStatus> value) {
        factory.gauge(
                name,
                help,
                out -> followers
                        .get()
                        .forEach(follower ->
                                out.call(value.applyAsDouble(follower), follower.source(), follower.target())),
                "source",
                "target");
    }
}
