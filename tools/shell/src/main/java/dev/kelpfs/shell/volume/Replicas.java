package dev.kelpfs.shell.volume;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.NodeView;
import dev.kelpfs.shell.topology.VolumeRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks up which servers hold which volumes. Has no side effects. */
final class Replicas {
    /** A replica of a volume on a server. */
    record Replica(long volume, ServerAddress server) {}

    private Replicas() {}

    /** Returns the replica of a volume on the named server. */
    static Replica on(ClusterTopology topology, String node, long volume) throws CommandException {
        Replica replica = new Replica(volume, server(topology, node));
        List<Replica> all = where(topology, row -> row.id() == volume);
        if (all.contains(replica)) return replica;
        throw new CommandException("volume " + volume + " is not on " + node
                + (all.isEmpty()
                        ? " or any other server"
                        : "; it is on "
                                + all.stream()
                                        .map(each -> each.server().toString())
                                        .collect(Collectors.joining(", "))));
    }

    /** Resolves a server given as {@code host:port}, {@code host:port.grpcPort} or by id. */
    private static ServerAddress server(ClusterTopology topology, String node) throws CommandException {
        return topology.nodes()
                .filter(each -> each.isNamed(node))
                .findFirst()
                .flatMap(NodeView::server)
                .orElseThrow(() -> new CommandException("volume server " + node + " not found; known servers: "
                        + topology.nodes().map(NodeView::id).collect(Collectors.joining(", "))));
    }

    /** Returns all replicas of a collection's volumes. */
    static List<Replica> ofCollection(ClusterTopology topology, String collection) {
        return where(topology, volume -> volume.collection().equals(collection));
    }

    /**
     * Returns the ids of the volumes to check, grouped by server. If no ids are given, each server maps to an empty
     * list, meaning all its volumes.
     *
     * @param nodes comma-separated servers; empty for all
     */
    static Map<ServerAddress, List<Long>> byServer(ClusterTopology topology, String nodes, List<Long> ids)
            throws CommandException {
        Set<ServerAddress> servers = new LinkedHashSet<>();
        for (String node : nodes.split(",")) {
            if (!node.isBlank()) servers.add(server(topology, node.strip()));
        }
        if (nodes.isEmpty())
            topology.nodes().flatMap(node -> node.server().stream()).forEach(servers::add);
        if (servers.isEmpty()) {
            throw new CommandException(
                    nodes.isEmpty()
                            ? "the cluster has no volume servers"
                            : "-node contains no server, got \"" + nodes + "\"");
        }
        Map<ServerAddress, List<Long>> volumes = new LinkedHashMap<>();
        Set<Long> missing = new TreeSet<>(ids);
        for (ServerAddress server : servers) {
            List<Long> present = where(topology, volume -> ids.contains(volume.id())).stream()
                    .filter(replica -> replica.server().equals(server))
                    .map(Replica::volume)
                    .distinct()
                    .toList();
            present.forEach(missing::remove);
            if (ids.isEmpty() || !present.isEmpty()) volumes.put(server, present);
        }
        if (!missing.isEmpty()) {
            throw new CommandException("volume "
                    + missing.stream().map(String::valueOf).collect(Collectors.joining(", ")) + " not found"
                    + (nodes.isEmpty() ? "" : " on " + nodes) + "; run volume.list to see the available volumes");
        }
        return volumes;
    }

    static List<Replica> where(ClusterTopology topology, Predicate<VolumeRow> filter) {
        List<Replica> replicas = new ArrayList<>();
        topology.nodes()
                .forEach(node -> node.server()
                        .ifPresent(server -> node.disks().stream()
                                .flatMap(disk -> disk.volumes().stream())
                                .filter(filter)
                                .forEach(volume -> replicas.add(new Replica(volume.id(), server)))));
        return replicas;
    }
}
