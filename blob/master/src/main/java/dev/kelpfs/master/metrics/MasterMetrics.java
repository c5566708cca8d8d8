package dev.kelpfs.master.metrics;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.master.topology.FaultyDiskReport;
import dev.kelpfs.master.topology.LayoutUse;
import dev.kelpfs.master.topology.VolumeView;
import dev.kelpfs.repair.ec.SpaceUsage;
import dev.kelpfs.serving.MetricFactory;
import dev.kelpfs.serving.PlainCounter;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The master's Prometheus metrics. Thread-safe. */
public final class MasterMetrics {
    private static final String PREFIX = "SeaweedFS_master_";
    private static final double NANOS_PER_SECOND = 1e9;

    private final MetricFactory metrics;
    private final PlainCounter heartbeats;
    private final PlainCounter leaderChanges;
    private final CounterDataPoint created;
    private final CounterDataPoint failedCreations;
    private final LongAdder slowClients;
    private final LongAdder failedAssignments;

    /**
     * Registers the metrics that do not depend on other components. Each master needs a separate Prometheus registry.
     */
    public MasterMetrics(PrometheusRegistry registry, Instant start) {
        metrics = new MetricFactory(registry, PREFIX);
        heartbeats = metrics.plainCounter("received_heartbeats", "heartbeats received, by type");
        leaderChanges = metrics.plainCounter("leader_changes", "times that this master became the leader");
        Counter creations = metrics.counter("volume_creation_total", "volume creations by result", "result");
        created = creations.labelValues("success");
        failedCreations = creations.labelValues("failure");
        slowClients = metrics.plainCounter("broadcast_to_full", "streams closed because the client was too slow")
                .series(Labels.EMPTY);
        failedAssignments = metrics.plainCounter("pick_for_write_error", "assignments that found no writable volume")
                .series(Labels.EMPTY);
        Gauge.builder()
                .name(PREFIX + "start_time_seconds")
                .help("start time of this master in seconds since the epoch")
                .withoutExemplars()
                .register(registry)
                .set(start.getEpochSecond() + start.getNano() / NANOS_PER_SECOND);
        Gauge.builder()
                .name("SeaweedFS_build_info")
                .help("version and platform")
                .withoutExemplars()
                .labelNames("version", "commit", "sizelimit", "goos", "goarch")
                .register(registry)
                .labelValues(
                        KelpVersion.PROTOCOL, "kelp-" + KelpVersion.RELEASE, KelpVersion.SIZE_LIMIT, "linux", "jvm")
                .set(1);
    }

    /** Registers gauges that sample leadership and volume layouts on every scrape. */
    public void watch(BooleanSupplier isLeader, Supplier<List<LayoutUse>> layouts) {
        metrics.gauge(
                "is_leader", "1 if this master is the leader", gauge -> gauge.call(isLeader.getAsBoolean() ? 1 : 0));
        // Use a single collector for all three gauges, so that each scrape scans the volumes only once.
        MultiCollector layoutCollector = () -> {
            List<LayoutUse> now = layouts.get();
            return new MetricSnapshots(
                    perLayout("volume_layout_writable", "writable volumes", now, LayoutUse::writable),
                    perLayout(
                            "volume_layout_crowded", "writable volumes that are nearly full", now, LayoutUse::crowded),
                    perLayout("under_replicated_volumes", "under-replicated volumes", now, LayoutUse::underReplicated));
        };
        metrics.registry().register(layoutCollector);
    }

    /** Registers a gauge for disk faults, which a volume server with a frozen disk may be unable to export itself. */
    public void watchDisks(Supplier<List<FaultyDiskReport>> disks) {
        metrics.gauge(
                "disk_faults",
                "disks that are stalled, failed or full, by volume server",
                gauge -> disks.get().stream()
                        .collect(Collectors.groupingBy(
                                disk -> List.of(
                                        disk.server().url(), disk.fault().kind().label()),
                                Collectors.counting()))
                        .forEach((labels, count) ->
                                gauge.call(count.doubleValue(), labels.getFirst(), labels.getLast())),
                "server",
                "type");
    }

    /**
     * Registers gauges for the cluster's space and fault tolerance.
     *
     * @param space supplies one element on the leader, and none on a follower
     */
    public void watchSpace(Supplier<List<SpaceUsage>> space) {
        MultiCollector collector = () -> {
            GaugeSnapshot.Builder bytes = GaugeSnapshot.builder()
                    .name("kelp_space_bytes")
                    .help("bytes stored (logical), on disk (raw), and on disk but deleted (garbage)");
            GaugeSnapshot.Builder failures = GaugeSnapshot.builder()
                    .name("kelp_tolerated_failures")
                    .help("simultaneous failures that every volume survives, by failure domain");
            for (SpaceUsage now : space.get()) {
                bytes.dataPoint(point("kind", "logical", now.logicalBytes()))
                        .dataPoint(point("kind", "raw", now.rawBytes()))
                        .dataPoint(point("kind", "garbage", now.garbageBytes()));
                now.tolerance()
                        .ifPresent(tolerance -> failures.dataPoint(point("domain", "server", tolerance.servers()))
                                .dataPoint(point("domain", "machine", tolerance.hosts()))
                                .dataPoint(point("domain", "rack", tolerance.racks()))
                                .dataPoint(point("domain", "data_center", tolerance.dataCenters())));
            }
            return new MetricSnapshots(bytes.build(), failures.build());
        };
        metrics.registry().register(collector);
    }

    private static GaugeDataPointSnapshot point(String label, String name, long value) {
        return GaugeDataPointSnapshot.builder()
                .labels(Labels.of(label, name))
                .value((double) value)
                .build();
    }

    /** Registers a gauge with one series per client that holds a lock. */
    public void watchLocks(Supplier<? extends Collection<String>> clients) {
        metrics.gauge(
                "admin_lock",
                "1 for each client that holds a lock",
                gauge -> clients.get().forEach(client -> gauge.call(1, client)),
                "client");
    }

    /** Registers a gauge for volumes that are under-replicated, over-replicated or have conflicting replicas. */
    public void watchDefects(Supplier<List<VolumeView>> volumes) {
        metrics.gauge(
                "replica_placement_mismatch",
                "1 for each under- or over-replicated volume",
                gauge -> volumes.get()
                        .forEach(volume -> gauge.call(
                                1, volume.key().collection().text(), volume.id().toString())),
                "collection",
                "id");
    }

    private static MetricSnapshot perLayout(
            String name, String help, List<LayoutUse> layouts, ToIntFunction<LayoutUse> value) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(PREFIX + name).help(help);
        for (LayoutUse layout : layouts) {
            gauge.dataPoint(GaugeDataPointSnapshot.builder()
                    .value(value.applyAsInt(layout))
                    .labels(Labels.of(
                            "collection",
                            layout.key().collection().text(),
                            "disk",
                            layout.key().diskType().readable(),
                            "rp",
                            layout.key().replication().toString(),
                            "ttl",
                            layout.key().ttl().toString()))
                    .build());
        }
        return gauge.build();
    }

    public void heartbeat(String kind) {
        heartbeats.series(Labels.of("type", kind)).increment();
    }

    public void becameLeader(String address) {
        leaderChanges.increment("type", address);
    }

    public void volumeCreated() {
        created.inc();
    }

    public void volumeCreationFailed() {
        failedCreations.inc();
    }

    public void clientTooSlow() {
        slowClients.increment();
    }

    public void assignmentFailed() {
        failedAssignments.increment();
    }
}
