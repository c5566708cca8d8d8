package dev.kelpfs.s3.monitoring;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.grpc.StatusRuntimeException;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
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
    /** Number of data shards in an erasure-coded volume; the remaining shards hold parity. */
    private static final int DATA_SHARDS = 10;

    private final Supplier<TopologyInfo> topology;
    private final Ticker ticker;
    private Map<String, Size> known = Map.of();
    private long cachedNanos;

    /** The size of one bucket. {@code bytes} and {@code files} exclude replicas. */
    private static final class Size {
        private long bytes;
        private long files;
        private long physicalBytes;
    }

    private BucketSizes(Supplier<TopologyInfo> topology, Ticker ticker) {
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
        BucketSizes sizes = new BucketSizes(() -> fetchTopology(channels, masters), ticker);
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
        GaugeWithCallback.builder()
                .name(PREFIX + name)
                .help(help)
                .labelNames("bucket")
                .callback(gauge ->
                        current().forEach((bucket, size) -> gauge.call((double) value.applyAsLong(size), bucket)))
                .register(registry);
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

    private static Map<String, Size> sum(TopologyInfo topology) {
        Map<String, Size> sizes = new TreeMap<>();
        Map<Integer, VolumeInformationMessage> volumes = new HashMap<>();
        Map<Integer, Long> ecFiles = new HashMap<>();
        Map<Long, Long> dataShards = new HashMap<>();
        List<DataNodeInfo> nodes = topology.getDataCenterInfosList().stream()
                .flatMap(center -> center.getRackInfosList().stream())
                .flatMap(rack -> rack.getDataNodeInfosList().stream())
                .toList();
        for (DiskInfo disk : nodes.stream()
                .flatMap(node -> node.getDiskInfosMap().values().stream())
                .toList()) {
            for (VolumeInformationMessage volume : disk.getVolumeInfosList()) {
                Size size = sizes.computeIfAbsent(volume.getCollection(), unknown -> new Size());
                size.physicalBytes += volume.getSize();
                if (volumes.putIfAbsent(volume.getId(), volume) != null) continue;
                size.bytes += Math.max(0, volume.getSize() - volume.getDeletedByteCount());
                size.files += Math.max(0, volume.getFileCount() - volume.getDeleteCount());
            }
            for (VolumeEcShardInformationMessage ecVolume : disk.getEcShardInfosList()) {
                Size size = sizes.computeIfAbsent(ecVolume.getCollection(), unknown -> new Size());
                long files = Math.max(0, ecVolume.getFileCount() - ecVolume.getDeleteCount());
                size.files += Math.max(0, files - ecFiles.getOrDefault(ecVolume.getId(), 0L));
                ecFiles.merge(ecVolume.getId(), files, Math::max);
                addShards(size, ecVolume, dataShards);
            }
        }
        sizes.remove("");
        return sizes;
    }

    private static void addShards(Size size, VolumeEcShardInformationMessage ecVolume, Map<Long, Long> known) {
        int at = 0;
        for (int shard = 0; shard < Integer.SIZE && at < ecVolume.getShardSizesCount(); shard++) {
            if ((ecVolume.getEcIndexBits() >>> shard & 1) == 0) continue;
            long bytes = ecVolume.getShardSizes(at++);
            size.physicalBytes += bytes;
            boolean isNew = known.putIfAbsent((long) ecVolume.getId() << Integer.SIZE | shard, bytes) == null;
            if (isNew && shard < DATA_SHARDS) size.bytes += bytes;
        }
    }
}
