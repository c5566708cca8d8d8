package dev.kelpfs.master.topology;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Last reported statistics for one erasure-coded volume.
 *
 * @param volumeId the volume id, as an unsigned int
 * @param dataBytes size of the encoded data file or, if that is unknown, of the data shards
 * @param deletedBytes the part of {@code dataBytes} that holds no live file; 0 if unknown
 * @param allBytes total size of all shards on all servers
 */
public record EcUsage(
        String collection,
        int volumeId,
        long dataBytes,
        long deletedBytes,
        long allBytes,
        long files,
        long deletedFiles) {

    /** Returns the usage of all erasure-coded volumes, sorted by id. */
    static List<EcUsage> of(Topology topology, Map<VolumeId, ShardUsage> usage) {
        SortedMap<Integer, List<VolumeEcShardInformationMessage>> byVolume = new TreeMap<>(Integer::compareUnsigned);
        for (Node node : topology.nodes()) {
            for (VolumeEcShardInformationMessage info : node.ecShards.all()) {
                byVolume.computeIfAbsent(info.getId(), _ -> new ArrayList<>()).add(info);
            }
        }
        return byVolume.entrySet().stream()
                .map(entry -> of(
                        entry.getKey(),
                        entry.getValue(),
                        topology.shardRatio(entry.getKey()),
                        Optional.ofNullable(usage.get(new VolumeId(entry.getKey())))))
                .toList();
    }

    private static EcUsage of(
            int volumeId, List<VolumeEcShardInformationMessage> reports, ShardRatio ratio, Optional<ShardUsage> usage) {
        Map<Integer, Long> dataBytes = new HashMap<>();
        long allBytes = 0;
        long files = 0;
        long deletedFiles = 0;
        for (VolumeEcShardInformationMessage report : reports) {
            int index = 0;
            for (int left = report.getEcIndexBits();
                    left != 0 && index < report.getShardSizesCount();
                    left &= left - 1) {
                int shard = Integer.numberOfTrailingZeros(left);
                long bytes = report.getShardSizes(index++);
                allBytes += bytes;
                if (shard < ratio.data()) dataBytes.merge(shard, bytes, Math::max);
            }
            files = Math.max(files, report.getFileCount());
            deletedFiles = Math.max(deletedFiles, report.getDeleteCount());
        }
        long size = usage.map(ShardUsage::dataBytes)
                .orElse(dataBytes.values().stream().mapToLong(Long::longValue).sum());
        return new EcUsage(
                reports.getFirst().getCollection(),
                volumeId,
                size,
                usage.map(ShardUsage::garbageBytes).orElse(0L),
                allBytes,
                files,
                deletedFiles);
    }
}
