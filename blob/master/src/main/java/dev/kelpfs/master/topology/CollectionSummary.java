package dev.kelpfs.master.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Last reported statistics for a collection's regular volumes.
 *
 * @param layouts one entry per layout in the collection
 */
public record CollectionSummary(String collection, List<Usage> layouts) {
    /**
     * Statistics for the volumes of one layout. The {@code logical} values count only the largest replica of each
     * volume.
     *
     * @param replicas total number of replicas across all volumes
     */
    public record Usage(
            LayoutKey key,
            long volumes,
            long replicas,
            long logicalBytes,
            long physicalBytes,
            long logicalFiles,
            long logicalDeletedFiles,
            long logicalDeletedBytes,
            long physicalLiveBytes,
            long physicalLiveFiles) {}

    public CollectionSummary {
        layouts = List.copyOf(layouts);
    }

    static List<CollectionSummary> of(Topology topology, Predicate<String> included) {
        SortedMap<String, List<Usage>> byCollection = new TreeMap<>();
        for (Layout layout : topology.layouts()) {
            String name = layout.key.collection().text();
            if (included.test(name))
                byCollection.computeIfAbsent(name, _ -> new ArrayList<>()).add(usage(layout));
        }
        return byCollection.entrySet().stream()
                .map(entry -> new CollectionSummary(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static Usage usage(Layout layout) {
        long replicas = 0;
        long logicalBytes = 0;
        long allBytes = 0;
        long files = 0;
        long deletedFiles = 0;
        long deletedBytes = 0;
        long liveBytes = 0;
        long liveFiles = 0;
        for (TopologyVolume volume : layout.volumes.values()) {
            Replica largest = volume.replicas.getFirst();
            for (Replica replica : volume.replicas) {
                if (replica.bytes > largest.bytes) largest = replica;
                replicas++;
                allBytes += replica.bytes;
                liveBytes += Math.max(0, replica.bytes - replica.deletedBytes);
                liveFiles += replica.liveFiles();
            }
            logicalBytes += largest.bytes;
            files += largest.files();
            deletedFiles += largest.deletedFiles;
            deletedBytes += Math.min(largest.deletedBytes, largest.bytes);
        }
        return new Usage(
                layout.key,
                layout.volumes.size(),
                replicas,
                logicalBytes,
                allBytes,
                files,
                deletedFiles,
                deletedBytes,
                liveBytes,
                liveFiles);
    }
}
