package dev.kelpfs.master.topology;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Builds a new leader's initial topology from the servers that the registry lists as up, and their volumes. These
 * provisional entries serve lookups and assignments until a heartbeat confirms them or a failed ping removes them.
 * Sizes are unknown, so a volume counts as full only if the registry marks it full. Guarded by the same lock as
 * {@link Topology}.
 */
final class InitialTopology {
    private InitialTopology() {}

    /** Adds or updates a server from its registry entry. Does nothing if the server already has a heartbeat stream. */
    static void putFromRegistry(
            Topology topology,
            RegisteredNode registered,
            Collection<RegisteredReplica> replicas,
            Collection<RegisteredShards> shards,
            long nowNanos,
            TopologyEffects effects) {
        Optional<Node> known = topology.node(registered.getId());
        if (known.isPresent() && known.get().liveness == NodeLiveness.CONFIRMED) return;
        if (known.isPresent() && known.get().registration().equals(registered)) {
            update(topology, known.get(), replicas, shards, effects);
            return;
        }
        known.ifPresent(other -> topology.removeNode(other, "registry entry changed", effects));
        add(topology, registered, replicas, shards, nowNanos, effects);
    }

    private static void update(
            Topology topology,
            Node node,
            Collection<RegisteredReplica> replicas,
            Collection<RegisteredShards> shards,
            TopologyEffects effects) {
        Set<Integer> listed = new HashSet<>();
        for (RegisteredReplica replica : replicas) {
            listed.add(replica.getVolumeId());
            Replica before = node.replicas.get(replica.getVolumeId());
            boolean equal = before != null && before.isRegisteredAs(replica, topology.settings.sizeLimitBytes());
            if (!equal) put(topology, node, replica, effects);
        }
        for (Replica replica : List.copyOf(node.replicas.values())) {
            if (!listed.contains(replica.id())) topology.removeReplica(replica, effects);
        }
        topology.changeShards(node, nodeShards -> nodeShards.setRegistered(shards), effects);
    }

    private static void add(
            Topology topology,
            RegisteredNode registered,
            Collection<RegisteredReplica> replicas,
            Collection<RegisteredShards> shards,
            long nowNanos,
            TopologyEffects effects) {
        NodeLocation location = new NodeLocation(
                registered.getId(),
                registered.getAddress(),
                registered.getPublicUrl(),
                registered.getGrpcPort(),
                registered.getDataCenter(),
                registered.getRack());
        String host = ServerAddress.parse(registered.getAddress(), registered.getGrpcPort())
                .host();
        HeartbeatSession noStream = new HeartbeatSession(reason -> {});
        Node node = new Node(registered.getId(), location, host, noStream);
        noStream.node = node;
        node.liveness = NodeLiveness.PRESUMED;
        node.isKelp = registered.getKelp();
        node.lastHeartbeatNanos = nowNanos;
        node.unserved.addAll(registered.getUnservedVolumesList());
        node.directoryIds = List.copyOf(registered.getDirectoryIdsList());
        topology.addNode(node, effects);
        for (RegisteredReplica replica : replicas) put(topology, node, replica, effects);
        if (!shards.isEmpty()) topology.changeShards(node, nodeShards -> nodeShards.setRegistered(shards), effects);
    }

    private static void put(Topology topology, Node node, RegisteredReplica registered, TopologyEffects effects) {
        Replica replica = topology.putReplica(node, info(registered, topology.settings.sizeLimitBytes()), effects);
        replica.inRegistry = true;
        // Treat the replica as reported, so that it is removed if the server's first volume list omits it.
        replica.reported = true;
    }

    /** Records that the server responded to a ping but has not opened a stream yet. */
    static void markReachable(Topology topology, Node node, TopologyEffects effects) {
        Suspicions.set(topology, node, false, effects);
        if (node.liveness == NodeLiveness.PRESUMED) setLiveness(topology, node, NodeLiveness.REACHABLE);
    }

    /** Sets a server's liveness, which determines the priority of its volumes for assignment. */
    static void setLiveness(Topology topology, Node node, NodeLiveness liveness) {
        if (node.liveness == liveness) return;
        node.liveness = liveness;
        for (Replica replica : node.replicas.values()) topology.livenessChanged(replica.volume);
    }

    private static VolumeInformationMessage info(RegisteredReplica replica, long sizeLimitBytes) {
        return VolumeInformationMessage.newBuilder()
                .setId(replica.getVolumeId())
                .setCollection(replica.getCollection())
                .setReplicaPlacement(replica.getReplicaPlacement())
                .setTtl(replica.getTtl())
                .setDiskType(replica.getDiskType())
                .setReadOnly(replica.getReadOnly())
                .setSize(replica.getFull() ? sizeLimitBytes : 0)
                .build();
    }
}
