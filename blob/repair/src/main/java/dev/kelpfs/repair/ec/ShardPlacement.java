package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses servers for a volume's shards. In order of priority: no server holds more shards than the volume has parity
 * shards; shards are spread evenly across data centers, racks, machines and servers; well-placed shards are not moved. Stateless.
 */
public final class ShardPlacement {
    private ShardPlacement() {}

    /** A move of one shard to another server. */
    public record Move(int shard, ServerAddress from, ServerAddress to) {}

    /**
     * Returns the moves needed to reach the target shard distribution. Assumes that there are no duplicate shards.
     *
     * @param servers all servers that may hold shards; any other server is drained
     */
    static List<Move> moves(VolumeShards volume, List<StorageServer> servers) {
        Map<ServerAddress, Integer> shares = shares(Integer.bitCount(volume.present()), volume, servers);
        List<Move> moves = new ArrayList<>();
        Map<ServerAddress, Integer> missing = new HashMap<>();
        shares.forEach((server, share) -> missing.put(server, share - Integer.bitCount(volume.on(server))));
        for (ServerAddress from : volume.shards().keySet().stream()
                .sorted(Comparator.comparing(ServerAddress::toString))
                .toList()) {
            int surplus = Integer.bitCount(volume.on(from)) - shares.getOrDefault(from, 0);
            // Move the highest shard ids first: these are parity shards, which are only read during recovery.
            for (int remaining = volume.on(from); surplus > 0 && remaining != 0; surplus--) {
                int shard = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(remaining);
                remaining &= ~(1 << shard);
                Optional<ServerAddress> to = missing.entrySet().stream()
                        .filter(entry -> entry.getValue() > 0)
                        .max(Map.Entry.<ServerAddress, Integer>comparingByValue()
                                .thenComparing(entry -> entry.getKey().toString(), Comparator.reverseOrder()))
                        .map(Map.Entry::getKey);
                if (to.isEmpty()) return moves;
                missing.merge(to.get(), -1, Integer::sum);
                moves.add(new Move(shard, from, to.get()));
            }
        }
        return moves;
    }

    /** Returns the volume as it would be after a rebuild and a rebalance. Shards that no server has space for are missing. */
    public static VolumeShards ideal(VolumeShards volume, List<StorageServer> servers) {
        Map<ServerAddress, Integer> shards = new HashMap<>();
        int next = 0;
        for (Map.Entry<ServerAddress, Integer> share :
                shares(volume.ratio().total(), volume, servers).entrySet()) {
            shards.put(share.getKey(), (int) (((1L << share.getValue()) - 1) << next));
            next += share.getValue();
        }
        return new VolumeShards(
                volume.id(), volume.collection(), volume.ratio(), volume.encodeEpochNanos(), shards, Set.of());
    }

    /** Returns how many shards each server should hold, omitting servers with none. */
    static Map<ServerAddress, Integer> shares(int shards, VolumeShards volume, List<StorageServer> servers) {
        Shares shares = new Shares(volume);
        for (int i = 0; i < shards; i++) {
            Optional<StorageServer> next =
                    servers.stream().filter(shares::hasSpace).min(shares.order());
            if (next.isEmpty()) break;
            shares.add(next.get());
        }
        return shares.byServer;
    }

    /** The number of shards assigned so far to each server, machine, rack and data center. */
    private static final class Shares {
        private final VolumeShards volume;
        private final Map<ServerAddress, Integer> byServer = new HashMap<>();
        private final Map<String, Integer> byHost = new HashMap<>();
        private final Map<String, Integer> byRack = new HashMap<>();
        private final Map<String, Integer> byDataCenter = new HashMap<>();

        Shares(VolumeShards volume) {
            this.volume = volume;
        }

        boolean hasSpace(StorageServer server) {
            return share(server) < server.freeShards() + Integer.bitCount(volume.on(server.address()));
        }

        private int share(StorageServer server) {
            return byServer.getOrDefault(server.address(), 0);
        }

        Comparator<StorageServer> order() {
            return Comparator.<StorageServer, Boolean>comparing(
                            server -> share(server) >= volume.ratio().parity())
                    .thenComparing(server -> byDataCenter.getOrDefault(server.dataCenter(), 0))
                    .thenComparing(server -> byRack.getOrDefault(server.rackName(), 0))
                    .thenComparing(server -> byHost.getOrDefault(server.host(), 0))
                    .thenComparingInt(this::share)
                    .thenComparing(server -> share(server) >= Integer.bitCount(volume.on(server.address())))
                    .thenComparing(StorageServer::freeShards, Comparator.reverseOrder())
                    .thenComparing(StorageServer::toString);
        }

        void add(StorageServer server) {
            byServer.merge(server.address(), 1, Integer::sum);
            byHost.merge(server.host(), 1, Integer::sum);
            byRack.merge(server.rackName(), 1, Integer::sum);
            byDataCenter.merge(server.dataCenter(), 1, Integer::sum);
        }
    }
}
