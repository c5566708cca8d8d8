package dev.kelpfs.repair.ec;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.ShardPlacement.Move;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans shard rebalancing across all volumes. The goals are no duplicate shards, as few shards of a volume as possible
 * per server, rack and data center, and roughly even server usage. Each step assumes that the previous steps are
 * complete. Has no side effects. Single use.
 */
public final class ShardBalance {
    private final Map<ServerAddress, StorageServer> servers = new LinkedHashMap<>();
    private final Map<VolumeShards, Steps> steps = new LinkedHashMap<>();
    private final Map<VolumeShards, VolumeShards> after = new HashMap<>();
    private final boolean keepsTolerance;

    /**
     * The steps for one volume, in execution order.
     *
     * @param outdated servers whose shards from an earlier encoding are deleted
     * @param surplus duplicate shards to delete, as a bit mask per server
     */
    public record Steps(
            VolumeShards volume, List<ServerAddress> outdated, Map<ServerAddress, Integer> surplus, List<Move> moves) {
        boolean isEmpty() {
            return outdated.isEmpty() && surplus.isEmpty() && moves.isEmpty();
        }

        /** Returns all servers affected by these steps. */
        public Set<ServerAddress> servers() {
            Set<ServerAddress> servers = new HashSet<>(outdated);
            servers.addAll(surplus.keySet());
            moves.forEach(move -> servers.addAll(List.of(move.from(), move.to())));
            return servers;
        }

        /** Describes the steps, one per line. */
        public List<String> describe() {
            List<String> lines = new ArrayList<>();
            outdated.forEach(server -> lines.add(volume + ": delete stale shards from " + server));
            surplus.forEach((server, bits) ->
                    lines.add(volume + ": delete " + Integer.bitCount(bits) + " duplicate shards from " + server));
            moves.forEach(move ->
                    lines.add(volume + ": move shard " + move.shard() + " from " + move.from() + " to " + move.to()));
            return lines;
        }
    }

    private ShardBalance(ClusterView cluster, boolean keepsTolerance) {
        this.keepsTolerance = keepsTolerance;
        cluster.servers().forEach(server -> servers.put(server.address(), server));
    }

    /**
     * Plans the rebalancing.
     *
     * @return the steps for each volume that needs changes
     */
    public static List<Steps> plan(ClusterView cluster, Predicate<VolumeShards> selected) {
        return new ShardBalance(cluster, false)
                .balance(cluster.ecVolumes().values().stream().filter(selected).toList());
    }

    /**
     * Plans a rebalancing that no operator reviews: no volume tolerates fewer failures afterwards, and its shards move only to
     * servers with a type of disk that it already uses.
     */
    public static List<Steps> planUnattended(ClusterView cluster, Predicate<VolumeShards> selected) {
        Map<VolumeId, Set<DiskType>> types = new HashMap<>();
        for (DiskShards shards : cluster.diskShards())
            types.computeIfAbsent(shards.volume(), _ -> new HashSet<>())
                    .add(new DiskType(shards.info().getDiskType()));
        Map<Set<DiskType>, List<VolumeShards>> byTypes = cluster.ecVolumes().values().stream()
                .filter(selected)
                .collect(Collectors.groupingBy(
                        volume -> types.getOrDefault(volume.id(), Set.of()), LinkedHashMap::new, Collectors.toList()));
        List<Steps> plan = new ArrayList<>();
        byTypes.forEach((used, volumes) -> {
            Set<ServerAddress> unsuitable = cluster.servers().stream()
                    .filter(server ->
                            used.stream().noneMatch(type -> server.slots(type).max() > 0))
                    .map(StorageServer::address)
                    .filter(server -> volumes.stream().allMatch(volume -> volume.on(server) == 0))
                    .collect(Collectors.toSet());
            plan.addAll(new ShardBalance(used.isEmpty() ? cluster : cluster.withoutTargets(unsuitable), true)
                    .balance(volumes));
        });
        return plan;
    }

    private List<Steps> balance(List<VolumeShards> volumes) {
        volumes.forEach(this::spread);
        while (moveToEmptierServer()) {
            // Terminates because every move reduces the usage of the fullest servers.
        }
        return steps.values().stream().filter(plan -> !plan.isEmpty()).toList();
    }

    /**
     * The plan for emptying a server.
     *
     * @param stuck one message for each volume whose shards have to stay
     */
    public record Drain(List<Steps> steps, List<String> stuck) {}

    /**
     * Plans to move all shards off a server.
     *
     * @param lowersTolerance whether to move shards even if their volume then tolerates fewer failures
     */
    public static Drain drain(ClusterView cluster, StorageServer leaving, boolean lowersTolerance) {
        ShardBalance balance = new ShardBalance(cluster.withoutTargets(Set.of(leaving.address())), false);
        List<Steps> possible = new ArrayList<>();
        List<String> stuck = new ArrayList<>();
        for (VolumeShards volume : cluster.ecVolumes().values()) {
            if (volume.on(leaving.address()) == 0) continue;
            balance.spread(volume);
            VolumeShards moved = Objects.requireNonNull(balance.after.get(volume));
            FaultTolerance tolerance = FaultTolerance.ofShards(moved, cluster.servers());
            if (moved.on(leaving.address()) != 0) {
                stuck.add("the shards of " + volume + " cannot leave " + leaving
                        + ": the other servers have no space for them");
            } else if (lowersTolerance || tolerance.covers(FaultTolerance.ofShards(volume, cluster.servers()))) {
                possible.add(Objects.requireNonNull(balance.steps.get(volume)));
            } else {
                stuck.add("the shards of " + volume + " cannot leave " + leaving + ": it would tolerate the loss of "
                        + tolerance + "; add a server, run ec.decode, or use -force");
            }
        }
        return new Drain(possible, stuck);
    }

