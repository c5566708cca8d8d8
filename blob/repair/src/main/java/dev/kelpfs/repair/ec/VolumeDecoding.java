package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.ShardedVolumeCheck;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.StepRunner;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.wire.kelp.DecodeRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts an erasure-coded volume back to regular replicas that hold only its live files. Reads and deletions
 * continue throughout. The shards are deleted once all replicas are verified, and then the volume accepts writes. After
 * a crash, the replicas' info files show how far the conversion got. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Vacuum, Generations.
 */
public final class VolumeDecoding {
    private final EcContext context;
    private final ShardedVolumeCheck check;
    private final EncodingCalls encodings;

    public VolumeDecoding(EcContext context) {
        this.context = context;
        this.check = new ShardedVolumeCheck(context.channels(), context.random());
        this.encodings = new EncodingCalls(context.channels());
    }

    /**
     * Decodes the volume on an operator's request. If not all replicas can be placed, it gets fewer.
     *
     * @throws StepFailedException if the volume is not erasure-coded or has too few shards, or a server rejects a call;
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
        Run run = new Run(volume, false);
        if (cluster.plain().containsKey(id)) run.resume(cluster);
        else run.start(cluster, ReplicaPlacement.SINGLE, false);
    }

    /**
     * Decodes a volume that has no regular replicas, without ever leaving it unprotected: an unreplicated volume whose
     * shards tolerate the loss of a server gets two replicas.
     *
     * @param keepsEmpty whether a volume without live files remains, so that it can supersede shards on servers that are down
     * @throws StepFailedException on failure or if not all replicas can be placed; the shards are then kept
     */
    public void decodeProtected(ClusterView cluster, VolumeShards volume, ShardUsage usage, boolean keepsEmpty)
            throws StepFailedException, InterruptedException {
        context.requireLock();
        Run run = new Run(volume, true);
        if (run.isLegacy)
            throw new StepFailedException(
                    volume + " has shards on a SeaweedFS server or from an old release; run ec.decode");
        ReplicaPlacement placement = usage.replication();
        ReplicaTargets targets = new ReplicaTargets(cluster, volume);
        if (usage.liveFiles() > 0
                && placement.replicaCount() == 1
                && FaultTolerance.ofShards(ShardPlacement.ideal(volume, cluster.servers()), cluster.servers())
                                .servers()
                        > 0) {
            placement = targets.twoReplicas().orElseThrow(() -> noSpace(volume, 2));
        }
        if (usage.liveFiles() > 0 && !targets.fit(placement)) throw noSpace(volume, placement.replicaCount());
        run.start(cluster, placement, keepsEmpty);
    }

    /**
     * Ends an interrupted conversion in favor of the regular replicas.
     *
     * @throws StepFailedException if the replicas are older than the shards or lack some of their files
     */
    public void restoreReplicas(ClusterView cluster, VolumeShards volume)
            throws StepFailedException, InterruptedException {
        context.requireLock();
        new Run(volume, true).resume(cluster);
    }

    /** Returns whether a regular replica has replaced the shards, which were on a server that was down at the time. */
    public boolean isSuperseded(ClusterView cluster, VolumeShards volume) throws StepFailedException {
        EcCalls calls = new EcCalls(context, volume.id(), volume.collection());
        for (VolumeReplica replica : cluster.replicas(volume.id())) {
            if (calls.replicaInfo(replica.address()).supersedes(volume.encodeEpochNanos())) return true;
        }
        return false;
    }

    private static StepFailedException noSpace(VolumeShards volume, int replicas) {
        return new StepFailedException(volume + " needs " + replicas
                + " replicas to be decoded, but too few suitable servers have a free volume slot");
    }

    /** The conversion of one volume. */
    private final class Run {
        private final VolumeShards volume;
        private final VolumeId id;
        private final long generation;
        private final Set<ServerAddress> holders;
        private final EcCalls calls;
        private final boolean isAutomatic;

        /** True if some holder neither forwards deletions to replicas nor tells generations apart. */
        private final boolean isLegacy;

        Run(VolumeShards volume, boolean isAutomatic) throws StepFailedException {
            this.volume = volume;
            this.id = volume.id();
            this.generation = volume.encodeEpochNanos();
            this.holders = volume.shards().keySet();
            this.calls = new EcCalls(context, id, volume.collection());
            this.isAutomatic = isAutomatic;
            this.isLegacy = generation == 0 || encodings.firstForeign(holders).isPresent();
        }

