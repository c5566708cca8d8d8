package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import java.util.List;

/**
 * A volume with all its known replicas, at least one.
 *
 * @param contradiction why the replicas are inconsistent, for example because they are of different collections; empty
 *     if they are not. Such volumes are left to an administrator
 */
public record ReplicatedVolume(
        VolumeId id, CollectionName collection, ReplicaPlacement placement, Ttl ttl, List<VolumeReplica> replicas, String contradiction) {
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
}
