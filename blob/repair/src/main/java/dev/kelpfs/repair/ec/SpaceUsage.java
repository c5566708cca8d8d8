package dev.kelpfs.repair.ec;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How much a cluster stores, what that costs, and what it can lose right now. This is the one model that the shell, the
 * console and the metrics show.
 *
 * @param logicalBytes the records that are not deleted, each counted once
 * @param rawBytes all replicas and shards on the connected servers
 * @param garbageBytes the part of {@code rawBytes} that holds deleted files and their parity
 * @param tolerance the failures that every non-empty volume survives; empty if there is none
 */
public record SpaceUsage(long logicalBytes, long rawBytes, long garbageBytes, Optional<FaultTolerance> tolerance) {
    /**
     * Computes the usage. Has no side effects.
     *
     * @param cluster all volumes; an erasure-coded one without {@link ClusterView#usage} counts as having no garbage
     */
    public static SpaceUsage of(ClusterView cluster) {
        long logical = 0;
        long garbage = 0;
        List<FaultTolerance> tolerances = new ArrayList<>();
        for (ReplicatedVolume volume : cluster.volumes()) {
            if (volume.replicas().stream().allMatch(replica -> replica.liveFiles() == 0)) continue;
            logical += volume.replicas().stream()
                    .mapToLong(replica -> replica.bytes() - replica.info().getDeletedByteCount())
                    .max()
                    .orElse(0);
            tolerances.add(FaultTolerance.ofReplicas(volume.servers()));
        }
        Map<VolumeId, List<DiskShards>> disks =
                cluster.diskShards().stream().collect(Collectors.groupingBy(DiskShards::volume));
        for (VolumeShards volume : cluster.ecVolumes().values()) {
            if (cluster.volume(volume.id()).isPresent()) continue;
            List<DiskShards> found = disks.getOrDefault(volume.id(), List.of());
            Optional<ShardUsage> usage = cluster.usage(volume.id());
            long shardBytes =
                    found.stream().flatMap(disk -> disk.sizes().stream()).reduce(0L, Math::max);
            logical += usage.map(ShardUsage::liveBytes)
                    .orElse(shardBytes * volume.ratio().data());
            garbage += usage.map(ShardUsage::garbageBytes).orElse(0L)
                    * Integer.bitCount(volume.present())
                    / volume.ratio().data();
            tolerances.add(FaultTolerance.ofShards(
                    volume, found.stream().map(DiskShards::server).distinct().toList()));
        }
        return new SpaceUsage(
                logical,
                cluster.replicas().mapToLong(VolumeReplica::bytes).sum()
                        + cluster.diskShards().stream()
                                .mapToLong(DiskShards::bytes)
                                .sum(),
                garbage
                        + cluster.replicas()
                                .mapToLong(replica -> replica.info().getDeletedByteCount())
                                .sum(),
                tolerances.stream().reduce(FaultTolerance::min));
    }

    /** Returns the bytes on disk per byte stored, or 0 if nothing is stored. */
    public double overhead() {
        return logicalBytes == 0 ? 0 : (double) rawBytes / logicalBytes;
    }
}
