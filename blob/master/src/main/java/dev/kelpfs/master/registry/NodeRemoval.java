package dev.kelpfs.master.registry;

import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.Registry;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Removes permanently decommissioned volume servers from the registry. Thread-safe; methods block. */
public final class NodeRemoval {
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_LISTED_VOLUMES = 20;

    private final StateLog log;
    private final LiveTopology topology;
    private final VolumeServerCalls servers;
    private final RegistryUpdater registryUpdater;

    public NodeRemoval(
            StateLog log, LiveTopology topology, VolumeServerCalls servers, RegistryUpdater registryUpdater) {
        this.log = log;
        this.topology = topology;
        this.servers = servers;
        this.registryUpdater = registryUpdater;
    }

    /**
     * Removes a server and its volumes from the registry. If the server reconnects, it is registered as new along with
     * its volumes.
     *
     * @param url the server's HTTP {@code host:port}
     * @param force remove the server even if it responds, or if it holds volumes or shards that no live server has
     * @return the number of volumes that the server was known to hold
     * @throws IOException with the reason and a remedy if the server was not removed
     */
    public int forget(String url, boolean force) throws IOException, InterruptedException {
        RegisteredNode node = registered(url);
        if (topology.location(node.getId()).isPresent()) {
            throw new IOException(
                    "volume server " + url + " is connected; stop it first and retry once cluster.ps shows it as down");
        }
        if (!force) checkSafeToForget(node);
        int volumes = log.read(state -> state.registry().volumes(node.getId()));
        commit(StateCommands.forget(node.getId()));
        // The server may have just reconnected.
        registryUpdater.compare(node.getId());
        if (log.read(state -> state.registry().node(node.getId())).isPresent()) {
            throw new IOException("volume server " + url + " was not removed: it reconnected or is not yet marked down;"
                    + " retry if cluster.ps shows it as down");
        }
        return volumes;
    }

    /**
     * Drops the volumes that a server used to hold but no longer reports. A volume that is reported again later is
     * registered as new.
     *
     * @param url the server's HTTP {@code host:port}
     * @return the number of volumes dropped
     * @throws IOException if the server is connected but has not finished reporting its volumes
     */
    public int forgetMissing(String url) throws IOException, InterruptedException {
        RegisteredNode node = registered(url);
        boolean isConnected = topology.location(node.getId()).isPresent();
        // Wait until the server's missing volumes are recorded, or they would be marked missing again right after being
        // dropped.
        if (isConnected && !(topology.hasCompleteShards(node.getId()) && registryUpdater.isCurrent(node.getId()))) {
            throw new IOException("volume server " + url
                    + " has just connected and its missing volumes are not known yet; retry in ten seconds");
        }
        List<MissingVolume> missing =
                log.read(state -> List.copyOf(state.registry().missing(node.getId())));
        ChangeRegistry.Builder change = ChangeRegistry.newBuilder();
        missing.forEach(volume -> change.addMissing(volume.toBuilder().clearSinceEpochSeconds()));
        for (MasterCommand part : StateCommands.splitRegistryChange(change.build())) commit(part);
        return missing.size();
    }

    private RegisteredNode registered(String url) throws IOException {
        return log.read(state -> find(state.registry(), url))
                .orElseThrow(() -> new IOException(
                        "unknown volume server " + url + "; run cluster.ps to list servers that are down"));
    }

    private void commit(MasterCommand command) throws IOException, InterruptedException {
        CommitWaiter.await(log.propose(command));
    }

    private void checkSafeToForget(RegisteredNode node) throws IOException {
        if (responds(node)) {
            throw new IOException("volume server " + node.getAddress()
                    + " is still responding; stop it or check why it cannot reach a master, or use -force to remove"
                    + " it anyway");
        }
        List<String> unreplicated = log.read(state -> soleReplicas(state.registry(), node.getId()));
        if (unreplicated.isEmpty()) return;
        String listed = unreplicated.stream().limit(MAX_LISTED_VOLUMES).collect(Collectors.joining(", "));
        String more = unreplicated.size() > MAX_LISTED_VOLUMES
                ? " and " + (unreplicated.size() - MAX_LISTED_VOLUMES) + " more"
                : "";
        throw new IOException("no live server has volumes " + listed + more + " from volume server " + node.getAddress()
                + "; restart it or move its directories to another server, or use -force to abandon these volumes");
    }

    /**
     * Finds a server by address. A server whose id changed leaves several entries at one address, in which case an
     * entry that is down is preferred.
     */
    private static Optional<RegisteredNode> find(Registry registry, String url) {
        return registry.nodes().stream()
                .filter(node -> node.getAddress().equals(url))
                .min(Comparator.comparing(RegisteredNode::getUp));
    }

    /**
     * Returns the ids of the volumes that no other live server has. For erasure-coded volumes, also lists the shards
     * that no other server has.
     */
    private static List<String> soleReplicas(Registry registry, String nodeId) {
        Stream<String> replicas = registry.replicas(nodeId).stream()
                .map(RegisteredReplica::getVolumeId)
                .filter(volume -> !hasOtherReplica(registry, volume, nodeId))
                .map(Integer::toUnsignedString);
        Stream<String> shards = registry.shards(nodeId).stream()
                .filter(held -> !hasOtherReplica(registry, held.getVolumeId(), nodeId))
                .map(held -> soleShards(registry, held))
                .filter(text -> !text.isEmpty());
        Stream<String> unserved = registry.node(nodeId).stream()
                .flatMap(node -> node.getUnservedVolumesList().stream())
                .filter(volume -> !hasOtherReplica(registry, volume, nodeId))
                .map(volume -> Integer.toUnsignedString(volume) + " (not served by this server)");
        Stream<String> missing = registry.missing(nodeId).stream()
                .filter(volume -> !hasOtherReplica(registry, volume.getVolumeId(), nodeId))
                .map(volume -> Integer.toUnsignedString(volume.getVolumeId()) + " (missing from this server)");
        return Stream.of(replicas, shards, unserved, missing)
                .flatMap(each -> each)
                .toList();
    }

    private static boolean hasOtherReplica(Registry registry, int volume, String nodeId) {
        return registry.holders(volume).stream().anyMatch(holder -> !holder.equals(nodeId) && registry.isUp(holder));
    }

    /**
     * Describes the shards that no other live server has. Servers do not report how many shards a volume can lose, so
     * every shard is treated as essential.
     */
    private static String soleShards(Registry registry, RegisteredShards held) {
        int elsewhere = registry.shardHolders(held.getVolumeId()).stream()
                .filter(holder -> !holder.equals(held.getNodeId()) && registry.isUp(holder))
                .flatMap(holder -> registry.shards(holder, held.getVolumeId()).stream())
                .mapToInt(RegisteredShards::getShardBits)
                .reduce(0, (one, other) -> one | other);
        int lost = held.getShardBits() & ~elsewhere;
        if (lost == 0) return "";
        return Integer.toUnsignedString(held.getVolumeId())
                + IntStream.range(0, Integer.SIZE)
                        .filter(shard -> (lost >>> shard & 1) == 1)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(" ", " (shards ", ")"));
    }

    private boolean responds(RegisteredNode node) {
        try {
            servers.ping(ServerAddress.parse(node.getAddress(), node.getGrpcPort()), PING_TIMEOUT);
            return true;
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            return ErrorCode.of(e) == ErrorCode.DEREGISTERED;
        }
    }
}
