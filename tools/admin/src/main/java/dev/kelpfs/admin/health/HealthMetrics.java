package dev.kelpfs.admin.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.core.Ticker;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports {@link Health} to Prometheus. A scrape starts a check and waits briefly for it. If servers are slow to
 * respond, it reports the previous result instead, so that the process's other metrics are not held up. Thread-safe.
 */
public final class HealthMetrics implements MultiCollector {
    private static final Logger LOG = LoggerFactory.getLogger(HealthMetrics.class);
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private record Result(Health health, long startNanos) {}

    private final MasterRpc masters;
    private final Ticker ticker;
    private volatile @Nullable Result last;

    @GuardedBy("this")
    private @Nullable Thread running;

    public HealthMetrics(MasterRpc masters, Ticker ticker) {
        this.masters = masters;
        this.ticker = ticker;
    }

    @Override
    public MetricSnapshots collect() {
        try {
            if (!start().join(MAX_WAIT)) LOG.debug("the health check is still running");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Result result = last;
        if (result == null) return MetricSnapshots.of();
        GaugeSnapshot.Builder problems =
                GaugeSnapshot.builder().name("kelp_health_problems").help("problems that cluster.check reports");
        for (Problem.Check check : Problem.Check.values()) {
            for (Problem.Severity severity : Problem.Severity.values()) {
                long count = result.health.problems().stream()
                        .filter(problem -> problem.check() == check && problem.severity() == severity)
                        .count();
                problems.dataPoint(point(count, Labels.of("check", check.label(), "severity", severity.label())));
            }
        }
        int status = result.health
                .worst()
                .map(worst -> worst == Problem.Severity.CRITICAL ? 2 : 1)
                .orElse(0);
        return MetricSnapshots.of(
                problems.build(),
                gauge(
                        "kelp_health_status",
                        "0 if the cluster is healthy, 1 for warnings, 2 for critical problems",
                        status),
                gauge(
                        "kelp_health_age_seconds",
                        "time since the reported check began",
                        ticker.since(result.startNanos).toSeconds()));
    }

    private synchronized Thread start() {
        if (running == null || !running.isAlive()) {

            running = Thread.ofVirtual().name("kelp-health-check").start(this::check);
        }
        return running;
    }

    private void check() {
        long startNanos = ticker.nanos();
        try {
            last = new Result(Health.check(masters, ""), startNanos);
        } catch (RuntimeException e) {
            // Export nothing, since the previous result may no longer be true.
            last = null;
            LOG.error("the health check failed", e);
        }
    }

    private static GaugeSnapshot gauge(String name, String help, long value) {
        return GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(point(value, Labels.EMPTY))
                .build();
    }

    private static GaugeDataPointSnapshot point(long value, Labels labels) {
        return GaugeDataPointSnapshot.builder()
                .value((double) value)
                .labels(labels)
                .build();
    }
}
