package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.TopologyMessages.Selection;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.wire.master.TopologyInfo;
import java.util.Map;
import java.util.Optional;

/** The parts of the topology that erasure coding works on. Thread-safe. */
public record ShardTopology(LiveTopology live) {
    /** Sets what the erasure-coded volumes hold, which heartbeats do not carry. */
    public void shardUsage(Map<VolumeId, ShardUsage> usage) {
        live.snapshot.shardUsage = Map.copyOf(usage);
    }

    /** Like {@link LiveTopology#describe}, but lists only erasure-coded volumes and their regular replicas. */
    public TopologyInfo describeErasureCoded(Optional<VolumeId> alsoListed) {
        int also = alsoListed.map(VolumeId::bits).orElse(0);
        return live.query(topology -> TopologyMessages.tree(
                topology,
                new Selection(replica -> replica.id() == also || topology.hasShards(replica.id()), _ -> true)));
    }

    /** Like {@link #describeErasureCoded}, but also lists the replicas of replicated volumes that are large and old enough. */
    public TopologyInfo describeEncodable(long minBytes, long modifiedUntilEpochSeconds) {
        return live.query(topology -> TopologyMessages.tree(
                topology,
                new Selection(
                        replica -> topology.hasShards(replica.id())
                                || (replica.bytes >= minBytes
                                        && replica.key.replication().replicaCount() > 1
                                        && replica.modifiedEpochSeconds() <= modifiedUntilEpochSeconds),
                        _ -> true)));
    }
}
