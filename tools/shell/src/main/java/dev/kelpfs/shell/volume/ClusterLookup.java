package dev.kelpfs.shell.volume;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.shell.command.CommandException;
import java.util.stream.Collectors;

/** Resolves user-supplied server and volume names; errors list the valid choices. Has no side effects. */
public final class ClusterLookup {
    private ClusterLookup() {}

    /**
     * Returns the named server.
     *
     * @param name its id, or {@code host:port} with or without the gRPC port
     */
    public static StorageServer server(ClusterView cluster, String name) throws CommandException {
        return cluster.servers().stream()
                .filter(server -> server.id().equals(name) || isAt(server, name))
                .findFirst()
                .orElseThrow(() -> new CommandException("volume server " + name + " not found; known servers: "
                        + cluster.servers().stream().map(StorageServer::id).collect(Collectors.joining(", "))));
    }

    private static boolean isAt(StorageServer server, String name) {
        try {
            return server.address().isSameServer(ServerAddress.parse(name));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static ReplicatedVolume volume(ClusterView cluster, String id) throws CommandException {
        VolumeId volumeId = new VolumeId((int) VolumeIdFlags.parse(id));
        return cluster.volume(volumeId)
                .orElseThrow(() -> new CommandException(
                        "volume " + volumeId + " not found; run volume.list to see the available volumes"));
    }

    static VolumeReplica replica(ClusterView cluster, ReplicatedVolume volume, String node) throws CommandException {
        StorageServer server = server(cluster, node);
        return volume.replicas().stream()
                .filter(replica -> replica.server().id().equals(server.id()))
                .findFirst()
                .orElseThrow(() -> new CommandException("volume " + volume.id() + " is not on " + node + "; it is on "
                        + volume.servers().stream().map(StorageServer::id).collect(Collectors.joining(", "))));
    }
}
