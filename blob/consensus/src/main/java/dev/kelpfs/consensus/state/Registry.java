package dev.kelpfs.consensus.state;

import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.kelp.ReplicaName;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The replicated registry of which nodes hold which volumes and EC shards. It stores no sizes or free space. A replica
 * may belong to an unregistered node. Sorted, so that equal content has a canonical form. Guarded by the same lock as
 * {@link MasterState}.
 */
public final class Registry {
    /**
     * Maximum size of the intern table. Beyond this limit, for example with very many collections, equal values may be
     * stored more than once.
     */
    private static final int MAX_INTERNED = 10_000;

    private final NavigableMap<String, RegisteredNode> nodes = new TreeMap<>();
    /** Replica records, stored without node and volume ids so that they can be interned. */
    private final NodeVolumes<RegisteredReplica> replicas = new NodeVolumes<>();
    /** Intern table for the values in {@link #replicas}. */
    private final Map<RegisteredReplica, RegisteredReplica> interned = new HashMap<>();
    /** EC shards by node and volume. Every entry contains at least one shard. */
    private final NodeVolumes<RegisteredShards> shards = new NodeVolumes<>();
    /** Volumes that are on a node's disks but not being served, as reported by the node. */
    private final NodeVolumes<Boolean> unserved = new NodeVolumes<>();
    /** Volumes that a node no longer reports, although they were not deleted. */
    private final NodeVolumes<MissingVolume> missing = new NodeVolumes<>();

    /** Maps each node id to the sequence number of the last change to that node's entry, replicas or shards. */
    private final Map<String, Long> changes = new HashMap<>();

    private long lastChange;

    /**
     * The nodes that are up, each with the sequence number of its last change.
     *
     * @param registry identifies the registry that issued the numbers. Installing a snapshot creates a new registry,
     *     whose numbers are not comparable with the old ones
     */
    public record UpNodes(Object registry, Map<String, Long> changes) {}

    Registry() {}

    /** Returns a snapshot of the live nodes, each with the sequence number of its last change. */
    public UpNodes upNodes() {
        Map<String, Long> up = new TreeMap<>();
        for (RegisteredNode node : nodes.values()) {
            if (node.getUp()) up.put(node.getId(), changes.getOrDefault(node.getId(), 0L));
        }
        return new UpNodes(changes, up);
    }

    private void changed(String nodeId) {
        changes.put(nodeId, ++lastChange);
    }

    /** Returns all nodes, ordered by id. */
    public Collection<RegisteredNode> nodes() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    public Optional<RegisteredNode> node(String id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** Returns whether the node is registered and was up when the leader last updated its entry. */
    public boolean isUp(String nodeId) {
        return node(nodeId).filter(RegisteredNode::getUp).isPresent();
    }

    /** Returns a node's replicas, ordered by volume id. */
    public Collection<RegisteredReplica> replicas(String nodeId) {
        return replicas.of(nodeId, Registry::replica);
    }

    /**
     * Returns a node's replicas keyed by volume id, with the node and volume ids cleared. Avoids allocating a message
     * per replica, because a new leader compares every volume in the cluster.
     */
    public Map<Integer, RegisteredReplica> replicasById(String nodeId) {
        Map<Integer, RegisteredReplica> byId = HashMap.newHashMap(replicas.count(nodeId));
        replicas.forEach(nodeId, byId::put);
        return byId;
    }

    /** Returns a node's replica of a volume. */
    public Optional<RegisteredReplica> replica(String nodeId, int volumeId) {
        return replicas.find(nodeId, volumeId).map(held -> replica(nodeId, volumeId, held));
    }

    private static RegisteredReplica replica(String nodeId, int volumeId, RegisteredReplica held) {
        return held.toBuilder().setNodeId(nodeId).setVolumeId(volumeId).build();
    }

    /** Returns the ids of the nodes that hold a regular (non-EC) replica of a volume. */
    public Collection<String> holders(int volumeId) {
        return replicas.holders(volumeId);
    }

    /** Returns a node's shards, ordered by volume id. */
    public Collection<RegisteredShards> shards(String nodeId) {
        return shards.of(nodeId, Registry::itself);
    }

    /** Returns a node's shards of one volume. */
    public Optional<RegisteredShards> shards(String nodeId, int volumeId) {
        return shards.find(nodeId, volumeId);
    }

    /** Returns the ids of the nodes that hold shards of a volume. */
    public Collection<String> shardHolders(int volumeId) {
        return shards.holders(volumeId);
    }

    /** Returns the ids of the nodes that have the volume on disk but are not serving it. */
    public Collection<String> unservedOn(int volumeId) {
        return unserved.holders(volumeId);
    }

    /** Returns the volumes that a node no longer reports, although they were not deleted. */
    public Collection<MissingVolume> missing(String nodeId) {
        return missing.of(nodeId, Registry::itself);
    }

    /** Returns the ids of the nodes from which a volume is missing. */
    public Collection<String> missingOn(int volumeId) {
        return missing.holders(volumeId);
    }

    /** Returns the number of volumes on a node, including erasure-coded, unserved and missing ones. */
    public int volumes(String nodeId) {
        return replicas.count(nodeId) + shards.count(nodeId) + unserved.count(nodeId) + missing.count(nodeId);
    }

    /** Returns all replicas, ordered by node and volume id. */
    List<RegisteredReplica> replicas() {
        return replicas.all(Registry::replica);
    }

    /** Returns all missing volumes, ordered by node and volume id. */
    public List<MissingVolume> missing() {
        return missing.all(Registry::itself);
    }

    /** Returns all shards, ordered by node and volume id. */
    List<RegisteredShards> shards() {
        return shards.all(Registry::itself);
    }

    private static <T> T itself(String nodeId, int volumeId, T held) {
        return held;
    }

    void put(RegisteredNode node) {
        changed(node.getId());
        nodes.put(node.getId(), node);
        unserved.removeAll(node.getId());
        node.getUnservedVolumesList().forEach(volumeId -> unserved.put(node.getId(), volumeId, true));
    }

    void put(RegisteredReplica replica) {
        RegisteredReplica held =
                replica.toBuilder().clearNodeId().clearVolumeId().build();
        if (interned.size() >= MAX_INTERNED) interned.clear();
        RegisteredReplica known = interned.putIfAbsent(held, held);
        replicas.put(replica.getNodeId(), replica.getVolumeId(), known == null ? held : known);
        changed(replica.getNodeId());
    }

    /** Replaces the node's shards of a volume, or removes the entry if there are none. */
    void put(RegisteredShards held) {
        changed(held.getNodeId());
        if (held.getShardBits() == 0) shards.remove(held.getNodeId(), held.getVolumeId());
        else shards.put(held.getNodeId(), held.getVolumeId(), held);
    }

    /** Records a missing volume, or removes the entry if its timestamp is 0. */
    void put(MissingVolume volume) {
        if (volume.getSinceEpochSeconds() == 0) missing.remove(volume.getNodeId(), volume.getVolumeId());
        else missing.put(volume.getNodeId(), volume.getVolumeId(), volume);
    }

    /** Removes a node and all its volumes, unless it has come back up in the meantime. */
    void forget(String nodeId) {
        if (isUp(nodeId)) return;
        nodes.remove(nodeId);
        replicas.removeAll(nodeId);
        shards.removeAll(nodeId);
        unserved.removeAll(nodeId);
        missing.removeAll(nodeId);
        changes.remove(nodeId);
    }

    void remove(ReplicaName name) {
        replicas.remove(name.getNodeId(), name.getVolumeId());
        changed(name.getNodeId());
    }
}
