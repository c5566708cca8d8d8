package dev.kelpfs.master.topology;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.kelp.ReplicaName;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Computes the changes that bring a server's registry entry in sync with the topology. Replicas that already match are
 * marked as registered. Guarded by the same lock as {@link Topology}.
 *
 * <p>A volume that a server no longer reports is deleted only if the server reported the deletion. Otherwise it is
 * recorded as missing, since its disk may just be unmounted. It stays missing until it is reported again, is fully
 * replicated elsewhere, expires, or is dropped by an operator.
 */
final class RegistryDiff {
    /** Maximum number of replicas per command; the next comparison picks up the rest. */
    private static final int MAX_REPLICAS = 20_000;
    /** Maximum number of erasure-coded volumes per command. */
    private static final int MAX_EC_VOLUMES = 20_000;

    private RegistryDiff() {}

    /**
     * Adds one server's differences to {@code change}.
     *
     * @param registered the server's registry entry
     * @param nowEpochSeconds recorded as the time the server went down or a volume went missing
     */
    static void collect(
            Topology topology,
            String nodeId,
            Registration registered,
            long nowEpochSeconds,
            ChangeRegistry.Builder change) {
        Optional<Node> live = topology.node(nodeId);
        Set<Integer> known = new HashSet<>(registered.replicas().keySet());
        known.addAll(registered.missing().keySet());
        topology.deletions.retain(nodeId, known, registered.shards().keySet());
        if (live.isEmpty()) {
            registered
                    .node()
                    .filter(RegisteredNode::getUp)
                    .ifPresent(up ->
                            change.addNodes(up.toBuilder().setUp(false).setDownSinceEpochSeconds(nowEpochSeconds)));
            collectDeleted(topology, nodeId, registered, change);
            return;
        }
        Node node = live.get();
        RegisteredNode expected = node.registration();
        if (registered.node().isEmpty() || !registered.node().get().equals(expected)) change.addNodes(expected);
        collectReplicas(topology, node, registered.replicas(), nowEpochSeconds, change);
        collectShards(topology, node, registered.shards(), nowEpochSeconds, change);
        if (node.stream.isEstablished) collectFound(topology, node, registered.missing(), nowEpochSeconds, change);
    }

    /** Collects deletions that had not reached the registry when the server disconnected. */
    private static void collectDeleted(
            Topology topology, String nodeId, Registration registered, ChangeRegistry.Builder change) {
        for (Integer id : registered.replicas().keySet()) {
            if (topology.deletions.has(nodeId, id)) change.addRemovedReplicas(name(nodeId, id));
        }
        for (RegisteredShards shards : registered.shards().values()) collectDeleted(topology, nodeId, shards, change);
    }

    private static void collectDeleted(
            Topology topology, String nodeId, RegisteredShards shards, ChangeRegistry.Builder change) {
        int deleted = shards.getShardBits() & topology.deletions.shardBits(nodeId, shards.getVolumeId());
        if (deleted != 0) change.addShards(shards.toBuilder().setShardBits(shards.getShardBits() & ~deleted));
    }

    private static void collectReplicas(
            Topology topology,
            Node node,
            Map<Integer, RegisteredReplica> registered,
            long nowEpochSeconds,
            ChangeRegistry.Builder change) {
        for (Replica replica : node.replicas.values()) {
            RegisteredReplica known = registered.get(replica.id());
            replica.checkPlacement(known);
            long limit = topology.settings.sizeLimitBytes();
            if (known != null && replica.isRegisteredAs(known, limit)) topology.registered(replica);
            else if (change.getReplicasCount() < MAX_REPLICAS) change.addReplicas(replica.registration(limit));
        }

        for (Map.Entry<Integer, RegisteredReplica> known : registered.entrySet()) {
            int id = known.getKey();
            if (node.replicas.contains(id)) continue;
            // An early report may be delayed traffic from a dead connection and omit newer volumes. A reported deletion
            // cannot wait, because the next leader would not know of it.
            if (!node.stream.isEstablished && !topology.deletions.has(node.id, id)) continue;
            change.addRemovedReplicas(name(node.id, id));
            MissingVolume missing = missing(known.getValue(), id, node.id, nowEpochSeconds);
            if (!topology.deletions.has(node.id, id) && isMissing(topology, node, missing, nowEpochSeconds))
                change.addMissing(missing);
        }
    }

