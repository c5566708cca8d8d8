package dev.kelpfs.shell.collection;

import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.EcRow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes per-collection totals. So that each volume counts once, every replica contributes its size divided by the
 * replica count. Has no side effects. Source: docs/protocol/shell.md, Collection commands.
 */
public final class CollectionTotals {
    private static final int DATA_SHARDS = 10;

    /** The totals of one collection; file counts include deleted files. */
    public record Total(
            String collection, long volumeCount, long size, long fileCount, long deletedBytes, long deletion) {
        @Override
        public String toString() {
            return "collection:\"" + collection + "\"\tvolumeCount:" + volumeCount + "\tsize:" + size + "\tfileCount:"
                    + fileCount + "\tdeletedBytes:" + deletedBytes + "\tdeletion:" + deletion;
        }
    }

    /** Running totals for one collection, kept as doubles because each replica contributes a fraction. */
    private static final class Sum {
        final Set<Long> ids = new HashSet<>();
        double size;
        double files;
        double deletedBytes;
        double deletions;

        Total total(String collection) {
            return new Total(
                    collection,
                    ids.size(),
                    Math.round(size),
                    Math.round(files),
                    Math.round(deletedBytes),
                    Math.round(deletions));
        }
    }

    private final Map<String, Sum> sums = new TreeMap<>();

    private CollectionTotals() {}

    /**
     * Computes the totals.
     *
     * @param names all known collections, including those without a reported volume
     */
    public static List<Total> of(ClusterTopology topology, List<String> names) {
        CollectionTotals totals = new CollectionTotals();
        names.forEach(totals::sum);
        topology.volumes().forEach(volume -> {
            Sum sum = totals.sum(volume.collection());
            double share = 1.0 / volume.requiredReplicas();
            sum.ids.add(volume.id());
            sum.size += volume.size() * share;
            sum.files += volume.fileCount() * share;
            sum.deletedBytes += volume.deletedByteCount() * share;
            sum.deletions += volume.deleteCount() * share;
        });
        totals.addErasureCoded(topology);
        List<Total> list = new ArrayList<>();
        totals.sums.forEach((name, sum) -> list.add(sum.total(name)));
        return list;
    }

    /**
     * Adds the erasure-coded volumes. Each shard holder reports the file count of the whole volume, but only the
     * deletions that it has seen.
     */
    private void addErasureCoded(ClusterTopology topology) {
        Map<Long, Long> maxFiles = new TreeMap<>();
        topology.ecVolumes().forEach(volume -> {
            Sum sum = sum(volume.collection());
            sum.ids.add(volume.id());
            sum.size += dataBytes(volume);
            sum.deletions += volume.deleteCount();
            long before = maxFiles.getOrDefault(volume.id(), 0L);
            if (volume.fileCount() > before) {
                sum.files += volume.fileCount() - before;
                maxFiles.put(volume.id(), volume.fileCount());
            }
        });
    }

    private static long dataBytes(EcRow volume) {
        long bytes = 0;
        for (int i = 0; i < volume.sizes().size(); i++) {
            if (volume.shards().get(i) < DATA_SHARDS) bytes += volume.sizes().get(i);
        }
        return bytes;
    }

    private Sum sum(String collection) {
        return sums.computeIfAbsent(collection, _ -> new Sum());
    }
}
