package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A volume and all its known replicas. Always has at least one replica.
 *
 * @param conflict why the replicas are inconsistent, for example because their collections differ; empty if they are
 *     consistent. Conflicts must be resolved manually
 */
public record ReplicatedVolume(
        VolumeId id,
        CollectionName collection,
        ReplicaPlacement placement,
        Ttl ttl,
        List<VolumeReplica> replicas,
        String conflict) {
    public ReplicatedVolume {
        replicas = List.copyOf(replicas);
        if (replicas.isEmpty()) throw new IllegalArgumentException("volume " + id + " has no replicas");
    }

    public List<StorageServer> servers() {
        return replicas.stream().map(VolumeReplica::server).toList();
    }

    public boolean isOn(StorageServer server) {
        return replicas.stream().anyMatch(replica -> replica.server().id().equals(server.id()));
    }

    /** Returns how many replicas the replication setting requires beyond those present; 0 if none. */
    public int missingReplicas() {
        return Math.max(0, placement.replicaCount() - replicas.size());
    }

    /** Creates a volume from its replicas, taking the settings from the first. */
    public static ReplicatedVolume of(List<VolumeReplica> replicas) {
        VolumeInformationMessage first = replicas.getFirst().info();
        return new ReplicatedVolume(
                new VolumeId(first.getId()),
                new CollectionName(first.getCollection()),
                ReplicaPlacement.fromByte((byte) first.getReplicaPlacement()),
                Ttl.fromWire(first.getTtl()),
                replicas,
                conflict(replicas));
    }

    private static String conflict(List<VolumeReplica> replicas) {
        List<String> kinds = replicas.stream()
                .map(found -> "collection \"" + found.info().getCollection() + "\", replication "
                        + ReplicaPlacement.fromByte((byte) found.info().getReplicaPlacement()) + ", ttl \""
                        + Ttl.fromWire(found.info().getTtl()) + "\"")
                .toList();
        if (kinds.stream().distinct().count() == 1) return "";
        Map<String, String> serversByKind = new TreeMap<>();
        for (int i = 0; i < kinds.size(); i++)
            serversByKind.merge(kinds.get(i), replicas.get(i).server().id(), (a, b) -> a + ", " + b);
        return serversByKind.entrySet().stream()
                .map(kind -> kind.getKey() + " on " + kind.getValue())
                .collect(Collectors.joining("; "));
    }

    /** Returns whether every replica accepts new files. */
    public boolean isWritable() {
        return conflict.isEmpty() && replicas.stream().noneMatch(replica -> replica.readOnly() || replica.tiered());
    }

    /** Returns whether data keeps its collection, replication, TTL and disk type if it moves to the other volume. */
    public boolean hasLayoutOf(ReplicatedVolume other) {
        return collection.equals(other.collection)
                && ttl.equals(other.ttl)
                && placement.equals(other.placement)
                && diskTypes().equals(other.diskTypes());
    }

    private Set<DiskType> diskTypes() {
        return replicas.stream().map(VolumeReplica::diskType).collect(Collectors.toSet());
    }

    public List<ServerAddress> addresses() {
        return replicas.stream().map(VolumeReplica::address).toList();
    }
}