    /** Builds the missing-volume entry for a registered replica. */
    private static MissingVolume missing(RegisteredReplica known, int volumeId, String nodeId, long sinceEpochSeconds) {
        return MissingVolume.newBuilder()
                .setNodeId(nodeId)
                .setVolumeId(volumeId)
                .setCollection(known.getCollection())
                .setReplicaPlacement(known.getReplicaPlacement())
                .setTtl(known.getTtl())
                .setSinceEpochSeconds(sinceEpochSeconds)
                .build();
    }

    /** Builds the missing-volume entry for registered shards. */
    private static MissingVolume missing(RegisteredShards known, String nodeId, long sinceEpochSeconds) {
        return MissingVolume.newBuilder()
                .setNodeId(nodeId)
                .setVolumeId(known.getVolumeId())
                .setCollection(known.getCollection())
                .setShardBits(known.getShardBits())
                .setSinceEpochSeconds(sinceEpochSeconds)
                .build();
    }

    private static ReplicaName name(String nodeId, int volumeId) {
        return ReplicaName.newBuilder().setNodeId(nodeId).setVolumeId(volumeId).build();
    }

    /** Removes the entries of volumes that are no longer missing. */
    private static void collectFound(
            Topology topology,
            Node node,
            Map<Integer, MissingVolume> missing,
            long nowEpochSeconds,
            ChangeRegistry.Builder change) {
        for (MissingVolume volume : missing.values()) {
            boolean isDeleted = topology.deletions.has(node.id, volume.getVolumeId());
            if (isDeleted || !isMissing(topology, node, volume, nowEpochSeconds)) {
                change.addMissing(volume.toBuilder().clearSinceEpochSeconds());
            }
        }
    }

    static boolean isMissing(Topology topology, Node node, MissingVolume missing, long nowEpochSeconds) {
        int id = missing.getVolumeId();
        int shards = missing.getShardBits();
        boolean hasReappeared = shards == 0 ? node.replicas.contains(id) : (node.ecShards.bits(id) & shards) == shards;
        // Unserved volumes are not missing; they are tracked in the server's node entry.
        if (hasReappeared || node.unserved.contains(id)) return false;
        int requiredReplicas = shards == 0
                ? ReplicaPlacement.fromByte(missing.getReplicaPlacement()).replicaCount()
                : 1;
        return !topology.hasReplicas(id, requiredReplicas) && !isExpired(missing, nowEpochSeconds);
    }

    /**
     * Returns whether a missing volume's TTL has expired, using the time it went missing as an upper bound for its last
     * write.
     */
    private static boolean isExpired(MissingVolume missing, long nowEpochSeconds) {
        Ttl ttl = Ttl.fromWire(missing.getTtl());
        return !ttl.isNone()
                && nowEpochSeconds - missing.getSinceEpochSeconds() > TimeUnit.MINUTES.toSeconds(ttl.minutes());
    }

    private static void collectShards(
            Topology topology,
            Node node,
            Map<Integer, RegisteredShards> registered,
            long nowEpochSeconds,
            ChangeRegistry.Builder change) {
        Map<Integer, RegisteredShards> reported = node.ecShards.registration(node.id);
        boolean isIncomplete = !node.stream.hasCompleteShards();
        reported.forEach((id, shards) -> {
            RegisteredShards registeredShards = registered.get(id);
            int keptBits = isIncomplete && registeredShards != null
                    ? registeredShards.getShardBits() & ~topology.deletions.shardBits(node.id, id)
                    : 0;
            RegisteredShards expected = keptBits == 0
                    ? shards
                    : shards.toBuilder()
                            .setShardBits(shards.getShardBits() | keptBits)
                            .build();
            if (!expected.equals(registeredShards) && change.getShardsCount() < MAX_EC_VOLUMES)
                change.addShards(expected);
        });
        registered.forEach((id, registeredShards) -> {
            if (isIncomplete) {
                if (!reported.containsKey(id)) collectDeleted(topology, node.id, registeredShards, change);
                return;
            }
            if (!reported.containsKey(id))
                change.addShards(registeredShards.toBuilder().clearShardBits());
            int lost = registeredShards.getShardBits()
                    & ~node.ecShards.bits(id)
                    & ~topology.deletions.shardBits(node.id, id);
            if (lost == 0) return;
            MissingVolume missing = missing(registeredShards, node.id, nowEpochSeconds).toBuilder()
                    .setShardBits(lost)
                    .build();
            if (isMissing(topology, node, missing, nowEpochSeconds)) change.addMissing(missing);
        });
    }
}
