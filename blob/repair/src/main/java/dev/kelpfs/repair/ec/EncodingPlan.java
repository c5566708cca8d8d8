package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.ShardPlacement.Move;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The plan for encoding a volume. Planning has no side effects.
 *
 * @param source the server that generates the shards: the replica holder with the most free space
 * @param moves the shard moves to other servers
 * @param result the resulting shard layout
 * @param before the fault tolerance of the replicas
 * @param after the fault tolerance of the shards
 */
public record EncodingPlan(
        ServerAddress source, List<Move> moves, VolumeShards result, FaultTolerance before, FaultTolerance after) {
    /**
     * Plans the encoding of a volume.
     *
     * @param id a volume that has replicas in this cluster
     */
    public static EncodingPlan of(ClusterView cluster, VolumeId id, ShardRatio ratio) {
        List<VolumeReplica> replicas = cluster.replicas(id);
        List<StorageServer> holders = cluster.servers().stream()
                .filter(server ->
                        replicas.stream().anyMatch(replica -> replica.address().equals(server.address())))
                .toList();
        ServerAddress source = holders.stream()
                .max(Comparator.comparingLong(StorageServer::freeShards))
                .orElseThrow()
                .address();
        VolumeInformationMessage volume = replicas.getFirst().info();
        VolumeShards result = new VolumeShards(
                id, new CollectionName(volume.getCollection()), ratio, 0, Map.of(source, ratio.allBits()), Set.of());
        List<Move> moves = ShardPlacement.moves(result, cluster.servers());
        for (Move move : moves) result = result.moved(move.shard(), move.from(), move.to());
        // The replication setting is a lower bound, because some replicas may be offline.
        FaultTolerance before = FaultTolerance.ofReplicas(holders)
                .max(FaultTolerance.ofPlacement(
                        ReplicaPlacement.fromByte((byte) volume.getReplicaPlacement()), cluster.servers()));
        return new EncodingPlan(source, moves, result, before, FaultTolerance.ofShards(result, cluster.servers()));
    }

    /** Returns a one-line description for administrators. */
    @Override
    public String toString() {
        return result + ": " + result.ratio() + " shards on " + result.shards().size() + " servers, encoded on "
                + source + "; shards tolerate the loss of " + after + ", replicas the loss of " + before;
    }
}