    private void spread(VolumeShards volume) {
        Map<ServerAddress, Integer> surplus = surplus(volume);
        VolumeShards deduplicated = volume;
        for (Map.Entry<ServerAddress, Integer> extra : surplus.entrySet()) {
            deduplicated = deduplicated.with(extra.getKey(), deduplicated.on(extra.getKey()) & ~extra.getValue());
            servers.computeIfPresent(
                    extra.getKey(), (_, server) -> server.plusShards(-Integer.bitCount(extra.getValue())));
        }
        List<Move> moves = new ArrayList<>();
        // An earlier generation is not deleted in favor of one that cannot be read.
        List<ServerAddress> outdated = volume.outdated().stream()
                .filter(_ -> volume.isReadable())
                .sorted(Comparator.comparing(ServerAddress::toString))
                .toList();
        Steps plan = new Steps(volume, outdated, surplus, moves);
        steps.put(volume, plan);
        after.put(volume, deduplicated);
        List<Move> spreading = ShardPlacement.moves(deduplicated, List.copyOf(servers.values()));
        // An even spread across racks may put more shards on one server.
        if (keepsTolerance && reducesTolerance(deduplicated, spreading)) return;
        for (Move move : spreading) add(plan, move);
    }

    private boolean reducesTolerance(VolumeShards volume, List<Move> moves) {
        if (moves.isEmpty()) return false;
        VolumeShards moved = volume;
        for (Move move : moves) moved = moved.moved(move.shard(), move.from(), move.to());
        return !FaultTolerance.ofShards(moved, servers.values())
                .covers(FaultTolerance.ofShards(volume, servers.values()));
    }

    private void add(Steps plan, Move move) {
        plan.moves.add(move);
        after.computeIfPresent(plan.volume, (_, now) -> now.moved(move.shard(), move.from(), move.to()));
        servers.computeIfPresent(move.from(), (_, server) -> server.plusShards(-1));
        servers.computeIfPresent(move.to(), (_, server) -> server.plusShards(1));
    }

    /** Finds duplicate shards, keeping the copy on the server with the fewest shards of the volume. */
    private Map<ServerAddress, Integer> surplus(VolumeShards volume) {
        Map<ServerAddress, Integer> surplus = new LinkedHashMap<>();
        VolumeShards now = volume;
        for (int shard = 0; shard < Integer.SIZE; shard++) {
            int bit = 1 << shard;
            VolumeShards known = now;
            List<ServerAddress> holders = known.shards().keySet().stream()
                    .filter(server -> (known.on(server) & bit) != 0)
                    .sorted(Comparator.<ServerAddress>comparingInt(server -> Integer.bitCount(known.on(server)))
                            .thenComparing(ServerAddress::toString))
                    .toList();
            for (ServerAddress extra : holders.stream().skip(1).toList()) {
                surplus.merge(extra, bit, (one, more) -> one | more);
                now = now.with(extra, now.on(extra) & ~bit);
            }
        }
        return surplus;
    }

    /**
     * Plans the move of one shard from a fuller server to an emptier one, provided that the volume's spread across
     * failure domains does not get worse.
     */
    private boolean moveToEmptierServer() {
        List<StorageServer> byUsage = servers.values().stream()
                .sorted(Comparator.comparingDouble(StorageServer::shardUsage).thenComparing(StorageServer::toString))
                .toList();
        for (StorageServer from : byUsage.reversed()) {
            for (StorageServer to : byUsage) {
                if (to.freeShards() < 1
                        || to.plusShards(1).shardUsage() > from.plusShards(-1).shardUsage()) break;
                for (Steps plan : steps.values()) {
                    Optional<Move> move = move(Objects.requireNonNull(after.get(plan.volume)), from, to);
                    if (move.isEmpty()) continue;
                    add(plan, move.get());
                    return true;
                }
            }
        }
        return false;
    }

    private Optional<Move> move(VolumeShards volume, StorageServer from, StorageServer to) {
        int sourceShards = volume.on(from.address());
        int shard = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(sourceShards & ~volume.on(to.address()));
        boolean allowed = shard >= 0
                && Integer.bitCount(volume.on(to.address())) < Integer.bitCount(sourceShards)
                && preservesSpread(volume, from, to, StorageServer::dataCenter)
                && preservesSpread(volume, from, to, StorageServer::rackName)
                && preservesSpread(volume, from, to, StorageServer::host);
        return allowed ? Optional.of(new Move(shard, from.address(), to.address())) : Optional.empty();
    }

    /** Returns whether moving one shard keeps the volume at least as well spread across the given failure domain. */
    private boolean preservesSpread(
            VolumeShards volume, StorageServer from, StorageServer to, Function<StorageServer, String> group) {
        String old = group.apply(from);
        String target = group.apply(to);
        return old.equals(target) || count(volume, target, group) < count(volume, old, group);
    }

    private int count(VolumeShards volume, String name, Function<StorageServer, String> group) {
        int count = 0;
        for (Map.Entry<ServerAddress, Integer> holder : volume.shards().entrySet()) {
            StorageServer server = servers.get(holder.getKey());
            if (server != null && group.apply(server).equals(name)) count += Integer.bitCount(holder.getValue());
        }
        return count;
    }
}
