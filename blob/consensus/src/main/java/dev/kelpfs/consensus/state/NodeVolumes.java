package dev.kelpfs.consensus.state;

import dev.kelpfs.core.volumes.SortedVolumeMap;
import dev.kelpfs.core.volumes.VolumeMap;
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
    private record OfNode<T>(List<String> alone, SortedVolumeMap<T> volumes) {}

    private final NavigableMap<String, OfNode<T>> byNode = new TreeMap<>();
    /** Sorted node ids by volume id; the inverse of {@link #byNode}. */
    private final VolumeMap<List<String>> holders = new VolumeMap<>();

    /** Expands the stored value for a node and volume into its full form. */
    @FunctionalInterface
    interface Form<T, F> {
        F of(String nodeId, int volumeId, T held);
    }

    int count(String nodeId) {
        OfNode<T> ofNode = byNode.get(nodeId);
        return ofNode == null ? 0 : ofNode.volumes.size();
    }

    <F> Collection<F> of(String nodeId, Form<T, F> form) {
        OfNode<T> ofNode = byNode.get(nodeId);
        if (ofNode == null) return List.of();
        List<F> all = new ArrayList<>(ofNode.volumes.size());
        add(ofNode, form, all);
        return all;
    }

    /** Visits each of a node's volumes with its stored value. */
    void forEach(String nodeId, BiConsumer<Integer, T> visitor) {
        OfNode<T> ofNode = byNode.get(nodeId);
        if (ofNode == null) return;
        int[] ids = ofNode.volumes.ids();
        List<T> held = ofNode.volumes.values();
        for (int i = 0; i < ids.length; i++) visitor.accept(ids[i], held.get(i));
    }

    private static <T, F> void add(OfNode<T> ofNode, Form<T, F> form, List<F> all) {
        String nodeId = ofNode.alone.getFirst();
        int[] ids = ofNode.volumes.ids();
        List<T> held = ofNode.volumes.values();
        for (int i = 0; i < ids.length; i++) all.add(form.of(nodeId, ids[i], held.get(i)));
    }

    Optional<T> find(String nodeId, int volumeId) {
        OfNode<T> ofNode = byNode.get(nodeId);
        return ofNode == null ? Optional.empty() : Optional.ofNullable(ofNode.volumes.get(volumeId));
    }

    /** Returns the sorted ids of the nodes that hold a volume. */
    Collection<String> holders(int volumeId) {
        List<String> known = holders.get(volumeId);
        return known == null ? List.of() : known;
    }

    <F> List<F> all(Form<T, F> form) {
        List<F> all = new ArrayList<>();
        byNode.values().forEach(ofNode -> add(ofNode, form, all));
        return all;
    }

    void put(String nodeId, int volumeId, T held) {
        OfNode<T> ofNode = byNode.computeIfAbsent(nodeId, id -> new OfNode<>(List.of(id), new SortedVolumeMap<>()));
        ofNode.volumes.put(volumeId, held);
        List<String> known = holders.get(volumeId);
        if (known == null) {
            holders.put(volumeId, ofNode.alone);
        } else if (!known.contains(nodeId)) {
            List<String> more = new ArrayList<>(known);
            more.add(ofNode.alone.getFirst());
            more.sort(null);
            holders.put(volumeId, List.copyOf(more));
        }
    }

    void remove(String nodeId, int volumeId) {
        OfNode<T> ofNode = byNode.get(nodeId);
        if (ofNode == null || !ofNode.volumes.contains(volumeId)) return;
        ofNode.volumes.remove(volumeId);
        if (ofNode.volumes.size() == 0) byNode.remove(nodeId);
        removeHolder(nodeId, volumeId);
    }

    private void removeHolder(String nodeId, int volumeId) {
        List<String> left = new ArrayList<>(holders(volumeId));
        left.remove(nodeId);
        @Nullable OfNode<T> last = left.size() == 1 ? byNode.get(left.getFirst()) : null;
        if (left.isEmpty()) holders.remove(volumeId);
        else holders.put(volumeId, last == null ? List.copyOf(left) : last.alone);
    }

    void removeAll(String nodeId) {
        OfNode<T> ofNode = byNode.remove(nodeId);
        if (ofNode == null) return;
        for (int volumeId : ofNode.volumes.ids()) removeHolder(nodeId, volumeId);
    }
}
