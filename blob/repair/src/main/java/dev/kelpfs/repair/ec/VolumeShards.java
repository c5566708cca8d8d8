package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * An erasure-coded volume and the locations of its shards. Immutable.
 *
 * @param ratio how many shards it has, and how many of them are enough to restore it
 * @param encodeEpochNanos time of the encoding, which distinguishes its shards from those of an earlier one; 0 if
 *     unknown
 * @param shards bit mask of the shards on each server; only servers that have some
 * @param outdated servers with incompatible shards of an earlier encoding
 */
public record VolumeShards(
        VolumeId id, CollectionName collection, ShardRatio ratio, long encodeEpochNanos, Map<ServerAddress, Integer> shards,
        Set<ServerAddress> outdated) {
    public VolumeShards {
        shards = Map.copyOf(shards);
        outdated = Set.copyOf(outdated);
    }

    public VolumeShards(VolumeId id, CollectionName collection, Map<ServerAddress, Integer> shards) {
        this(id, collection, ShardRatio.DEFAULT, 0, shards, Set.of());
    }

    /** Bit mask of the shards that exist on some server. */
    public int present() {
        return shards.values().stream().reduce(0, (one, other) -> one | other);
    }

    /** Bit mask of the shards that exist on no server. */
    public int missing() {
        return ratio.allBits() & ~present();
    }

    public boolean isReadable() {
        return Integer.bitCount(present()) >= ratio.data();
    }

    /** Why it cannot be read, for people. */
    public String tooFewShards() {
        return this + " has only " + Integer.bitCount(present()) + " of the " + ratio.data() + " shards needed for recovery; bring the servers that held its shards back online";
    }

    /** Bit mask of the shards on one server. */
    public int on(ServerAddress server) {
        return shards.getOrDefault(server, 0);
    }

    /** The server with most of the shards in the mask. */
    ServerAddress holderOfMost(int bits) {
        return shards.entrySet().stream()
                .max(Comparator.<Map.Entry<ServerAddress, Integer>>comparingInt(entry -> Integer.bitCount(entry.getValue() & bits))
                        .thenComparing(entry -> entry.getKey().toString()))
                .orElseThrow().getKey();
    }

    VolumeShards by(ShardRatio other) {
        return new VolumeShards(id, collection, other, encodeEpochNanos, shards, outdated);
    }

    /** The same volume with other shards on one server. */
    VolumeShards with(ServerAddress server, int bits) {
        Map<ServerAddress, Integer> changed = new HashMap<>(shards);
        if (bits == 0) changed.remove(server);
        else changed.put(server, bits);
        return new VolumeShards(id, collection, ratio, encodeEpochNanos, changed, outdated);
    }

    /** The same volume once a shard has moved. */
    VolumeShards after(ShardPlacement.Move move) {
        int shard = 1 << move.shard();
        return with(move.from(), on(move.from()) & ~shard).with(move.to(), on(move.to()) | shard);
    }

    /** For messages. */
    @Override
    public String toString() {
        return "volume " + id;
    }
}
