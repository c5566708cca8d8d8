package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.ShardedVolumeCheck;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeDigests;
import dev.kelpfs.wire.volume.ScrubEcVolumeResponse;
import java.util.List;

/**
 * Erasure-codes one volume. Its replicas are deleted only after every file has been read back from the distributed
 * shards. If a process fails midway, all files remain readable and the encoding can be rerun. Single use; not
 * thread-safe.
 */
public final class VolumeEncoding {
    private final EcContext context;
    private final ClusterView cluster;
    private final VolumeId id;
    private final ShardRatio ratio;
    private final List<VolumeReplica> replicas;
    private final EcCalls calls;
    private final ShardedVolumeCheck check;

    /**
     * Prepares the encoding.
     *
     * @throws StepFailedException if the volume does not exist
     */
    public VolumeEncoding(EcContext context, VolumeId id, ShardRatio ratio) throws StepFailedException {
        this.context = context;
        this.cluster = context.master().cluster();
        this.id = id;
        this.ratio = ratio;
        if (!cluster.plain().containsKey(id)) {
            throw new StepFailedException(
                    cluster.ecVolumes().containsKey(id)
                            ? "volume " + id + " is already erasure-coded"
                            : "no volume with id " + id + "; run volume.list to list volumes");
        }
        this.replicas = cluster.replicas(id);
        this.calls = new EcCalls(
                context, id, new CollectionName(replicas.getFirst().info().getCollection()));
        this.check = new ShardedVolumeCheck(context.channels(), context.random());
    }

    /**
     * Runs the encoding.
     *
     * @throws StepFailedException on failure; either the volume is unchanged or the message explains what remains to be
     *     done
     */
    public void run() throws StepFailedException, InterruptedException {
        context.requireLock();
        VolumeShards old = cluster.ecVolumes().get(id);
        if (old != null && old.missing() == 0) {
            // All shards exist already: an earlier run was interrupted near its end, or a replica's server was down
            // during encoding.
            check.requireAllInShards(
                    id, calls.collection(), addresses(), old.shards().keySet());
            removeReplicas();
            return;
        }
        if (!ratio.equals(ShardRatio.DEFAULT)) requireCustomRatioSupport();
        if (old != null) {
            // Scrub first, because that takes a while and the shards still accept deletions.
            check.requireIntactReplica(id, replicas.getFirst().address());
            check.requireAllInReplica(
                    id,
                    calls.collection(),
                    replicas.getFirst().address(),
                    old.shards().keySet());
        }
        EncodingPlan plan = EncodingPlan.of(cluster, id, ratio);
        boolean encoded = false;
        try {
            for (VolumeReplica replica : replicas) calls.markReadOnly(replica.address());
            reconcileReplicas();
            context.requireLock();
            // Delete any old shards, including unmounted leftovers from interrupted runs.
            for (StorageServer server : cluster.servers()) calls.deleteShards(server.address(), EcCalls.ANY_SHARD);
            encode(plan);
            verifyShards(plan.source());
            encoded = true;
        } finally {
            if (!encoded) rollBack();
        }
        removeReplicas();
        context.progress().accept("the shards of volume " + id + " tolerate the loss of " + plan.after());
    }

    private List<ServerAddress> addresses() {
        return replicas.stream().map(VolumeReplica::address).toList();
    }

    private void removeReplicas() throws StepFailedException {
        context.requireLock();
        for (VolumeReplica replica : replicas) calls.deleteReplica(replica.address());
        context.progress().accept("volume " + id + " is now erasure-coded");
    }

    /**
     * Checks that all servers support custom ratios. Any server may receive shards, and SeaweedFS servers can only read
     * volumes with 10 data shards.
     */
    private void requireCustomRatioSupport() throws StepFailedException {
        EncodingCalls encodings = new EncodingCalls(context.channels());
        for (StorageServer server : cluster.servers()) {
            if (encodings.list(server.address()).isPresent()) continue;
            throw new StepFailedException(server + " is not a Kelp server and supports only the " + ShardRatio.DEFAULT
                    + " ratio; replace it, or use that ratio for volume " + id);
        }
    }

    /** Reconciles the replicas before encoding, so that the shards include files that exist in only one replica. */
    private void reconcileReplicas() throws StepFailedException {
        ReplicaReconciler reconciler = new ReplicaReconciler(context.channels(), context.random());
        List<ServerAddress> addresses = addresses();
        if (reconciler.reconcile(id, addresses, ReplicaReconciler.Mode.COMPARE).equal()) return;
        // Temporarily make the replicas writable, so that missing files can be copied to them.
        for (ServerAddress replica : addresses) calls.markWritable(replica);
        context.progress()
                .accept(reconciler
                        .reconcile(id, addresses, ReplicaReconciler.Mode.UNION)
                        .text());
        for (ServerAddress replica : addresses) calls.markReadOnly(replica);
        ReplicaReconciler.Result now = reconciler.reconcile(id, addresses, ReplicaReconciler.Mode.COMPARE);
        if (!now.equal())
            throw new StepFailedException(
                    now.text() + "; nothing was encoded. Retry when the volume is not being written to");
    }

    private void encode(EncodingPlan plan) throws StepFailedException, InterruptedException {
        context.requireLock();
        calls.encode(plan.source(), ratio);
        context.progress().accept("volume " + id + ": generated shards on " + plan.source());
        int localShards = ratio.allBits()
                & ~plan.moves().stream().mapToInt(move -> 1 << move.shard()).sum();
        if (localShards != 0) calls.mountShards(plan.source(), localShards);
        new ShardMoves(context, calls).apply(plan.moves());
        context.await(
                "all mounted shards of volume " + id,
                now -> now.ecVolumes().containsKey(id)
                        && now.ecVolumes().get(id).missing() == 0);
    }

    /**
     * Reads all files back from the shards.
     *
     * @throws StepFailedException if a file is missing or corrupt, in which case the replicas are kept
     */
    private void verifyShards(ServerAddress source) throws StepFailedException {
        long files = new VolumeDigests(context.channels(), context.random())
                .of(id, source)
                .files();
        VolumeShards volume = context.master().cluster().ecVolumes().get(id);
        if (volume == null) throw new StepFailedException("the master no longer lists the shards of volume " + id);
        // Prefer a server that had no replica, so that the scrub also verifies a copied index.
        ServerAddress reader = volume.shards().keySet().stream()
                .filter(server ->
                        replicas.stream().noneMatch(replica -> replica.address().equals(server)))
                .findFirst()
                .orElse(source);
        ScrubEcVolumeResponse found = calls.scrub(reader);
        if (found.getBrokenVolumeIdsCount() > 0 || found.getTotalFiles() != files) {
            throw new StepFailedException("shard verification failed for volume " + id + ": read "
                    + found.getTotalFiles() + " of " + files + " files: " + String.join("; ", found.getDetailsList()));
        }
        context.progress().accept("volume " + id + ": verified all " + files + " files in the shards");
    }

    /**
     * Rolls back the encoding, but only if the admin lock is still held. Otherwise another administrator may have
     * completed the encoding, and the shards may be the only remaining copy of the data.
     */
    private void rollBack() {
        try {
            context.requireLock();
            for (StorageServer server : cluster.servers()) calls.deleteShards(server.address(), EcCalls.ANY_SHARD);
            for (VolumeReplica replica : replicas) {
                if (!replica.info().getReadOnly()) calls.markWritable(replica.address());
            }
        } catch (StepFailedException e) {
            context.progress()
                    .accept("volume " + id + " was left read-only: " + e.getMessage()
                            + "; rerun the encoding or run volume.mark -writable");
        }
    }
}
