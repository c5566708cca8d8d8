package dev.kelpfs.master.registry;

import dev.kelpfs.consensus.state.Registry;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredNode;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes servers that appear down because they restarted under a different address, as containers do. A server is
 * identified by the ids of its data directories: once connected servers hold all of them, its old entry is obsolete.
 * Not thread-safe; never blocks.
 */
public final class MovedServers {
    private static final Logger LOG = LoggerFactory.getLogger(MovedServers.class);

    private final StateLog log;
    private final LiveTopology topology;
    private final InstantSource clock;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

    public MovedServers(StateLog log, LiveTopology topology, InstantSource clock) {
        this.log = log;
        this.topology = topology;
        this.clock = clock;
    }

    /** Finds and removes moved servers. Call every few seconds. */
    public void check() {
        if (!last.isDone()) return;
        List<RegisteredNode> down = log.read(state -> state.registry().nodes().stream()
                .filter(node -> !node.getUp() && node.getDirectoryIdsCount() > 0)
                .toList());
        if (down.isEmpty()) return;
        Map<String, String> holders = topology.directoryHolders();
        for (RegisteredNode node : down) {
            // The server has reconnected under its old id; the registry is just stale.
            if (holders.containsValue(node.getId())) continue;
            String successor = holders.get(node.getDirectoryIds(0));
            if (successor != null && holders.keySet().containsAll(node.getDirectoryIdsList())) forget(node, successor);
        }
    }

    private void forget(RegisteredNode node, String successor) {
        long now = clock.instant().getEpochSecond();
        List<MissingVolume> missing =
                log.read(state -> volumes(state.registry(), node.getId(), successor, now)).stream()
                        .filter(topology::isMissing)
                        .toList();
        LOG.info("Volume server {} rejoined as {}; removing its old entry", node.getId(), successor);
        // The log applies these commands in order. The next check retries after any failure.
        StateCommands.splitRegistryChange(
                        ChangeRegistry.newBuilder().addAllMissing(missing).build())
                .forEach(log::propose);
        last = log.propose(StateCommands.forget(node.getId()));
    }

    /** Returns a missing-volume record for each of the old server's volumes, attributed to its successor. */
    private static List<MissingVolume> volumes(Registry registry, String nodeId, String successor, long now) {
        return Stream.of(
                        registry.replicas(nodeId).stream()
                                .map(replica -> MissingVolume.newBuilder()
                                        .setVolumeId(replica.getVolumeId())
                                        .setCollection(replica.getCollection())
                                        .setReplicaPlacement(replica.getReplicaPlacement())
                                        .setTtl(replica.getTtl())),
                        registry.shards(nodeId).stream()
                                .map(shards -> MissingVolume.newBuilder()
                                        .setVolumeId(shards.getVolumeId())
                                        .setCollection(shards.getCollection())
                                        .setShardBits(shards.getShardBits())),
                        registry.missing(nodeId).stream().map(MissingVolume::toBuilder))
                .flatMap(each -> each)
                .map(volume ->
                        volume.setNodeId(successor).setSinceEpochSeconds(now).build())
                .toList();
    }
}
