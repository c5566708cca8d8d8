package dev.kelpfs.s3.monitoring;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.repair.ec.ReportedUsage;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.MetricFactory;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.grpc.StatusRuntimeException;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports bucket sizes as metrics. Each bucket has dedicated volumes, whose sizes are fetched from the master at scrape
 * time. Thread-safe.
 */
public final class BucketSizes {
    private static final Logger LOG = LoggerFactory.getLogger(BucketSizes.class);
    private static final String PREFIX = "SeaweedFS_s3_bucket_";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** Cache lifetime, so that one scrape queries the master only once. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(5);

    private final Supplier<ClusterView> topology;
    private final Ticker ticker;
    private Map<String, Size> known = Map.of();
    private long cachedNanos;

    /** The size of one bucket. {@code bytes} and {@code files} exclude replicas. */
    record Size(long bytes, long files, long physicalBytes) {}

    private BucketSizes(Supplier<ClusterView> topology, Ticker ticker) {
        this.topology = topology;
        this.ticker = ticker;
        this.cachedNanos = ticker.nanos() - CACHE_TTL.toNanos();
    }

    /**
     * Registers the metrics.
     *
     * @param masters queried in order until one responds
     */
    public static void register(
            PrometheusRegistry registry, RpcChannels channels, List<ServerAddress> masters, Ticker ticker) {
        ShardRatios ratios = new ReportedRatios(channels);
        BucketSizes sizes = new BucketSizes(
                () -> {
                    ClusterView cluster = ClusterView.of(fetchTopology(channels, masters), ratios);
                    return cluster.withUsage(new ReportedUsage(channels).of(cluster));
                },
                ticker);
        sizes.register(
                registry,
                "size_bytes",
                "logical bytes stored in the bucket, excluding replication",
                size -> size.bytes);
        sizes.register(
                registry,
                "physical_size_bytes",
                "physical bytes on all disks, including replicas and garbage not yet vacuumed",
                size -> size.physicalBytes);
        sizes.register(
                registry,
                "object_count",
                "number of files on volume servers; a large object counts as several",
                size -> size.files);
    }

    private void register(PrometheusRegistry registry, String name, String help, ToLongFunction<Size> value) {
        new MetricFactory(registry, PREFIX)
                .gauge(
                        name,
                        help,
                        gauge -> current()
                                .forEach((bucket, size) -> gauge.call((double) value.applyAsLong(size), bucket)),
                        "bucket");
    }

    private static TopologyInfo fetchTopology(RpcChannels channels, List<ServerAddress> masters) {
        for (ServerAddress master : masters) {
            try {
                return SeaweedGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .volumeList(VolumeListRequest.getDefaultInstance())
                        .getTopologyInfo();
            } catch (StatusRuntimeException e) {
                LOG.debug("cannot get bucket sizes from master {}", master, e);
            }
        }
        return TopologyInfo.getDefaultInstance();
    }

    private synchronized Map<String, Size> current() {
        if (ticker.since(cachedNanos).compareTo(CACHE_TTL) < 0) return known;
        known = sum(topology.get());
        cachedNanos = ticker.nanos();
        return known;
    }

    static Map<String, Size> sum(ClusterView cluster) {
        Map<String, Long> physical = new HashMap<>();
        cluster.replicas()
                .forEach(replica -> physical.merge(replica.info().getCollection(), replica.bytes(), Long::sum));
        cluster.diskShards()
                .forEach(shards -> physical.merge(shards.info().getCollection(), shards.bytes(), Long::sum));
        Map<String, Size> sizes = new TreeMap<>();
        CollectionTotals.byName(cluster)
                .forEach((name, total) -> sizes.put(
                        name, new Size(total.liveBytes(), total.liveFiles(), physical.getOrDefault(name, 0L))));
        sizes.remove("");
        return sizes;
    }
}
