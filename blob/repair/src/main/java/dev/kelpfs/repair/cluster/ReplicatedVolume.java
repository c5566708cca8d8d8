package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import java.util.List;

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
}
