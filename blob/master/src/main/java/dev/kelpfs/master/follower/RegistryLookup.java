package dev.kelpfs.master.follower;

import dev.kelpfs.consensus.state.Registry;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LocatedVolume;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks up volumes in the replicated registry, which works without a leader. Thread-safe. */
public final class RegistryLookup {
    private final StateLog log;

    public RegistryLookup(StateLog log) {
        this.log = log;
    }

    /**
     * Returns the live servers that hold a volume, or empty if there are none. For an erasure-coded volume, a server is
     * listed once per shard.
     */
    public Optional<LocatedVolume> locate(VolumeId volume) {
        return log.read(state -> {
            Optional<LocatedVolume> shards = erasureCoded(state.registry(), volume.bits());
            // Prefer a complete set of EC shards: any remaining regular replica predates them.
            boolean complete = shards.isPresent() && shards.get().locations().size() >= ShardRatio.DEFAULT.total();
            return complete ? shards : regular(state.registry(), volume.bits()).or(() -> shards);
        });
    }

    private static Optional<LocatedVolume> regular(Registry registry, int volume) {
        List<NodeLocation> locations = new ArrayList<>();
        String collection = "";
        for (String nodeId : registry.holders(volume)) {
            Optional<RegisteredNode> node = registry.node(nodeId).filter(RegisteredNode::getUp);
            Optional<RegisteredReplica> replica = registry.replica(nodeId, volume);
            if (node.isEmpty() || replica.isEmpty()) continue;
            if (locations.isEmpty()) collection = replica.get().getCollection();
            locations.add(location(node.get()));
        }
        return found(collection, locations);
    }

    private static Optional<LocatedVolume> erasureCoded(Registry registry, int volume) {
        List<RegisteredShards> held = registry.shardHolders(volume).stream()
                .filter(registry::isUp)
                .flatMap(nodeId -> registry.shards(nodeId, volume).stream())
                .toList();
        if (held.isEmpty()) return Optional.empty();
        List<NodeLocation> locations = new ArrayList<>();
        for (int shard = 0; shard < Integer.SIZE; shard++) {
            for (RegisteredShards nodeShards : held) {
                boolean hasShard = (nodeShards.getShardBits() >>> shard & 1) == 1;
                if (hasShard) registry.node(nodeShards.getNodeId()).ifPresent(node -> locations.add(location(node)));
            }
        }
        return found(held.getFirst().getCollection(), locations);
    }

    private static Optional<LocatedVolume> found(String collection, List<NodeLocation> locations) {
        CollectionName name = collection.isEmpty() ? CollectionName.DEFAULT : new CollectionName(collection);
        return locations.isEmpty() ? Optional.empty() : Optional.of(new LocatedVolume(name, locations));
    }

    /** Returns the location of a registered server. */
    private static NodeLocation location(RegisteredNode node) {
        return new NodeLocation(
                node.getId(),
                node.getAddress(),
                node.getPublicUrl(),
                node.getGrpcPort(),
                node.getDataCenter(),
                node.getRack());
    }
}