        void start(ClusterView cluster, ReplicaPlacement minPlacement, boolean keepsEmpty)
                throws StepFailedException, InterruptedException {
            ServerAddress first;
            boolean exists;
            if (isLegacy) {
                first = volume.serverWithMostShards(volume.ratio().dataBits());
                exists = gatherAndDecode(first);
            } else {
                first = new ReplicaTargets(cluster, volume)
                        .of(minPlacement).stream()
                                .map(StorageServer::address)
                                .findFirst()
                                .orElse(volume.serverWithMostShards(EcCalls.ANY_SHARD));
                exists = decodeOn(first, minPlacement, keepsEmpty);
            }
            if (!exists) {
                for (ServerAddress holder : holders) deleteShards(holder);
                awaitNoShards();
                context.progress().accept(volume + " had no files left; deleted its shards");
                return;
            }
            List<ServerAddress> replicas = addReplicas(awaitReplica(first));
            replaceShards(replicas, Long.MAX_VALUE);
        }

        void resume(ClusterView cluster) throws StepFailedException, InterruptedException {
            ReplicatedVolume plain = Objects.requireNonNull(cluster.plain().get(id));
            if (!plain.collection().equals(volume.collection()))
                throw new StepFailedException("volume id " + id + " is used by two collections; see cluster.check");
            List<VolumeInfo> infos = new ArrayList<>();
            for (ServerAddress replica : plain.addresses()) {
                check.requireSameVolume(calls.name(), replica, holders);
                infos.add(calls.replicaInfo(replica));
            }
            long latest =
                    infos.stream().mapToLong(VolumeInfo::encodeEpochNanos).max().orElseThrow();
            if (generation != 0 && latest > generation && !volume.isReadable()) {
                // The volume has been through a later generation, which no longer knows all of the old deletions.
                for (ServerAddress holder : holders) deleteShards(holder);
                context.progress().accept(volume + ": deleted stale shards");
                return;
            }
            if ((generation == 0 || latest < generation) && (isAutomatic || infos.size() > 1)) {
                throw new StepFailedException(volume + " has " + infos.size()
                        + " regular replicas in addition to its shards; remove the older ones");
            }
            boolean isOpen = infos.stream().anyMatch(info -> info.supersedes(generation));
            long writableSince = isOpen ? generation : Long.MAX_VALUE;
            ServerAddress verified = requireOneReplaces(plain.addresses(), writableSince);
            if (volume.isReadable()) check.requireIntactReplica(id, verified);
            if (!isOpen) {
                for (ServerAddress replica : plain.addresses()) calls.markDeletable(replica);
            }
            // The shards lack whatever was written to an open volume, so they cannot provide further replicas.
            replaceShards(isOpen || !volume.isReadable() ? plain.addresses() : addReplicas(cluster), writableSince);
        }

        /** Returns a replica that has all files of the shards. Replica reconciliation completes the others. */
        private ServerAddress requireOneReplaces(List<ServerAddress> replicas, long writableSince)
                throws StepFailedException {
            StepFailedException failure = null;
            for (ServerAddress replica : replicas) {
                try {
                    check.requireReplaces(calls.name(), replica, holders, writableSince);
                    return replica;
                } catch (StepFailedException e) {
                    failure = e;
                }
            }
            throw Objects.requireNonNull(failure);
        }

        private boolean decodeOn(ServerAddress holder, ReplicaPlacement minPlacement, boolean keepsEmpty)
                throws StepFailedException {
            context.requireLock();
            // Merge every server's deletion journal, since each may have deletions that the others missed.
            for (ServerAddress other : holders) {
                if (!other.equals(holder)) calls.copyJournal(other, holder);
            }
            DecodeRequest request = DecodeRequest.newBuilder()
                    .setVolumeId(id.bits())
                    .setEncodeEpochNanos(generation)
                    .setMinReplication(minPlacement.toString())
                    .setKeepEmpty(keepsEmpty)
                    .setBytesPerSecond(context.bytesPerSecond())
                    .build();
            return context.cancellation().runCancellable(() -> encodings.decode(holder, request));
        }

