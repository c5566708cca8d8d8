package dev.kelpfs.master.repair;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EncodingPlan;
import dev.kelpfs.repair.ec.EncodingPolicy;
import dev.kelpfs.repair.ec.ShardBalance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A task that the leader runs on an erasure-coded volume or a volume to be encoded.
 *
 * @param ratio the volume's existing or intended shard ratio; empty if it is to become replicated
 */
record ShardTask(Kind kind, VolumeId volume, Optional<ShardRatio> ratio, String reason) {
    enum Kind {
        /** Rebuild lost shards. */
        REBUILD,
        /** Delete duplicate shards and shards from an earlier encoding. */
        REMOVE_SURPLUS,
        /** Delete replicas left on servers that were down during encoding, or left by an interrupted encoding. */
        REMOVE_PLAIN,
        /** Delete the incomplete shards of an interrupted conversion, or stale shards of a decoded volume. */
        RESTORE_PLAIN,
        /** Encode a volume selected by the policy. */
        ENCODE,
        /** Decode a volume so that a client can overwrite a file. */
        REOPEN,
        /** Convert a volume whose ratio cannot provide its fault tolerance on the remaining servers. */
        PROTECT,
        /** Rewrite a volume to drop its garbage or to use a better ratio. */
        RECODE,
        /** Copy the deletions that some shard holders have missed. */
        MERGE_DELETIONS
    }

    /** Identifies a task by kind and volume, ignoring its reason text. */
    record Key(Kind kind, VolumeId volume) {}

    Key key() {
        return new Key(kind, volume);
    }

    /**
     * The planned erasure coding work.
     *
     * @param tasks the tasks, most urgent first
     * @param stuck one message for each problem that needs an administrator
     */
    record Plan(List<ShardTask> tasks, List<String> stuck) {}

    /** Plans all tasks. Has no side effects. */
    static Plan plan(ClusterView cluster, Optional<EncodingPolicy> policy, long sizeLimitBytes, long nowEpochSeconds) {
        List<ShardTask> rebuilds = new ArrayList<>();
        List<ShardTask> others = new ArrayList<>();
        List<String> stuck = new ArrayList<>();
        for (VolumeShards volume : cluster.ecVolumes().values()) {
            int missing = Integer.bitCount(volume.missing());
            boolean plain = cluster.plain().containsKey(volume.id());
            if (missing == 0 && plain) {
                others.add(of(Kind.REMOVE_PLAIN, volume, "is erasure-coded but still has regular replicas"));
            } else if (missing != 0 && plain && !(volume.isReadable() && cluster.areShardsNewer(volume.id()))) {
                others.add(of(
                        Kind.RESTORE_PLAIN,
                        volume,
                        "has " + Integer.bitCount(volume.present()) + " of "
                                + volume.ratio().total() + " shards as well as regular replicas"));
            } else if (missing != 0 && volume.isReadable()) {
                rebuilds.add(of(Kind.REBUILD, volume, "is missing " + missing + " of its shards"));
            } else if (missing != 0) {
                stuck.add(volume.tooFewShards());
            } else if (hasSurplus(cluster, volume)) {
                others.add(of(Kind.REMOVE_SURPLUS, volume, "has duplicate or stale shards"));
            }
        }
        rebuilds.sort(Comparator.comparingInt(task -> -Integer.bitCount(
                Objects.requireNonNull(cluster.ecVolumes().get(task.volume)).missing())));
        List<ShardTask> tasks = new ArrayList<>(rebuilds);
        tasks.addAll(others);
        policy.ifPresent(selection -> cluster.plain().forEach((id, regular) -> {
            if (cluster.ecVolumes().containsKey(id)) return;
            selection.ratio(regular.replicas(), sizeLimitBytes, nowEpochSeconds).ifPresent(ratio -> {
                EncodingPlan plan = EncodingPlan.of(cluster, id, ratio);
                if (plan.after().covers(plan.before())) {
                    tasks.add(new ShardTask(Kind.ENCODE, id, Optional.of(ratio), "volume " + id + " is full and idle"));
                } else {
                    stuck.add("volume " + id
                            + " is full and idle but will not be encoded: its replicas tolerate the loss of "
                            + plan.before() + ", whereas shards would tolerate the loss of " + plan.after());
                }
            });
        }));
        return new Plan(tasks, stuck);
    }

    static ShardTask of(Kind kind, VolumeShards volume, String problem) {
        return new ShardTask(kind, volume.id(), Optional.of(volume.ratio()), volume + " " + problem);
    }

    private static boolean hasSurplus(ClusterView cluster, VolumeShards volume) {
        int shards =
                volume.shards().values().stream().mapToInt(Integer::bitCount).sum();
        if (shards == Integer.bitCount(volume.present()) && volume.outdated().isEmpty()) return false;
        return !ShardBalance.plan(cluster, volume::equals).isEmpty();
    }
}
