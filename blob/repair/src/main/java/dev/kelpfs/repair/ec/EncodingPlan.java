package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.ec.EcCluster.PlainCopy;
import dev.kelpfs.repair.ec.ShardPlacement.Move;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The plan for encoding a volume. Pure.
 *
 * @param source the server that encodes its replica: the one with the most free space
 * @param moves of the shards to other servers
 * @param result the volume afterwards
 * @param before what the copies survive
 * @param after what the shards survive
 */
public record EncodingPlan(ServerAddress source, List<Move> moves, VolumeShards result, FaultTolerance before, FaultTolerance after) {
    /** @param id a volume with copies in this cluster */
    public static EncodingPlan of(EcCluster cluster, VolumeId id, ShardRatio ratio) {
        List<PlainCopy> copies = Objects.requireNonNull(cluster.plain().get(id));
        List<EcServer> holders = cluster.servers().stream()
                .filter(server -> copies.stream().anyMatch(copy -> copy.server().equals(server.address()))).toList();
        ServerAddress source = holders.stream().max(Comparator.comparingLong(EcServer::freeShards)).orElseThrow().address();
        VolumeInformationMessage volume = copies.getFirst().volume();
        VolumeShards result = new VolumeShards(
                id, new CollectionName(volume.getCollection()), ratio, 0, Map.of(source, ratio.allBits()), Set.of());
        List<Move> moves = ShardPlacement.moves(result, cluster.servers());
        for (Move move : moves) result = result.after(move);
        FaultTolerance before = FaultTolerance.ofCopies(holders, ReplicaPlacement.fromByte((byte) volume.getReplicaPlacement()));
        return new EncodingPlan(source, moves, result, before, FaultTolerance.ofShards(result, cluster.servers()));
    }

    /** One line for administrators. */
    @Override
    public String toString() {
        return result + ": " + result.ratio() + " shards on " + result.shards().size() + " servers, encoded on " + source + "; shards tolerate the loss of " + after + ", replicas the loss of " + before;
    }
}
