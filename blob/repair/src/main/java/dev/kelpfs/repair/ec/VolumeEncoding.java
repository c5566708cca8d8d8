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
import dev.kelpfs.storage.files.VolumeInfo;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Erasure-codes one volume. Its replicas are deleted only after every file has been read back from the distributed
 * shards. If a process fails midway, all files remain readable and the encoding can be rerun. On Kelp servers, deletions continue throughout. Single use; not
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
            Set<ServerAddress> holders = old.shards().keySet();
            check.requireAllInShards(id, calls.collection(), inSyncWithOne(holders), holders);
            removeMovedShards(old);
            removeReplicas(holders);
            return;
        }
        if (!ratio.equals(ShardRatio.DEFAULT)) requireCustomRatioSupport();
        if (old != null) {
            // Scrub first, because that takes a while and the shards still accept deletions.
            ServerAddress first = replicas.getFirst().address();
            check.requireIntactReplica(id, first);
            VolumeInfo info = calls.replicaInfo(first);
            // A deletion that was in flight when an earlier run stopped may have reached only the shards.
            if (info.readOnlyCanDelete() && info.encodeEpochNanos() == old.encodeEpochNanos())
                check.replayDeletions(calls.name(), old.shards().keySet(), first, Long.MAX_VALUE);
            check.requireAllInReplica(
                    id,
                    calls.collection(),
                    replicas.getFirst().address(),
                    old.shards().keySet());
        }
        EncodingPlan plan = EncodingPlan.of(cluster, id, ratio);
        // The source passes deletions on to the shards, which only a Kelp server that keeps some of them can do.
        boolean keepsDeleting = plan.result().on(plan.source()) != 0
                && new EncodingCalls(context.channels())
                        .firstForeign(participants(plan))
                        .isEmpty();
        Set<ServerAddress> holders = plan.result().shards().keySet();
        Set<ServerAddress> withCurrentJournal =
                new HashSet<>(old == null ? Set.of() : old.shards().keySet());
        boolean encoded = false;
        try {
            closeReplicas(keepsDeleting);
            reconcileReplicas(keepsDeleting);
            context.requireLock();
            // Delete any old shards, including unmounted leftovers from interrupted runs.
            for (StorageServer server : cluster.servers()) calls.deleteShards(server.address(), EcCalls.ANY_SHARD);
            withCurrentJournal.addAll(participants(plan));
            encode(plan);
            verifyShards(plan.source(), holders);
            encoded = true;
        } finally {
            if (!encoded) rollBack(withCurrentJournal);
        }
        removeReplicas(holders);
        context.progress().accept("the shards of volume " + id + " tolerate the loss of " + plan.after());
    }

    private List<ServerAddress> addresses() {
        return replicas.stream().map(VolumeReplica::address).toList();
    }

    private Set<ServerAddress> participants(EncodingPlan plan) {
        Set<ServerAddress> servers = new HashSet<>(addresses());
        servers.addAll(plan.result().shards().keySet());
        return servers;
    }

    private void closeReplicas(boolean keepsDeleting) throws StepFailedException {
        for (ServerAddress replica : addresses()) {
            if (keepsDeleting) calls.markDeletable(replica);
            else calls.markReadOnly(replica);
        }
    }

    /**
     * Returns the replicas to compare with the shards. Replicas with equal data may differ in the lengths of their
     * records, so only the one that matches the shards' lengths can be compared.
     */
    private List<ServerAddress> inSyncWithOne(Set<ServerAddress> holders) throws StepFailedException {
        if (replicas.size() == 1
                || !new ReplicaReconciler(context.channels(), context.random())
                        .reconcile(id, addresses(), ReplicaReconciler.Mode.COMPARE)
                        .equal()) return addresses();
        for (ServerAddress replica : addresses()) {
            if (check.hasOnlyFilesOfShards(
                    calls.name(), replica, holders.iterator().next())) return List.of(replica);
        }
        return addresses();
    }

    /**
     * Deletes the shard files that an interrupted move left on the server that generated them. They are not mounted, so
     * the master does not see them as duplicates.
     */
    private void removeMovedShards(VolumeShards volume) throws StepFailedException {
        for (ServerAddress replica : addresses()) {
            int moved = 0;
            for (ServerAddress holder : volume.shards().keySet()) {
                if (!holder.equals(replica)) moved |= volume.on(holder) & calls.mounted(holder);
            }
            moved &= ~volume.on(replica);
            if (moved != 0) calls.deleteShards(replica, moved);
        }
    }

    /** Deletes the replicas on shard holders last, because these servers pass deletions on to the shards. */
    private void removeReplicas(Set<ServerAddress> holders) throws StepFailedException {
        context.requireLock();
        if (addresses().stream().noneMatch(holders::contains)) closeReplicas(false);
        for (ServerAddress replica : addresses().stream()
                .sorted(Comparator.comparing(holders::contains))
                .toList()) {
            check.deleteFromShards(calls.name(), replica, holders);
            calls.deleteReplica(replica);
        }
        context.progress().accept("volume " + id + " is now erasure-coded");
    }

    /**
     * Checks that all servers support custom ratios. Any server may receive shards, and SeaweedFS servers can only read
     * volumes with 10 data shards.
     */
    private void requireCustomRatioSupport() throws StepFailedException {
        Optional<ServerAddress> foreign = new EncodingCalls(context.channels())
                .firstForeign(
                        cluster.servers().stream().map(StorageServer::address).toList());
        if (foreign.isEmpty()) return;
        throw new StepFailedException(foreign.get().http() + " is not a Kelp server and supports only the "
                + ShardRatio.DEFAULT + " ratio; replace it, or use that ratio for volume " + id);
    }

    /** Reconciles the replicas before encoding, so that the shards include files that exist in only one replica. */
    private void reconcileReplicas(boolean keepsDeleting) throws StepFailedException {
        ReplicaReconciler reconciler = new ReplicaReconciler(context.channels(), context.random());
        List<ServerAddress> addresses = addresses();
        if (reconciler.reconcile(id, addresses, ReplicaReconciler.Mode.COMPARE).equal()) return;
        if (keepsDeleting) {
            // The difference may be a deletion in flight.
            closeReplicas(false);
            reconcileReplicas(false);
            closeReplicas(true);
            return;
        }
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
        if (localShards != 0) {
            calls.mountShards(plan.source(), localShards);
            // Later deletions are passed on by the source, and the moves copy its journal.
            check.deleteFromShards(calls.name(), plan.source(), List.of(plan.source()));
        }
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
    private void verifyShards(ServerAddress source, Set<ServerAddress> holders) throws StepFailedException {
        // Prefer a reader that had no replica, so that the scrub also verifies a copied index.
        List<ServerAddress> readerFirst = holders.stream()
                .sorted(Comparator.comparing(addresses()::contains))
                .toList();
        long files = check.requireAllInShards(id, calls.collection(), List.of(source), readerFirst);
        context.progress().accept("volume " + id + ": verified all " + files + " files in the shards");
    }

    /**
     * Rolls back the encoding, but only if the admin lock is still held. Otherwise another administrator may have
     * completed the encoding, and the shards may be the only remaining copy of the data.
     *
     * @param withCurrentJournal the servers whose deletions are kept. Any other journal is left over from an earlier run,
     *     and may name files that have been stored again since
     */
    private void rollBack(Set<ServerAddress> withCurrentJournal) {
        try {
            context.requireLock();
            // Servers with a replica go last, because they pass deletions on to the other shards.
            for (ServerAddress server : cluster.servers().stream()
                    .map(StorageServer::address)
                    .sorted(Comparator.comparing(addresses()::contains))
                    .toList()) {
                // The shards may have the only record of a deletion, if a replica's server was down.
                if (withCurrentJournal.contains(server)) {
                    for (ServerAddress replica : addresses())
                        check.replayDeletions(calls.name(), List.of(server), replica, Long.MAX_VALUE);
                }
                calls.deleteShards(server, EcCalls.ANY_SHARD);
            }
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
