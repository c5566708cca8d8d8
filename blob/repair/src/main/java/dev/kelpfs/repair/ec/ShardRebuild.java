package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import java.util.List;
import java.util.Map;

/** Rebuilds a volume's lost shards from the minimum required number of surviving shards. */
public final class ShardRebuild {
    private final EcContext context;

    public ShardRebuild(EcContext context) {
        this.context = context;
    }

    /**
     * Rebuilds all missing shards on one server, then distributes them.
     *
     * @throws StepFailedException on failure; rebuilt shards are kept, and a retry resumes where this attempt stopped
     */
    public void rebuild(ClusterView cluster, VolumeShards known) throws StepFailedException, InterruptedException {
        context.requireLock();
        if (known.missing() == 0) return;
        EcCalls calls = new EcCalls(context, known.id(), known.collection());
        VolumeShards volume = withUnservedShards(cluster, known, calls);
        int missing = volume.missing();
        if (missing == 0) return;
        if (!volume.isReadable()) throw new StepFailedException(volume.tooFewShards());
        ServerAddress rebuilder = volume.serverWithMostShards(volume.ratio().allBits());
        int copied = 0;
        try {
            for (Map.Entry<ServerAddress, Integer> holder : volume.shards().entrySet()) {
                int useful = holder.getValue() & ~volume.on(rebuilder) & ~copied;
                int stillNeeded = volume.ratio().data() - Integer.bitCount(volume.on(rebuilder) | copied);
                int needed = lowest(useful, stillNeeded);
                // Merge every server's deletion journal, since each may have deletions that the others missed.
                if (needed == 0 && !holder.getKey().equals(rebuilder)) calls.copyJournal(holder.getKey(), rebuilder);
                if (needed == 0) continue;
                copied |= needed;
                calls.copy(holder.getKey(), rebuilder, needed);
            }
            calls.rebuild(rebuilder);
            // The rebuild also regenerated shards that exist on other servers; these are deleted at the end.
            copied |= volume.ratio().allBits() & ~missing & ~volume.on(rebuilder);
            calls.mountShards(rebuilder, missing);
        } finally {
            if (copied != 0) calls.deleteShards(rebuilder, copied);
        }
        context.progress().accept(volume + ": rebuilt " + Integer.bitCount(missing) + " shards on " + rebuilder);
        VolumeShards complete = volume.with(rebuilder, volume.on(rebuilder) | missing);
        List<ShardPlacement.Move> moves = ShardPlacement.moves(complete, cluster.servers());
        new ShardMoves(context, calls).apply(moves);
    }

    /**
     * Recovers shards that a server has but does not serve because their index is lost, by fetching the index from
     * another server.
     */
    private VolumeShards withUnservedShards(ClusterView cluster, VolumeShards known, EcCalls calls) {
        VolumeShards volume = known;
        for (StorageServer server : cluster.servers()) {
            int found = calls.mountWithoutIndex(server.address()) & ~volume.present();
            if (found == 0) continue;
            context.progress()
                    .accept(volume + ": recovered " + Integer.bitCount(found) + " unserved shards on " + server);
            volume = volume.with(server.address(), volume.on(server.address()) | found);
        }
        return volume;
    }

    /**
     * Returns a mask of the lowest {@code count} shard ids in {@code bits}.
     *
     * @param count the number of shards to select
     */
    private static int lowest(int bits, int count) {
        int chosen = 0;
        for (int remaining = bits; remaining != 0 && Integer.bitCount(chosen) < count; remaining &= remaining - 1)
            chosen |= Integer.lowestOneBit(remaining);
        return chosen;
    }
}
