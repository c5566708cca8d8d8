package dev.kelpfs.master.repair;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.repair.ShardTask.Kind;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ShardUsage;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EncodingPlan;
import dev.kelpfs.repair.ec.EncodingPolicy;
import dev.kelpfs.repair.ec.FaultTolerance;
import dev.kelpfs.repair.ec.RatioChoice;
import dev.kelpfs.repair.ec.ReplicaTargets;
import dev.kelpfs.repair.ec.ShardPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the conversions between replicas and shards that the leader starts by itself. Has no side effects. Single use;
 * not thread-safe.
 *
 * <p>Source: docs/erasure-coding.md, Automatic erasure coding, Vacuum.
 */
final class ConversionPlanner {
    /** Maximum number of volumes of each kind planned for conversion at a time. The next scans find the rest. */
    private static final int MAX_CONVERSIONS = 200;

    /**
     * What the plan depends on besides the volumes.
     *
     * @param isAuto whether automatic erasure coding is in effect
     * @param isSteady whether no server is expected to connect soon, so that optional conversions see the lasting topology
     * @param garbageThreshold the fraction of garbage from which a volume is vacuumed; above 1 if vacuum is disabled
     * @param reopened the volumes in which clients are waiting to overwrite a file
     * @param failed the tasks that have failed recently and will be retried later
     * @param hasAbsentHolders whether a server that is down has a replica or shards of a volume
     */
    record Facts(
            EncodingSettings settings,
            boolean isAuto,
            boolean isSteady,
            double garbageThreshold,
            Set<VolumeId> reopened,
            Set<ShardTask.Key> failed,
            Predicate<VolumeId> hasAbsentHolders,
            long nowEpochSeconds) {}

    private final ClusterView cluster;
    private final Facts facts;
    private final RatioChoice ratios;
    private final Set<VolumeId> expiring;
    private final boolean hasOneDiskType;
    private final List<ShardTask> urgent = new ArrayList<>();
    private final List<ShardTask> optional = new ArrayList<>();
    private final List<String> stuck = new ArrayList<>();

    private ConversionPlanner(ClusterView cluster, Facts facts) {
        this.cluster = cluster;
        this.facts = facts;
        this.ratios = new RatioChoice(cluster.servers());
        this.expiring = cluster.diskShards().stream()
                .filter(shards -> shards.info().getExpireAtSec() != 0)
                .map(DiskShards::volume)
                .collect(Collectors.toSet());
        this.hasOneDiskType = cluster.servers().stream()
                        .flatMap(server -> server.slots().keySet().stream())
                        .distinct()
                        .count()
                <= 1;
    }

    /** Adds the conversions to a plan of repairs. A conversion replaces a volume's repair, unless it has failed. */
    static ShardTask.Plan plan(ShardTask.Plan repairs, ClusterView cluster, Facts facts) {
        return new ConversionPlanner(cluster, facts).extend(repairs);
    }

    private ShardTask.Plan extend(ShardTask.Plan repairs) {
        Set<VolumeId> busy = repairs.tasks().stream().map(ShardTask::volume).collect(Collectors.toSet());
        for (VolumeShards volume : cluster.ecVolumes().values()) {
            if (cluster.plain().containsKey(volume.id())) continue;
            cluster.usage(volume.id()).ifPresent(usage -> plan(volume, usage, busy.contains(volume.id())));
        }
        if (facts.isAuto && facts.isSteady) {
            cluster.volumes().stream()
                    .filter(volume -> !busy.contains(volume.id()) && isEligible(volume))
                    .flatMap(volume -> encoding(volume).stream())
                    .limit(MAX_CONVERSIONS)
                    .forEach(optional::add);
        }
        Set<VolumeId> converted = urgent.stream()
                .filter(task -> !facts.failed.contains(task.key()))
                .map(ShardTask::volume)
                .collect(Collectors.toSet());
        Stream<ShardTask> remaining = repairs.tasks().stream()
                .filter(task -> !converted.contains(task.volume()))
                .filter(task -> task.kind() != Kind.ENCODE
                        || !awaitsVacuum(Objects.requireNonNull(cluster.plain().get(task.volume()))));
        stuck.addAll(0, repairs.stuck());
        return new ShardTask.Plan(
                Stream.of(urgent.stream(), remaining, optional.stream())
                        .flatMap(Function.identity())
                        .toList(),
                stuck);
    }

