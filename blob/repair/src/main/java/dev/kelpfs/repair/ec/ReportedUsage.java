package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.EncodedVolume;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the usage of erasure-coded volumes from their servers, because heartbeats do not carry it. Thread-safe. */
public final class ReportedUsage {
    private static final Logger LOG = LoggerFactory.getLogger(ReportedUsage.class);

    private final EncodingCalls calls;

    public ReportedUsage(RpcChannels channels) {
        this.calls = new EncodingCalls(channels);
    }

    /**
     * Queries all shard holders in parallel, for a few seconds at most. SeaweedFS servers and servers that do not respond
     * are left out.
     */
    public Map<VolumeId, ShardUsage> of(ClusterView cluster) {
        Set<ServerAddress> holders = new HashSet<>();
        cluster.ecVolumes()
                .values()
                .forEach(volume -> holders.addAll(volume.shards().keySet()));
        Map<VolumeId, ShardUsage> usage = new ConcurrentHashMap<>();
        Map<VolumeId, Long> digests = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ServerAddress holder : holders) {
                threads.execute(() -> {
                    for (EncodedVolume report : reports(holder)) {
                        VolumeShards volume = cluster.ecVolumes().get(new VolumeId(report.getVolumeId()));
                        if (volume == null
                                || volume.encodeEpochNanos() != report.getEncodeEpochNanos()
                                || report.getDataBytes() == 0) continue;
                        long digest = report.getDeletionsDigest();
                        boolean agrees = digests.computeIfAbsent(volume.id(), _ -> digest) == digest;
                        usage.merge(volume.id(), usage(report, agrees), ReportedUsage::merged);
                    }
                });
            }
        }
        return usage;
    }

    private List<EncodedVolume> reports(ServerAddress holder) {
        try {
            return calls.listWithUsage(holder).orElse(List.of());
        } catch (StepFailedException e) {
            LOG.debug("{}", e.getMessage());
            return List.of();
        }
    }

    private static ShardUsage usage(EncodedVolume report, boolean agrees) {
        return new ShardUsage(
                ReplicaPlacement.parse(report.getReplication()),
                report.getDataBytes(),
                report.getLiveBytes(),
                report.getLiveFiles(),
                agrees);
    }

    /** The server that knows the most deletions is closest to the truth. */
    private static ShardUsage merged(ShardUsage one, ShardUsage other) {
        return new ShardUsage(
                one.replication().replicaCount() > 1 ? one.replication() : other.replication(),
                one.dataBytes(),
                Math.min(one.liveBytes(), other.liveBytes()),
                Math.min(one.liveFiles(), other.liveFiles()),
                one.deletionsAgree() && other.deletionsAgree());
    }
}
