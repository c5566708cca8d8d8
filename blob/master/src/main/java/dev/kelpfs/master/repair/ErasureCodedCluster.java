package dev.kelpfs.master.repair;

import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.ShardTopology;
import dev.kelpfs.master.topology.VolumeFilter;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.master.TopologyInfo;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The leader's view of the cluster, as {@link ShardRepair} needs it. Thread-safe. */
public final class ErasureCodedCluster {
    private final LiveTopology topology;
    private final ShardTopology shards;
    private final ShardRatios ratios;
    private final StateLog log;
    private final Function<VolumeId, VolumeLocator.Holders> holders;
    private final BooleanSupplier expectsServers;

    /**
     * Creates the view.
     *
     * @param holders returns the servers that the registry lists for a volume but that do not serve it
     * @param expectsServers whether servers have yet to connect to this leader
     */
    public ErasureCodedCluster(
            LiveTopology topology,
            ShardRatios ratios,
            StateLog log,
            Function<VolumeId, VolumeLocator.Holders> holders,
            BooleanSupplier expectsServers) {
        this.topology = topology;
        this.shards = new ShardTopology(topology);
        this.ratios = ratios;
        this.log = log;
        this.holders = holders;
        this.expectsServers = expectsServers;
    }

    /** Returns whether each shard exists exactly once and no erasure-coded volume has replicas. Never blocks. */
    boolean isComplete() {
        return topology.hasAllShards();
    }

    /** Returns all volumes; slow in a large cluster. */
    ClusterView all() {
        return view(topology.describe(VolumeFilter.ALL));
    }

    /** Returns the volumes that have shards, and the given one even if it has none. */
    ClusterView erasureCoded(Optional<VolumeId> also) {
        return view(shards.describeErasureCoded(also));
    }

    /** Returns the volumes that have shards, and the replicas that are large enough to encode and unmodified since the given time. */
    ClusterView encodable(long minBytes, Instant idleSince) {
        return view(shards.describeEncodable(minBytes, idleSince.getEpochSecond()));
    }

    /** Also updates the topology with the shard ratios, which heartbeats do not carry. */
    private ClusterView view(TopologyInfo info) {
        ClusterView cluster = ClusterView.of(info, ratios);
        Map<VolumeId, ShardRatio> known = new HashMap<>();
        cluster.ecVolumes().forEach((id, volume) -> known.put(id, volume.ratio()));
        topology.shardRatios(known);
        return cluster;
    }

    /** Passes the usage on to the collection statistics. */
    void recordUsage(Map<VolumeId, ShardUsage> usage) {
        shards.shardUsage(usage);
    }

    boolean hasShards(VolumeId volume) {
        return topology.hasShards(volume);
    }

    /** Returns whether a server that is down has a replica or shards of a volume. */
    boolean hasAbsentHolders(VolumeId volume) {
        return !holders.apply(volume).absent().isEmpty();
    }

    /** Returns whether a server has yet to connect to this leader, or went down after the given time. */
    boolean awaitsServers(Instant downAfter) {
        return expectsServers.getAsBoolean()
                || log.read(state -> state.registry().nodes().stream()
                        .anyMatch(
                                node -> !node.getUp() && node.getDownSinceEpochSeconds() > downAfter.getEpochSecond()));
    }

    /** Returns a member, up or down, that does not run Kelp. */
    Optional<String> foreignServer() {
        return log.read(state -> state.registry().nodes().stream()
                .filter(node -> !node.getKelp())
                .map(RegisteredNode::getId)
                .findFirst());
    }
}
