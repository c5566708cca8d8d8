package dev.kelpfs.master.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.master.topology.LayoutUse;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MasterMetricsTest {
    @Test
    void exportsMetricNamesThatDashboardsExpect() throws Exception {
        PrometheusRegistry registry = new PrometheusRegistry();
        MasterMetrics metrics = new MasterMetrics(registry, Instant.ofEpochSecond(5));
        metrics.watch(
                () -> true,
                () -> List.of(new LayoutUse(
                        new LayoutKey(
                                new CollectionName("photos"), ReplicaPlacement.parse("001"), Ttl.NONE, DiskType.HDD),
                        7,
                        2,
                        1)));
        metrics.heartbeat("total");
        metrics.heartbeat("total");
        metrics.volumeCreated();
        metrics.assignmentFailed();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(text, registry.scrape());
        assertThat(text.toString(StandardCharsets.UTF_8).lines())
                .contains("SeaweedFS_master_received_heartbeats{type=\"total\"} 2.0")
                .contains("SeaweedFS_master_volume_creation_total{result=\"success\"} 1.0")
                .contains("SeaweedFS_master_pick_for_write_error 1.0")
                .contains("SeaweedFS_master_broadcast_to_full 0.0")
                .contains("SeaweedFS_master_is_leader 1.0")
                .contains(
                        "SeaweedFS_master_volume_layout_writable{collection=\"photos\",disk=\"hdd\",rp=\"001\",ttl=\"\"} 7.0")
                .contains(
                        "SeaweedFS_master_volume_layout_crowded{collection=\"photos\",disk=\"hdd\",rp=\"001\",ttl=\"\"} 2.0")
                .contains(
                        "SeaweedFS_master_under_replicated_volumes{collection=\"photos\",disk=\"hdd\",rp=\"001\",ttl=\"\"} 1.0")
                .contains("SeaweedFS_master_start_time_seconds 5.0");
    }
}
