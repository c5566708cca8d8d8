package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An erasure-coded volume and the locations of its shards. Immutable.
 *
 * @param ratio the total number of shards and the number needed to recover the volume
 * @param encodeEpochNanos the encoding time, which distinguishes these shards from those of an earlier encoding; 0 if
 *     unknown
 * @param shards shard bit mask for each server that holds any
 * @param outdated servers with incompatible shards from an earlier encoding
 */
public record VolumeShards(
        VolumeId id,
        CollectionName collection,
        ShardRatio ratio,
        long encodeEpochNanos,
        Map<ServerAddress, Integer> shards,
        Set<ServerAddress> outdated) {
    public VolumeShards {
        shards = Map.copyOf(shards);
        outdated = Set.copyOf(outdated);
    }

    public VolumeShards(VolumeId id, CollectionName collection, Map<ServerAddress, Integer> shards) {
        this(id, collection, ShardRatio.DEFAULT, 0, shards, Set.of());
    }

    /** Returns a bit mask of the shards present on any server. */
    public int present() {
        return shards.values().stream().reduce(0, (one, other) -> one | other);
    }

    /** Returns a bit mask of the shards that no server has. */
    public int missing() {
        return ratio.allBits() & ~present();
    }

    public boolean isReadable() {
        return Integer.bitCount(present()) >= ratio.data();
    }

    /** Returns a message explaining that too few shards remain to read the volume. */
    public String tooFewShards() {
        return this + " has only " + Integer.bitCount(present()) + " of the " + ratio.data()
                + " shards needed for recovery; bring the servers that held its shards back online";
    }

    /** Returns a bit mask of the shards on one server. */
    public int on(ServerAddress server) {
        return shards.getOrDefault(server, 0);
    }

    /** Returns the server that holds the largest number of the given shards. */
    public ServerAddress serverWithMostShards(int bits) {
        return shards.entrySet().stream()
                .max(Comparator.<Map.Entry<ServerAddress, Integer>>comparingInt(
                                entry -> Integer.bitCount(entry.getValue() & bits))
                        .thenComparing(entry -> entry.getKey().toString()))
                .orElseThrow()
                .getKey();
    }

    VolumeShards withRatio(ShardRatio other) {
        return new VolumeShards(id, collection, other, encodeEpochNanos, shards, outdated);
    }

    /** Returns a copy with one server's shards replaced. */
    public VolumeShards with(ServerAddress server, int bits) {
        Map<ServerAddress, Integer> changed = new HashMap<>(shards);
        if (bits == 0) changed.remove(server);
        else changed.put(server, bits);
        return new VolumeShards(id, collection, ratio, encodeEpochNanos, changed, outdated);
    }

    /** Returns a copy in which one shard has moved. */
    public VolumeShards moved(int shard, ServerAddress from, ServerAddress to) {
        return with(from, on(from) & ~(1 << shard)).with(to, on(to) | 1 << shard);
    }

    /** Returns the volume's name, for use in messages. */
    @Override
    public String toString() {
        return "volume " + id;
    }

    /** Creates a volume with the default ratio from the reports of its disks. */
    static VolumeShards of(VolumeId id, List<DiskShards> found) {
        long newest = found.stream()
                .mapToLong(shards -> shards.info().getEncodeTsNs())
                .max()
                .orElse(0);
        Map<ServerAddress, Integer> shards = new HashMap<>();
        Set<ServerAddress> outdated = new HashSet<>();
        for (DiskShards some : found) {
            // Zero means the server has not reported the timestamp yet or does not support it.
            boolean isCurrent =
                    some.info().getEncodeTsNs() == newest || some.info().getEncodeTsNs() == 0;
            // A server reports a volume once per disk that holds any of its shards.
            if (isCurrent)
                shards.merge(some.server().address(), some.info().getEcIndexBits(), (one, more) -> one | more);
            else outdated.add(some.server().address());
        }
        return new VolumeShards(
                id,
                new CollectionName(found.getFirst().info().getCollection()),
                ShardRatio.DEFAULT,
                newest,
                shards,
                outdated);
    }
}
