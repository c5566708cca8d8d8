package dev.kelpfs.admin.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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
                .filter(server -> server.isNamed(name))
                .findFirst()
                .orElseThrow(() -> new CommandException("volume server " + name + " not found; known servers: "
                        + cluster.servers().stream().map(StorageServer::id).collect(Collectors.joining(", "))));
    }

    /** Returns the servers in a comma-separated list, or all servers if it is empty. */
    public static List<StorageServer> servers(ClusterView cluster, String names) throws CommandException {
        if (names.isEmpty()) return cluster.servers();
        Set<StorageServer> servers = new LinkedHashSet<>();
        for (String name : names.split(",")) {
            if (!name.isBlank()) servers.add(server(cluster, name.strip()));
        }
        if (servers.isEmpty()) throw new CommandException("-node contains no server, got \"" + names + "\"");
        return List.copyOf(servers);
    }

    /** Returns a regular volume that is not superseded by shards. */
    public static ReplicatedVolume volume(ClusterView cluster, long id) throws CommandException {
        return cluster.volume(new VolumeId((int) id)).orElseThrow(() -> notFound(List.of(id), ""));
    }

    static CommandException notFound(Collection<Long> ids, String where) {
        return new CommandException(
                "volume " + ids.stream().map(String::valueOf).collect(Collectors.joining(", ")) + " not found" + where
                        + "; run volume.list to see the available volumes");
    }

    /** Returns the replica of a volume on the named server. */
    public static VolumeReplica replica(ClusterView cluster, long id, String node) throws CommandException {
        StorageServer server = server(cluster, node);
        List<VolumeReplica> all = cluster.replicas(new VolumeId((int) id));
        return all.stream()
                .filter(replica -> replica.server().equals(server))
                .findFirst()
                .orElseThrow(() -> new CommandException("volume " + id + " is not on " + node
                        + (all.isEmpty()
                                ? " or any other server"
                                : "; it is on "
                                        + all.stream()
                                                .map(replica -> replica.server().id())
                                                .collect(Collectors.joining(", ")))));
    }
}
