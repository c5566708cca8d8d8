package dev.kelpfs.consensus.state;

import dev.kelpfs.core.SortedVolumeMap;
import dev.kelpfs.core.VolumeMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A bidirectional index between nodes and their volumes, sorted by node id and then by unsigned volume id. Uses about
 * 25 bytes per node-volume pair, excluding the value.
 *
 * @param <T> the data stored per pair; equal values should be the same object
 */
final class NodeVolumes<T> {
    /**
     * One node's volumes.
     *
     * @param singleton a one-element list of the node's id, shared by all volumes that only this node holds
     */
    private record NodeEntry<T>(List<String> singleton, SortedVolumeMap<T> volumes) {}

    private final NavigableMap<String, NodeEntry<T>> byNode = new TreeMap<>();
    /** Sorted node ids by volume id; the inverse of {@link #byNode}. */
    private final VolumeMap<List<String>> holders = new VolumeMap<>();

    /** Rebuilds the full record from a node id, a volume id and the compact stored value. */
    @FunctionalInterface
    interface Expander<T, F> {
        F of(String nodeId, int volumeId, T value);
    }

    int count(String nodeId) {
        NodeEntry<T> entry = byNode.get(nodeId);
        return entry == null ? 0 : entry.volumes.size();
    }

    <F> Collection<F> of(String nodeId, Expander<T, F> expander) {
        NodeEntry<T> entry = byNode.get(nodeId);
        if (entry == null) return List.of();
        List<F> all = new ArrayList<>(entry.volumes.size());
        add(entry, expander, all);
        return all;
    }

    /** Visits each of a node's volumes with its stored value. */
    void forEach(String nodeId, BiConsumer<Integer, T> visitor) {
        NodeEntry<T> entry = byNode.get(nodeId);
        if (entry == null) return;
        int[] ids = entry.volumes.ids();
        List<T> value = entry.volumes.values();
        for (int i = 0; i < ids.length; i++) visitor.accept(ids[i], value.get(i));
    }

    private static <T, F> void add(NodeEntry<T> entry, Expander<T, F> expander, List<F> all) {
        String nodeId = entry.singleton.getFirst();
        int[] ids = entry.volumes.ids();
        List<T> value = entry.volumes.values();
        for (int i = 0; i < ids.length; i++) all.add(expander.of(nodeId, ids[i], value.get(i)));
    }

    Optional<T> find(String nodeId, int volumeId) {
        NodeEntry<T> entry = byNode.get(nodeId);
        return entry == null ? Optional.empty() : Optional.ofNullable(entry.volumes.get(volumeId));
    }

    /** Returns the sorted ids of the nodes that hold a volume. */
    Collection<String> holders(int volumeId) {
        List<String> existing = holders.get(volumeId);
        return existing == null ? List.of() : existing;
    }

    <F> List<F> all(Expander<T, F> expander) {
        List<F> all = new ArrayList<>();
        byNode.values().forEach(entry -> add(entry, expander, all));
        return all;
    }

    void put(String nodeId, int volumeId, T value) {
        NodeEntry<T> entry =
                byNode.computeIfAbsent(nodeId, id -> new NodeEntry<>(List.of(id), new SortedVolumeMap<>()));
        entry.volumes.put(volumeId, value);
        List<String> existing = holders.get(volumeId);
        if (existing == null) {
            holders.put(volumeId, entry.singleton);
        } else if (!existing.contains(nodeId)) {
            List<String> more = new ArrayList<>(existing);
            more.add(entry.singleton.getFirst());
            more.sort(null);
            holders.put(volumeId, List.copyOf(more));
        }
    }

    void remove(String nodeId, int volumeId) {
        NodeEntry<T> entry = byNode.get(nodeId);
        if (entry == null || !entry.volumes.contains(volumeId)) return;
        entry.volumes.remove(volumeId);
        if (entry.volumes.size() == 0) byNode.remove(nodeId);
        removeHolder(nodeId, volumeId);
    }

    private void removeHolder(String nodeId, int volumeId) {
        List<String> left = new ArrayList<>(holders(volumeId));
        left.remove(nodeId);
        @Nullable NodeEntry<T> last = left.size() == 1 ? byNode.get(left.getFirst()) : null;
        if (left.isEmpty()) holders.remove(volumeId);
        else holders.put(volumeId, last == null ? List.copyOf(left) : last.singleton);
    }

    void removeAll(String nodeId) {
        NodeEntry<T> entry = byNode.remove(nodeId);
        if (entry == null) return;
        for (int volumeId : entry.volumes.ids()) removeHolder(nodeId, volumeId);
    }
}
