package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.health.HealthMetrics;
import dev.kelpfs.cli.sync.FollowerMetrics;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.GeneratedPage;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that {@code docs/metrics.md} matches the metrics that the servers register, and compares their names with those of
 * SeaweedFS. Set {@code KELP_WRITE_DOCS=1} to regenerate it.
 */
@ExtendWith(TestDirectories.class)
class MetricsPageIT {
    private static final String HEADER = """
            # Metrics

            Every server exposes Prometheus metrics at `/metrics` on the port that `-metricsPort` sets, and so do `filer.sync`
            and the other commands that follow changes. Start with the [alert rules](../container/prometheus-alerts.yml) and the
            [Grafana dashboard](../container/grafana-dashboard.json). A metric with labels appears once it has a value.
            Generated from running servers and verified by `MetricsPageIT`.

            | Metric | Type | Description |
            |---|---|---|
            """;

    private static final String DASHBOARDS = """

            ## SeaweedFS dashboards

            Metrics that start with `SeaweedFS_` have the names that SeaweedFS 4.44 uses, so its dashboards work. The `type`
            label of S3 requests names the operation, such as `GET_OBJECT`. Panels for the Go runtime stay empty, and so do
            those for the following metrics. Most describe parts that Kelp does not have, such as the aggregation of filer logs, the
            lifecycle scheduler and buckets that turn read-only at their quota.

            """;

    /** The metrics of SeaweedFS 4.44. Each line has a subsystem and its names. */
    private static final String SEAWEEDFS = """
            build info
            upload error_total
            master start_time_seconds is_leader leader_changes admin_lock received_heartbeats replica_placement_mismatch
            master volume_layout_writable volume_layout_crowded under_replicated_volumes volume_creation_total
            master pick_for_write_error broadcast_to_full
            wdclient connect_updates
            volumeServer start_time_seconds max_volumes concurrent_download_limit concurrent_upload_limit
            volumeServer in_flight_download_size in_flight_upload_size request_total request_seconds in_flight_requests
            volumeServer handler_total vacuuming_compact_count vacuuming_commit_count vacuuming_seconds volumes
            volumeServer read_only_volumes total_disk_size resource disk_error_status master_disconnections
            volumeServer file_read_failures file_read_invalid_needles file_write_failures scrub_last_time_seconds
            volumeServer scrub_volume_failures scrub_shard_failures replication_operations_total replication_seconds
            volumeServer replication_targets replication_failures_total ec_rebuild_seconds ec_rebuild_total
            filer request_total request_seconds handler_total in_flight_requests in_flight_upload_bytes
            filer in_flight_upload_count last_send_timestamp_of_subscribe subscribe_unproven_gap_crossings
            filer subscribe_watermark_holds subscribe_gap_stalled meta_aggregator_replay_failures object_size_bytes
            filerStore request_total request_seconds
            filerSync sync_offset
            remote cache_read_total
            s3 request_total handler_total request_seconds time_to_first_byte_millisecond in_flight_requests
            s3 in_flight_upload_bytes in_flight_upload_count bucket_traffic_received_bytes_total
            s3 bucket_traffic_sent_bytes_total deleted_objects uploaded_objects bucket_size_bytes
            s3 bucket_physical_size_bytes bucket_object_count bucket_quota_bytes bucket_read_only
            s3_lifecycle dispatch_total cursor_min_ts_ns schedule_depth events_total bootstrap_dispatch_total
            s3_lifecycle metadata_only_total dispatch_limiter_wait_seconds daily_run_shard_duration_seconds
            s3_lifecycle daily_run_events_scanned_total daily_run_last_walked_ns
            """;

    @Test
    void pageMatchesServers(TestDirectory directory) throws Exception {
        Map<String, MetricSnapshot> metrics = scrape(directory);

        assertThat(metrics.get("SeaweedFS_volumeServer_file_read_failures").getDataPoints())
                .as("a counter without labels is exported before its first event")
                .hasSize(1);
        StringBuilder page = new StringBuilder(HEADER);
        metrics.forEach((name, metric) -> page.append("| `%s` | %s | %s |\n"
                .formatted(name, type(metric), metric.getMetadata().getHelp())));
        page.append(DASHBOARDS);
        Map<String, List<String>> missing = new TreeMap<>();
        for (String line : SEAWEEDFS.lines().toList()) {
            List<String> words = List.of(line.split(" "));
            String prefix = "SeaweedFS_" + words.getFirst() + "_";
            for (String name : words.subList(1, words.size())) {
                assertThat(metrics)
                        .as("the name in SeaweedFS has no suffix")
                        .doesNotContainKey(prefix + name + "_total");
                if (!metrics.containsKey(prefix + name))
                    missing.computeIfAbsent(prefix, _ -> new ArrayList<>()).add("`" + name + "`");
            }
        }
        missing.forEach((prefix, names) -> page.append("- `%s`: %s\n".formatted(prefix, String.join(", ", names))));
        GeneratedPage.check("metrics.md", page.toString());
    }

    /** Starts one server of each kind, and returns all their metrics by exported name. */
    private static Map<String, MetricSnapshot> scrape(TestDirectory directory) throws Exception {
        List<PrometheusRegistry> registries = new CopyOnWriteArrayList<>();
        try (ClusterRuntime runtime = new ClusterRuntime(RealDisk.create(), InstantSource.system(), 1);
                RpcChannels channels = new RpcChannels(runtime.rpc())) {
            Supplier<ServerEnvironment> environments = () -> {
                ServerEnvironment environment = runtime.environment();
                registries.add(environment.metrics());
                return environment;
            };
            try (Cluster cluster = new ClusterBuilder(environments)
                            .add(ClusterBuilder.master(directory.resolve("master"), config -> config))
                            .add(ClusterBuilder.volumeServer(
                                    Files.createDirectory(directory.resolve("data")), config -> config))
                            .add(ClusterBuilder.filer(directory.resolve("filer"), config -> config))
                            .start();
                    S3Server _ = S3Server.start(
                            new S3Config(ClusterBuilder.LOOPBACK, Identities.NONE),
                            List.of(cluster.filer().server().address()),
                            environments.get())) {
                ServerEnvironment process = environments.get();
                ProcessMetrics.register(process.metrics(), process.http());
                FollowerMetrics.register(process.metrics(), List::of);
                MasterRpc masters = new MasterRpc(
                        List.of(cluster.master().server().address()), channels, Ticker.system(), Await.MAX_TIMEOUT);
                process.metrics().register(new HealthMetrics(masters, Ticker.system()));
                Map<String, MetricSnapshot> metrics = new TreeMap<>();
                Await.until("a health check has finished", Await.MAX_TIMEOUT, () -> {
                    registries.forEach(
                            registry -> registry.scrape().forEach(metric -> metrics.put(name(metric), metric)));
                    return metrics.containsKey("kelp_health_status");
                });
                return metrics;
            }
        }
    }

    private static String name(MetricSnapshot metric) {
        String name = metric.getMetadata().getPrometheusName();
        return metric instanceof CounterSnapshot && !name.endsWith("_total") ? name + "_total" : name;
    }

    private static String type(MetricSnapshot metric) {
        return switch (metric) {
            case CounterSnapshot _, UnknownSnapshot _ -> "counter";
            case HistogramSnapshot _ -> "histogram";
            default -> "gauge";
        };
    }
}
