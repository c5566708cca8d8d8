package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.ShardPlacement.Move;
import dev.kelpfs.repair.step.StepFailedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Moves the shards of one volume. To keep reads available, a shard is deleted from the source only after the target has
 * mounted it and reported it to the master.
 */
record ShardMoves(EcContext context, EcCalls calls) {
    private record Route(ServerAddress from, ServerAddress to) {}

    /**
     * Executes the moves.
     *
     * @throws StepFailedException if a server rejects a call or the lock is lost; completed moves are not rolled back
     */
    void apply(List<Move> moves) throws StepFailedException, InterruptedException {
        Map<Route, Integer> routes = new LinkedHashMap<>();
        for (Move move : moves)
            routes.merge(new Route(move.from(), move.to()), 1 << move.shard(), (one, other) -> one | other);
        for (Map.Entry<Route, Integer> route : routes.entrySet()) {
            context.requireLock();
            ServerAddress from = route.getKey().from;
            ServerAddress to = route.getKey().to;
            int shards = route.getValue();
            calls.copy(from, to, shards);
            calls.mountShards(to, shards);
            if ((calls.mounted(to) & shards) != shards)
                throw new StepFailedException(to + " is not serving the shards it mounted");
            context.await("the shards of volume " + calls.id() + " on " + to, now -> {
                VolumeShards known = now.ecVolumes().get(calls.id());
                return known != null && (known.on(to) & shards) == shards;
            });
            // The target missed any deletions that arrived during the copy.
            calls.copyJournal(from, to);
            calls.deleteShards(from, shards);
            context.progress()
                    .accept("volume " + calls.id() + ": moved " + Integer.bitCount(shards) + " shards from " + from
                            + " to " + to);
        }
    }
}
