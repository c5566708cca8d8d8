package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses the shard ratio that takes the least space on the given servers while providing a required fault tolerance.
 * A ratio has at most one shard per server and at least one parity shard per five data shards. Not thread-safe.
 *
 * <p>Source: docs/erasure-coding.md, Automatic erasure coding.
 */
public final class RatioChoice {
    private static final int MAX_DATA_PER_PARITY = 5;

    /** Shards are padded to a multiple of this length. */
    private static final long BLOCK_BYTES = 1 << 20;

    /** A conversion must reduce the space to this fraction to be worth its I/O. */
    private static final double MAX_SPACE_AFTER = 0.95;

    /** All candidates, cheapest first; among equals, the one with more parity. */
    private static final List<ShardRatio> RATIOS = IntStream.rangeClosed(2, ShardRatio.DEFAULT.data())
            .boxed()
            .flatMap(data -> IntStream.rangeClosed(
                            Math.ceilDiv(data, MAX_DATA_PER_PARITY), ShardRatio.DEFAULT.total() - data)
                    .mapToObj(parity -> new ShardRatio(data, parity)))
            .sorted(Comparator.comparingDouble((ShardRatio ratio) -> (double) ratio.total() / ratio.data())
                    .thenComparing(ShardRatio::parity, Comparator.reverseOrder()))
            .toList();

    private final List<StorageServer> servers;
    private final Map<FaultTolerance, Optional<ShardRatio>> chosen = new HashMap<>();

    public RatioChoice(List<StorageServer> servers) {
        this.servers =
                servers.stream().filter(server -> server.freeShards() > 0).toList();
    }

    /** Returns the best ratio, or empty if the servers are too few for any. */
    public Optional<ShardRatio> providing(FaultTolerance required) {
        return chosen.computeIfAbsent(
                required,
                _ -> RATIOS.stream().filter(ratio -> provides(ratio, required)).findFirst());
    }

    private boolean provides(ShardRatio ratio, FaultTolerance required) {
        if (ratio.total() > servers.size()) return false;
        VolumeShards unplaced = new VolumeShards(new VolumeId(1), CollectionName.DEFAULT, ratio, 0, Map.of(), Set.of());
        return FaultTolerance.ofShards(ShardPlacement.ideal(unplaced, servers), servers)
                .covers(required);
    }

    /** Returns the total length of the shards of a data file, including padding. */
    public static long rawBytes(ShardRatio ratio, long dataBytes) {
        return Math.ceilDiv(dataBytes, BLOCK_BYTES * ratio.data()) * BLOCK_BYTES * ratio.total();
    }

    /** Returns whether encoding a data file takes sufficiently less space than {@code rawBytesNow}. */
    public static boolean saves(ShardRatio ratio, long dataBytes, long rawBytesNow) {
        return rawBytes(ratio, dataBytes) <= rawBytesNow * MAX_SPACE_AFTER;
    }
}
