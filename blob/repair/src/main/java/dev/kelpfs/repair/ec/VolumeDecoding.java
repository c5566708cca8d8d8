package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.ShardedVolumeCheck;
import dev.kelpfs.repair.step.StepFailedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts an erasure-coded volume back to a regular volume. */
public final class VolumeDecoding {
    private final EcContext context;

    public VolumeDecoding(EcContext context) {
        this.context = context;
    }

    /**
     * Decodes the volume. Reads and deletions continue throughout; new files are accepted once it finishes.
     *
     * @throws StepFailedException if the volume is not erasure-coded or lacks data shards, or a server rejects a call;
     *     a retry resumes from that point
     */
    public void decode(VolumeId id) throws StepFailedException, InterruptedException {
        context.requireLock();
        ClusterView cluster = withUnmountedShards(context.master().cluster(), id);
        VolumeShards volume = cluster.ecVolumes().get(id);
        if (volume == null) {
            throw new StepFailedException(
                    cluster.plain().containsKey(id)
                            ? "volume " + id
                                    + " is not erasure-coded. If an interrupted decode left it read-only, run volume.mark"
                                    + " -writable"
                            : "no erasure-coded volume with id " + id);
        }
        EcCalls calls = new EcCalls(context, id, volume.collection());
        ShardedVolumeCheck check = new ShardedVolumeCheck(context.channels(), context.random());
        List<VolumeReplica> plain = cluster.replicas(id);
        if (plain.isEmpty()) {
            if (!decodeOnOneServer(calls, volume)) {
                context.requireLock();
                for (ServerAddress holder : volume.shards().keySet()) calls.deleteShards(holder, EcCalls.ANY_SHARD);
                context.progress().accept(volume + " had no files left; deleted its shards");
                return;
            }
        } else {
            // A regular replica already exists, so an earlier decode was interrupted near its end.
            if (plain.size() > 1) {
                throw new StepFailedException(volume + " has " + plain.size()
                        + " regular replicas in addition to its shards; remove the older ones");
            }
            calls.markDeletable(plain.getFirst().address());
            check.replayDeletions(
                    id,
                    volume.collection(),
                    volume.shards().keySet(),
                    plain.getFirst().address());
            check.requireAllInReplica(
                    id,
                    volume.collection(),
                    plain.getFirst().address(),
                    volume.shards().keySet());
            check.requireIntactReplica(id, plain.getFirst().address());
        }
        ClusterView withDecoded =
                context.await("the decoded volume " + id, now -> now.plain().containsKey(id));
        ServerAddress target = withDecoded.replicas(id).getFirst().address();
        context.requireLock();
        for (ServerAddress holder : volume.shards().keySet()) calls.unmountShards(holder, EcCalls.ANY_SHARD);
        // From here on, deletions go to the new volume rather than the shards.
        check.replayDeletions(id, volume.collection(), volume.shards().keySet(), target);
        context.requireLock();
        for (ServerAddress holder : volume.shards().keySet()) calls.deleteShards(holder, EcCalls.ANY_SHARD);
        // Make the volume writable last. Otherwise, after an interruption, leftover shards could be mistaken for newer
        // data.
        calls.markWritable(target);
        context.progress().accept("volume " + id + " decoded to a regular volume on " + target);
    }

    /** Remounts shards that an interrupted earlier run left unmounted, so that this run can resume. */
    private ClusterView withUnmountedShards(ClusterView cluster, VolumeId id)
            throws StepFailedException, InterruptedException {
        if (cluster.ecVolumes().containsKey(id) || !cluster.plain().containsKey(id)) return cluster;
        CollectionName collection =
                new CollectionName(cluster.replicas(id).getFirst().info().getCollection());
        EcCalls calls = new EcCalls(context, id, collection);
        Map<ServerAddress, Integer> found = new HashMap<>();
        for (StorageServer server : cluster.servers()) found.put(server.address(), calls.mountAll(server.address()));
        found.values().removeIf(shards -> shards == 0);
        if (found.isEmpty()) return cluster;
        return context.await(
                "the shards of volume " + id,
                now -> now.ecVolumes().containsKey(id)
                        && now.ecVolumes().get(id).shards().equals(found));
    }

    /**
     * Collects the data shards on one server and decodes them there.
     *
     * @return false if the volume has no live files, so no regular volume was created
     */
    private boolean decodeOnOneServer(EcCalls calls, VolumeShards volume) throws StepFailedException {
        if ((volume.missing() & volume.ratio().dataBits()) != 0) {
            throw new StepFailedException(
                    volume + " is missing data shards; run ec.rebuild -volumeIds=" + volume.id() + " -apply first");
        }
        ServerAddress target = volume.serverWithMostShards(volume.ratio().dataBits());
        int localShards = volume.on(target);
        for (Map.Entry<ServerAddress, Integer> holder : volume.shards().entrySet()) {
            if (holder.getKey().equals(target)) continue;
            context.requireLock();
            int needed = holder.getValue() & volume.ratio().dataBits() & ~localShards;
            // Merge every server's deletion journal, since each may have deletions that the others missed.
            if (needed == 0) calls.copyJournal(holder.getKey(), target);
            else calls.copy(holder.getKey(), target, needed);
            localShards |= needed;
        }
        calls.mountShards(target, localShards & volume.ratio().dataBits());
        return calls.decode(target);
    }
}