        private ClusterView awaitReplica(ServerAddress server) throws StepFailedException, InterruptedException {
            return context.await(
                    "the decoded volume " + id + " on " + server,
                    now -> now.replicas(id).stream()
                            .anyMatch(replica -> replica.address().equals(server)));
        }

        /** Creates the replicas that the volume's replication requires, and returns all of them. */
        private List<ServerAddress> addReplicas(ClusterView cluster) throws StepFailedException, InterruptedException {
            ReplicatedVolume plain = Objects.requireNonNull(cluster.plain().get(id));
            if (isLegacy) return plain.addresses();
            List<StorageServer> servers =
                    new ReplicaTargets(cluster, volume).completing(plain.servers(), plain.placement());
            if (isAutomatic && servers.size() < plain.placement().replicaCount())
                throw noSpace(volume, plain.placement().replicaCount());
            for (StorageServer target : servers.subList(plain.replicas().size(), servers.size())) {
                if (holders.contains(target.address())) {
                    decodeOn(target.address(), plain.placement(), true);
                } else {
                    context.requireLock();
                    new StepRunner(context.channels(), context.random(), context.ticker(), context.bytesPerSecond())
                            .run(
                                    new VolumeStep.Add(plain, plain.replicas().getFirst(), target, "is being decoded"),
                                    context.mayContinue(),
                                    _ -> {});
                    calls.markDeletable(target.address());
                }
                awaitReplica(target.address());
            }
            return servers.stream().map(StorageServer::address).toList();
        }

        private void replaceShards(List<ServerAddress> replicas, long writableSince)
                throws StepFailedException, InterruptedException {
            context.requireLock();
            for (ServerAddress holder : holders) {
                // From here on, no deletion is acknowledged unless the replicas have it. Mounting makes a Kelp server
                // look for them.
                if (isLegacy) calls.unmountShards(holder, EcCalls.ANY_SHARD);
                else calls.mountShards(holder, 0);
            }
            for (ServerAddress replica : replicas) check.replayDeletions(calls.name(), holders, replica, writableSince);
            // Shards that could still be read must not outlive the first write. Those that cannot are deleted last, so
            // that the
            // leader notices an interruption while the replicas are read-only.
            Optional<ServerAddress> last = holders.stream()
                    .filter(holder -> !isLegacy
                            && Integer.bitCount(volume.on(holder))
                                    < volume.ratio().data())
                    .min(Comparator.comparing(holder -> !replicas.contains(holder)));
            for (ServerAddress holder : holders) {
                if (!last.equals(Optional.of(holder))) deleteShards(holder);
            }
            context.await("that the shards of volume " + id + " are gone", now -> {
                VolumeShards left = now.ecVolumes().get(id);
                return left == null
                        || left.encodeEpochNanos() != generation
                        || last.stream().toList().containsAll(left.shards().keySet());
            });
            for (ServerAddress replica : replicas) {
                context.requireLock();
                calls.markWritable(replica);
            }
            if (last.isPresent()) deleteShards(last.get());
            awaitNoShards();
            context.progress()
                    .accept("volume " + id + " decoded to a regular volume on "
                            + replicas.stream().map(ServerAddress::toString).collect(Collectors.joining(", ")));
        }

        /** Deletes this generation's shards. A call that is delayed until there is a later generation has no effect. */
        private void deleteShards(ServerAddress holder) throws StepFailedException {
            if (isLegacy) calls.deleteShards(holder, EcCalls.ANY_SHARD);
            else calls.deleteOlderShards(holder, generation + 1);
        }

        private void awaitNoShards() throws StepFailedException, InterruptedException {
            context.await("that the shards of volume " + id + " are gone", now -> {
                VolumeShards left = now.ecVolumes().get(id);
                return left == null || Collections.disjoint(left.shards().keySet(), holders);
            });
        }

        /**
         * Collects the data shards on one server and decodes them there, as SeaweedFS servers require.
         *
         * @return false if the volume has no live files, so no regular volume was created
         */
        private boolean gatherAndDecode(ServerAddress target) throws StepFailedException {
            if ((volume.missing() & volume.ratio().dataBits()) != 0) {
                throw new StepFailedException(
                        volume + " is missing data shards; run ec.rebuild -volumeIds=" + volume.id() + " -apply first");
            }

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
}
