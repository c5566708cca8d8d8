package dev.kelpfs.repair.plan;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Concise factory methods for test clusters. */
final class Clusters {
    private Clusters() {}

    /**
     * Creates a server.
     *
     * @param place data center, rack and name, as in {@code 1.2.a}; the name is also the host
     */
    static StorageServer server(String place, long free) {
        String[] parts = place.split("\\.");
        return new StorageServer(
                parts[2],
                ServerAddress.of(parts[2], 8080),
                "dc" + parts[0],
                "r" + parts[1],
                Map.of(DiskType.HDD, new StorageServer.Slots(free, 0)));
    }

    static List<StorageServer> servers(String... places) {
        return Stream.of(places).map(place -> server(place, 5)).toList();
    }

    /** Creates a replica with the given file count and modification time in seconds. */
    static VolumeReplica replica(StorageServer server, long files, long modified) {
        return new VolumeReplica(
                server,
                DiskType.HDD,
                VolumeInformationMessage.newBuilder()
                        .setSize(files * 100)
                        .setFileCount(files)
                        .setModifiedAtSecond(modified)
                        .build());
    }

    static ReplicatedVolume volume(int id, String placement, VolumeReplica... replicas) {
        return new ReplicatedVolume(
                new VolumeId(id),
                CollectionName.DEFAULT,
                ReplicaPlacement.parse(placement),
                Ttl.NONE,
                List.of(replicas),
                "");
    }
}