    private void plan(VolumeShards volume, ShardUsage usage, boolean isBusy) {
        boolean isConvertible = volume.encodeEpochNanos() != 0 && !expiring.contains(volume.id());
        boolean choosesRatio = isConvertible
                && facts.isAuto
                && !isNamed(volume.collection())
                && usage.replication().replicaCount() > 1;
        FaultTolerance required = FaultTolerance.ofPlacement(usage.replication(), cluster.servers());
        FaultTolerance now = FaultTolerance.ofShards(volume, cluster.servers());
        if (isConvertible
                && usage.replication().replicaCount() > 1
                && facts.reopened.contains(volume.id())
                && volume.isReadable()) {
            urgent.addFirst(task(Kind.REOPEN, volume, Optional.empty(), "has a file that a client is overwriting"));
        } else if (choosesRatio && volume.isReadable() && !now.covers(required)) {
            protect(volume, usage, required, isBusy);
        } else if (isBusy || (volume.missing() != 0 && usage.liveFiles() > 0)) {
            return;
        } else if (!usage.deletionsAgree() && usage.garbageRatio() < facts.garbageThreshold) {
            urgent.add(ShardTask.of(Kind.MERGE_DELETIONS, volume, "has deletions that some of its servers missed"));
        } else if (isConvertible && facts.isSteady && optional.size() < MAX_CONVERSIONS) {
            Optional<ShardRatio> better = choosesRatio
                    ? ratios.providing(now.max(required))
                            .filter(ratio -> RatioChoice.saves(
                                    ratio, usage.liveBytes(), RatioChoice.rawBytes(volume.ratio(), usage.liveBytes())))
                    : Optional.empty();
            if (usage.garbageBytes() > 0 && usage.garbageRatio() >= facts.garbageThreshold) {
                recode(
                        volume,
                        usage,
                        better.orElse(volume.ratio()),
                        String.format(Locale.ROOT, "is %.0f%% garbage", usage.garbageRatio() * 100));
            } else if (better.isPresent()) {
                recode(
                        volume,
                        usage,
                        better.get(),
                        "takes less space as " + better.get() + " than as " + volume.ratio());
            }
        }
    }

    private void protect(VolumeShards volume, ShardUsage usage, FaultTolerance required, boolean isBusy) {
        String problem = "must tolerate the loss of " + required;
        if (FaultTolerance.ofShards(ShardPlacement.ideal(volume, cluster.servers()), cluster.servers())
                .covers(required)) {
            // A rebuild spreads the shards too.
            if (!isBusy)
                urgent.add(ShardTask.of(
                        Kind.REMOVE_SURPLUS, volume, problem + ", but its shards are not spread widely enough"));
        } else if (new ReplicaTargets(cluster, volume).fit(usage.replication())) {
            urgent.add(task(
                    Kind.PROTECT,
                    volume,
                    ratios.providing(required),
                    problem + ", which " + volume.ratio() + " shards on the connected servers cannot"));
        } else {
            stuck.add(volume + " " + problem + ", but too few servers have space for it");
        }
    }

    private void recode(VolumeShards volume, ShardUsage usage, ShardRatio ratio, String reason) {
        if (usage.liveFiles() == 0 || new ReplicaTargets(cluster, volume).fit(usage.replication()))
            optional.add(task(Kind.RECODE, volume, Optional.of(ratio), reason));
        else stuck.add(volume + " " + reason + ", but too few servers have a free volume slot to rewrite it");
    }

    private static ShardTask task(Kind kind, VolumeShards volume, Optional<ShardRatio> ratio, String reason) {
        return new ShardTask(kind, volume.id(), ratio, volume + " " + reason);
    }

    /** Returns whether the operator has given the collection a ratio. */
    private boolean isNamed(CollectionName collection) {
        return facts.settings
                .policy()
                .flatMap(policy -> policy.ratios().apply(collection.text()))
                .isPresent();
    }

    private boolean isEligible(ReplicatedVolume volume) {
        return volume.placement().replicaCount() > 1
                && volume.replicas().size() == volume.placement().replicaCount()
                && volume.conflict().isEmpty()
                && EncodingPolicy.isIdle(
                        volume.replicas(),
                        facts.settings.minAutoBytes(),
                        facts.settings.quietFor(),
                        facts.nowEpochSeconds)
                && !cluster.ecVolumes().containsKey(volume.id())
                && !isNamed(volume.collection())
                && !awaitsVacuum(volume)
                // Servers choose the disk for a shard themselves, so the volume would leave the faster tier that it was
                // put on.
                && (hasOneDiskType || volume.replicas().getFirst().diskType().equals(DiskType.HDD));
    }

    /** Read-only volumes are never vacuumed as replicas, so they are encoded with their garbage and vacuumed as shards. */
    private boolean awaitsVacuum(ReplicatedVolume volume) {
        return volume.isWritable()
                && volume.replicas().stream()
                        .anyMatch(replica -> replica.info().getDeletedByteCount() > 0
                                && replica.info().getDeletedByteCount() >= replica.bytes() * facts.garbageThreshold);
    }

    private Optional<ShardTask> encoding(ReplicatedVolume volume) {
        long bytes = volume.replicas().getFirst().bytes();
        FaultTolerance required = FaultTolerance.ofReplicas(volume.servers())
                .max(FaultTolerance.ofPlacement(volume.placement(), cluster.servers()));
        Optional<ShardRatio> ratio = ratios.providing(required)
                .filter(best ->
                        RatioChoice.saves(best, bytes, bytes * volume.replicas().size()));
        // A replica that returns after the encoding could not be told which of its files were deleted in the meantime.
        if (ratio.isEmpty() || facts.hasAbsentHolders.test(volume.id())) return Optional.empty();
        if (!EncodingPlan.of(cluster, volume.id(), ratio.get()).after().covers(required)) return Optional.empty();
        return Optional.of(new ShardTask(
                Kind.ENCODE,
                volume.id(),
                ratio,
                "volume " + volume.id() + " is idle and takes less space as " + ratio.get() + " shards"));
    }
}
