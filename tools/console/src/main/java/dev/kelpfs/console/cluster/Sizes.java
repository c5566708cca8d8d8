package dev.kelpfs.console.cluster;

import dev.kelpfs.shell.topology.ClusterTopology;
import java.util.HashMap;
import java.util.Map;

/** Computes logical data sizes from the topology. Has no side effects. */
public final class Sizes {
    /** The first shards of an erasure-coded volume hold data; the rest are parity. */
    private static final int DATA_SHARDS = 10;

    private Sizes() {}

    /**
     * Returns the size of a collection in bytes, excluding replicas and deleted files. Each bucket has a collection of
     * the same name.
     */
    public static long ofCollection(ClusterTopology topology, String collection) {
        return byCollection(topology).getOrDefault(collection, 0L);
    }

    /** Like {@link #ofCollection}, but for every collection that has volumes. */
    static Map<String, Long> byCollection(ClusterTopology topology) {
        Map<Long, Long> largest = new HashMap<>();
        Map<String, Long> sizes = new HashMap<>();
        topology.volumes().forEach(volume -> {
            long size = Math.max(0, volume.size() - volume.deletedByteCount());
            Long known = largest.get(volume.id());
            if (known != null && known >= size) return;
            largest.put(volume.id(), size);
            sizes.merge(volume.collection(), size - (known == null ? 0 : known), Long::sum);
        });
        topology.ecVolumes().forEach(volume -> {
            for (int i = 0; i < volume.sizes().size(); i++) {
                if (volume.shards().get(i) < DATA_SHARDS)
                    sizes.merge(volume.collection(), volume.sizes().get(i), Long::sum);
            }
        });
        return sizes;
    }
}
