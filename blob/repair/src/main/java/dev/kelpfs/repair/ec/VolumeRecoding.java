package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rewrites an erasure-coded volume without its deleted files, with the same or another ratio. The volume passes through
 * regular replicas, so two generations of shards never serve it at the same time. If the conversion is interrupted, the
 * volume is left either encoded or replicated. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Vacuum.
 */
public record VolumeRecoding(EcContext context) {
    /**
     * Rewrites the volume. It stays replicated if the shards would tolerate less than its replication setting, or would
     * neither save space nor tolerate more.
     *
     * @param ratio the ratio to encode it with; empty to leave it replicated
     * @param hasAbsentHolders whether a server that is down has shards or a replica of it
     * @throws StepFailedException on failure; no file is lost
     */
    public void run(VolumeId id, Optional<ShardRatio> ratio, boolean hasAbsentHolders)
            throws StepFailedException, InterruptedException {
        ClusterView before = context.master().cluster();
        VolumeShards volume = before.ecVolumes().get(id);
        if (volume == null || before.plain().containsKey(id))
            throw new StepFailedException("volume " + id + " is not erasure-coded, or is being converted");
        ShardUsage usage = new ReportedUsage(context.channels())
                .of(new ClusterView(List.of(), List.of(), Map.of(id, volume)))
                .get(id);
        if (usage == null) throw new StepFailedException("no Kelp server reported the garbage of " + volume);
        if (usage.liveFiles() > 0 && !volume.isReadable()) throw new StepFailedException(volume.tooFewShards());
        new VolumeDecoding(context).decodeProtected(before, volume, usage, hasAbsentHolders);
        ClusterView cluster = context.master().cluster();
        ReplicatedVolume plain = cluster.plain().get(id);
        if (ratio.isEmpty() || plain == null || usage.liveFiles() == 0) return;
        EncodingPlan plan = EncodingPlan.of(cluster, id, ratio.get());
        boolean isWorthwhile = usage.replication().replicaCount() == 1
                || !plan.before().covers(plan.after())
                || RatioChoice.saves(
                        ratio.get(),
                        usage.liveBytes(),
                        usage.liveBytes() * plain.replicas().size());
        if (isWorthwhile && plan.after().covers(FaultTolerance.ofPlacement(usage.replication(), cluster.servers())))
            new VolumeEncoding(context, id, ratio.get()).run();
    }

    /** Gives every shard holder the deletions that any of them has recorded. */
    public void mergeDeletions(VolumeShards volume) throws StepFailedException {
        EcCalls calls = new EcCalls(context, volume.id(), volume.collection());
        List<ServerAddress> holders = List.copyOf(volume.shards().keySet());
        List<ServerAddress> others = holders.subList(1, holders.size());
        for (ServerAddress other : others) calls.copyJournal(other, holders.getFirst());
        for (ServerAddress other : others) calls.copyJournal(holders.getFirst(), other);
    }
}
