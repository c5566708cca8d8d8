package dev.kelpfs.master.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.repair.ec.FaultTolerance;
import dev.kelpfs.repair.ec.SpaceUsage;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpaceMetricsTest {
    @Test
    void leaderExportsSpaceAndTolerance() {
        PrometheusRegistry registry = new PrometheusRegistry();
        new MasterMetrics(registry, Instant.EPOCH)
                .watchSpace(() -> List.of(new SpaceUsage(10, 18, 3, Optional.of(new FaultTolerance(2, 1, 1, 0)))));

        assertThat(registry.scrape().stream()
                        .filter(metric -> metric.getMetadata().getName().startsWith("kelp_"))
                        .flatMap(metric -> ((GaugeSnapshot) metric).getDataPoints().stream())
                        .map(point -> point.getLabels().getValue(0) + "=" + (long) point.getValue()))
                .containsExactlyInAnyOrder(
                        "logical=10", "raw=18", "garbage=3", "server=2", "machine=1", "rack=1", "data_center=0");
    }
}
