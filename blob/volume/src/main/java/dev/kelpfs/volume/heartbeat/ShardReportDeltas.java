package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the erasure-coded shards reported on one heartbeat stream, and builds the next message as a delta. Immutable;
 * a new stream starts with {@link #START}.
 *
 * <p>Source: docs/protocol/volume-server.md, Volume server heartbeats.
 *
 * @param announced the shards already reported to the master
 */
record ShardReportDeltas(Map<ShardGroupKey, VolumeEcShardInformationMessage> announced) {
    static final ShardReportDeltas START = new ShardReportDeltas(Map.of());

    /** Groups shards by volume and disk; each group is reported in one message. */
    record ShardGroupKey(int volume, int disk) {}

    /** The message to send, if there is anything to report, and the resulting state. */
    record Step(Optional<Heartbeat> message, ShardReportDeltas next) {}

    private static ShardReportDeltas of(NodeSnapshot now) {
        Map<ShardGroupKey, VolumeEcShardInformationMessage> shards = new LinkedHashMap<>();
        now.shards().forEach(each -> shards.put(new ShardGroupKey(each.getId(), each.getDiskId()), each));
        return new ShardReportDeltas(Map.copyOf(shards));
    }

    /** Builds the heartbeat that lists all shards or reports that there are none. */
    Step beat(NodeSnapshot now) {
        Heartbeat message = Heartbeat.newBuilder()
                .addAllEcShards(now.shards())
                .setHasNoEcShards(now.shards().isEmpty())
                .build();
        return new Step(Optional.of(message), of(now));
    }

    /** Builds the message for shards added or removed since the last message. */
    Step delta(NodeIdentity node, NodeSnapshot now) {
        ShardReportDeltas next = of(now);
        Heartbeat.Builder message = node.deltaBuilder();
        next.announced.forEach((key, shards) -> subsetOf(shards, shards.getEcIndexBits() & ~bits(announced, key))
                .ifPresent(message::addNewEcShards));
        announced.forEach((key, shards) -> subsetOf(shards, shards.getEcIndexBits() & ~bits(next.announced, key))
                .ifPresent(message::addDeletedEcShards));
        boolean changed = message.getNewEcShardsCount() + message.getDeletedEcShardsCount() > 0;
        return new Step(changed ? Optional.of(message.build()) : Optional.empty(), next);
    }

    private static int bits(Map<ShardGroupKey, VolumeEcShardInformationMessage> all, ShardGroupKey key) {
        return all.getOrDefault(key, VolumeEcShardInformationMessage.getDefaultInstance())
                .getEcIndexBits();
    }

    /** Returns the message restricted to the given shards, or empty if there are none. */
    private static Optional<VolumeEcShardInformationMessage> subsetOf(
            VolumeEcShardInformationMessage shards, int bits) {
        if (bits == 0) return Optional.empty();
        VolumeEcShardInformationMessage.Builder subset =
                shards.toBuilder().setEcIndexBits(bits).clearShardSizes();
        int index = 0;
        for (int remaining = shards.getEcIndexBits(); remaining != 0; remaining &= remaining - 1) {
            int lowest = remaining & -remaining;
            if ((bits & lowest) != 0 && index < shards.getShardSizesCount())
                subset.addShardSizes(shards.getShardSizes(index));
            index++;
        }
        return Optional.of(subset.build());
    }
}
