package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The usage of one collection. Each volume counts once, with its largest replica or its data shards, so the totals do
 * not drop while a replica is offline. Source: docs/protocol/shell.md, Collection commands.
 *
 * @param size bytes, including {@code deletedBytes}
 * @param fileCount files, including those counted in {@code deletion}
 */
public record CollectionTotals(
        String collection, long volumeCount, long size, long fileCount, long deletedBytes, long deletion) {
    /** Returns the totals of every collection that has volumes, sorted by name. */
    public static Map<String, CollectionTotals> byName(ClusterView cluster) {
        Map<String, CollectionTotals> totals = new TreeMap<>();
        volumes(cluster).forEach(volume -> totals.merge(volume.collection, volume, CollectionTotals::plus));
        return totals;
    }

    /** Returns the totals of a collection that may have no volumes. */
    public static CollectionTotals of(Map<String, CollectionTotals> byName, String collection) {
        return byName.getOrDefault(collection, new CollectionTotals(collection, 0, 0, 0, 0, 0));
    }

    /** Returns the number of files in the cluster, or 0 if a server does not report its count. */
    public static long files(ClusterView cluster) {
        if (cluster.diskShards().stream().anyMatch(shards -> shards.info().getFileCount() == 0)) return 0;
        return volumes(cluster).mapToLong(CollectionTotals::liveFiles).sum();
    }

    private static Stream<CollectionTotals> volumes(ClusterView cluster) {
        Map<VolumeId, List<DiskShards>> shards =
                cluster.diskShards().stream().collect(Collectors.groupingBy(DiskShards::volume));
        return Stream.concat(
                cluster.volumes().stream().map(CollectionTotals::ofReplicas),
                cluster.ecVolumes().values().stream()
                        .filter(volume -> cluster.volume(volume.id()).isEmpty())
                        .map(volume -> ofShards(
                                volume, shards.getOrDefault(volume.id(), List.of()), cluster.usage(volume.id()))));
    }

    private static CollectionTotals ofReplicas(ReplicatedVolume volume) {
        VolumeInformationMessage largest = Collections.max(
                        volume.replicas(), Comparator.comparingLong(VolumeReplica::bytes))
                .info();
        return new CollectionTotals(
                largest.getCollection(),
                1,
                largest.getSize(),
                largest.getFileCount(),
                largest.getDeletedByteCount(),
                largest.getDeleteCount());
    }

    private static CollectionTotals ofShards(VolumeShards volume, List<DiskShards> disks, Optional<ShardUsage> usage) {
        // All shards of a volume have the same size.
        long shardBytes = disks.stream().flatMap(disk -> disk.sizes().stream()).reduce(0L, Math::max);
        long files = disks.stream()
                .mapToLong(disk -> disk.info().getFileCount())
                .max()
                .orElse(0);
        // Every server records every deletion.
        long deletions = disks.stream()
                .mapToLong(disk -> disk.info().getDeleteCount())
                .max()
                .orElse(0);
        return new CollectionTotals(
                volume.collection().text(),
                1,
                usage.map(ShardUsage::dataBytes)
                        .orElse(shardBytes * volume.ratio().data()),
                files,
                usage.map(ShardUsage::garbageBytes).orElse(0L),
                usage.map(known -> Math.max(0, files - known.liveFiles())).orElse(deletions));
    }

    private CollectionTotals plus(CollectionTotals other) {
        return new CollectionTotals(
                collection,
                volumeCount + other.volumeCount,
                size + other.size,
                fileCount + other.fileCount,
                deletedBytes + other.deletedBytes,
                deletion + other.deletion);
    }

    /** Returns the bytes of the files that are not deleted, which is what a quota limits. */
    public long liveBytes() {
        return Math.max(0, size - deletedBytes);
    }

    public long liveFiles() {
        return Math.max(0, fileCount - deletion);
    }

    @Override
    public String toString() {
        return "collection:\"" + collection + "\"\tvolumeCount:" + volumeCount + "\tsize:" + size + "\tfileCount:"
                + fileCount + "\tdeletedBytes:" + deletedBytes + "\tdeletion:" + deletion;
    }
}
