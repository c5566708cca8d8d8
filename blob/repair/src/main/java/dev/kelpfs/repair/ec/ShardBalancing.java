package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Executes the steps that {@link ShardBalance} planned for a volume. */
public final class ShardBalancing {
    private final EcContext context;

    public ShardBalancing(EcContext context) {
        this.context = context;
    }

    /**
     * Mounts any shards left unmounted by an interrupted rebuild, so that a plan can remove them.
     *
     * @param selected the volumes to check
     * @return the resulting cluster state
     */
    public ClusterView mountLeftovers(ClusterView cluster, Predicate<VolumeShards> selected)
            throws StepFailedException, InterruptedException {
        context.requireLock();
        Map<VolumeId, Map<ServerAddress, Integer>> found = new HashMap<>();
        for (VolumeShards volume : cluster.ecVolumes().values()) {
            if (!selected.test(volume)) continue;
            EcCalls calls = new EcCalls(context, volume.id(), volume.collection());
            for (ServerAddress holder : volume.shards().keySet()) {
                int now = calls.mountAll(holder);
                if ((now & ~volume.on(holder)) != 0)
                    found.computeIfAbsent(volume.id(), _ -> new HashMap<>()).put(holder, now);
            }
        }
        if (found.isEmpty()) return cluster;
        return context.await(
                "the remounted shards",
                now -> found.entrySet().stream().allMatch(volume -> {
                    VolumeShards known = now.ecVolumes().get(volume.getKey());
                    return known != null
                            && volume.getValue().entrySet().stream()
                                    .allMatch(on -> known.on(on.getKey()) == on.getValue());
                }));
    }

    /**
     * Executes the steps.
     *
     * @throws StepFailedException if a server rejects a call or the lock is lost; no shard is lost, and a new plan
     *     resumes from that point
     */
    public void apply(ShardBalance.Steps steps) throws StepFailedException, InterruptedException {
        VolumeShards volume = steps.volume();
        EcCalls calls = new EcCalls(context, volume.id(), volume.collection());
        for (ServerAddress server : steps.outdated()) {
            context.requireLock();
            calls.deleteOlderShards(server, volume.encodeEpochNanos());
            context.progress().accept(volume + ": deleted stale shards from " + server);
        }
        for (Map.Entry<ServerAddress, Integer> surplus : steps.surplus().entrySet()) {
            context.requireLock();
            requireElsewhere(calls, steps, surplus.getKey(), surplus.getValue());
            calls.deleteShards(surplus.getKey(), surplus.getValue());
            context.progress()
                    .accept(volume + ": deleted " + Integer.bitCount(surplus.getValue()) + " duplicate shards from "
                            + surplus.getKey());
        }
        new ShardMoves(context, calls).apply(steps.moves());
    }

    /** Verifies with the other servers that they have intact shards. The master's view may also be stale. */
    private static void requireElsewhere(EcCalls calls, ShardBalance.Steps steps, ServerAddress server, int shards)
            throws StepFailedException {
        int found = 0;
        for (ServerAddress other : steps.volume().shards().keySet()) {
            int retained = steps.volume().on(other) & ~steps.surplus().getOrDefault(other, 0);
            if (other.equals(server) || (retained & shards) == 0) continue;
            found |= calls.mounted(other) & retained & ~calls.corruptShards(other);
            // Copy the deletion journal first, since this server may have deletions that the others missed.
            calls.copyJournal(server, other);
        }
        if ((found & shards) != shards) {
            throw new StepFailedException("not deleting shards of volume " + calls.id() + " from " + server
                    + ": some of them are missing or corrupt on all other servers");
        }
    }
}
