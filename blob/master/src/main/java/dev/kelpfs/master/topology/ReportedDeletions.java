package dev.kelpfs.master.topology;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Deletions reported by servers, kept until the registry reflects them. Used to distinguish deleted volumes from
 * missing ones, such as those on an unmounted disk. Guarded by the topology lock.
 */
final class ReportedDeletions {
    /** Volume ids by node id. */
    private final Map<String, Set<Integer>> volumes = new HashMap<>();
    /** Deleted shards as a bit mask, by node id and volume id. */
    private final Map<String, Map<Integer, Integer>> shards = new HashMap<>();

    void add(String nodeId, int volumeId) {
        volumes.computeIfAbsent(nodeId, _ -> new HashSet<>()).add(volumeId);
    }

    void addShards(String nodeId, int volumeId, int shardBits) {
        shards.computeIfAbsent(nodeId, _ -> new HashMap<>()).merge(volumeId, shardBits, (one, other) -> one | other);
    }

    boolean has(String nodeId, int volumeId) {
        return volumes.getOrDefault(nodeId, Set.of()).contains(volumeId);
    }

    int shardBits(String nodeId, int volumeId) {
        return shards.getOrDefault(nodeId, Map.of()).getOrDefault(volumeId, 0);
    }

    /** Discards a recorded deletion because the server has reported the volume again. */
    void revoke(String nodeId, int volumeId) {
        Set<Integer> nodeEntries = volumes.get(nodeId);
        if (nodeEntries != null) nodeEntries.remove(volumeId);
    }

    /** Discards a recorded deletion because the server has reported these shards again. */
    void revokeShards(String nodeId, int volumeId, int shardBits) {
        Map<Integer, Integer> nodeEntries = shards.get(nodeId);
        if (nodeEntries != null)
            nodeEntries.computeIfPresent(volumeId, (_, bits) -> (bits & ~shardBits) == 0 ? null : bits & ~shardBits);
    }

    /** Drops the deletions of volumes that are no longer in the registry. */
    void retain(String nodeId, Set<Integer> registeredVolumes, Set<Integer> registeredShards) {
        volumes.computeIfPresent(
                nodeId,
                (_, nodeEntries) ->
                        nodeEntries.retainAll(registeredVolumes) && nodeEntries.isEmpty() ? null : nodeEntries);
        shards.computeIfPresent(
                nodeId,
                (_, nodeEntries) ->
                        nodeEntries.keySet().retainAll(registeredShards) && nodeEntries.isEmpty() ? null : nodeEntries);
    }
}
