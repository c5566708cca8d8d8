package dev.kelpfs.repair.plan;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds volumes whose replicas violate their replication setting and plans the next step for each. Missing or misplaced
 * replicas are added first; surplus replicas are removed only once enough are correctly placed. A volume that needs
 * several steps gets one per plan. Has no side effects. Single use; not thread-safe.
 */
public final class RepairPlanner {
    /** Maximum number of replicas considered per volume, because the search over combinations is exponential. */
    private static final int MAX_REPLICAS = 12;
    /** Maximum number of servers listed in a message. */
    private static final int MAX_LISTED_SERVERS = 10;

    private final ClusterView cluster;
    /** Slots used by earlier steps of this plan, by server and disk type. */
    private final Map<SlotKey, Long> planned = new HashMap<>();
    /** Servers by disk type, ordered by free slots, most first. */
    private final Map<DiskType, TargetServers> targets = new HashMap<>();

    private record SlotKey(String server, DiskType type) {}

    private RepairPlanner(ClusterView cluster) {
        this.cluster = cluster;
    }

    /**
     * Plans the next step for every selected volume.
     *
     * @param selected selects the volumes
     */
    public static List<VolumeStep> plan(ClusterView cluster, Predicate<ReplicatedVolume> selected) {
        RepairPlanner planner = new RepairPlanner(cluster);
        // Volumes with the fewest replicas come first, because they are most at risk.
        return cluster.volumes().stream()
                .filter(selected)
                .sorted(Comparator.comparingInt(volume -> volume.replicas().size()))
                .flatMap(volume -> planner.next(volume).stream())
                .toList();
    }

    private Optional<VolumeStep> next(ReplicatedVolume volume) {
        if (!volume.conflict().isEmpty()) {
            return Optional.of(new VolumeStep.Stuck(volume, "has conflicting replicas: " + volume.conflict()));
        }
        int required = volume.placement().replicaCount();
        // Fast path: most volumes are healthy.
        if (volume.replicas().size() == required && PlacementFit.fits(volume.placement(), volume.servers()))
            return Optional.empty();
        List<VolumeReplica> kept = replicasToKeep(volume);
        if (kept.size() < required) return Optional.of(add(volume, kept));
        if (kept.size() == volume.replicas().size()) return Optional.empty();
        VolumeReplica surplus = volume.replicas().stream()
                .filter(replica -> !kept.contains(replica))
                .findFirst()
                .orElseThrow();
        return Optional.of(new VolumeStep.Trim(
                volume,
                surplus,
                kept,
                "has " + volume.replicas().size() + " replicas (on " + servers(volume.replicas()) + ")"));
    }

    /**
     * Returns the replicas to keep: as many as the placement allows, preferring writable and recently written ones.
     * File count is not the main criterion, because a replica that missed deletions has more files.
     */
    private List<VolumeReplica> replicasToKeep(ReplicatedVolume volume) {
        List<VolumeReplica> best = volume.replicas().stream()
                .sorted(Comparator.comparing(VolumeReplica::readOnly)
                        .thenComparing(Comparator.comparingLong(VolumeReplica::modifiedEpochSeconds)
                                .reversed())
                        .thenComparing(Comparator.comparingLong(VolumeReplica::liveFiles)
                                .reversed())
                        // On a tie, remove the replicas on the fullest servers.
                        .thenComparingLong(replica -> -free(replica.server(), replica.diskType()))
                        .thenComparing(replica -> replica.server().id()))
                .limit(MAX_REPLICAS)
                .toList();
        List<VolumeReplica> chosen = List.of();
        // Iterate in descending order, so that for each subset size the best replicas are tried first.
        for (int choice = (1 << best.size()) - 1; choice > 0; choice--) {
            int size = Integer.bitCount(choice);
            if (size <= chosen.size() || size > volume.placement().replicaCount()) continue;
            List<VolumeReplica> subset = new ArrayList<>();
            for (int i = 0; i < best.size(); i++) {
                if ((choice >>> (best.size() - 1 - i) & 1) != 0) subset.add(best.get(i));
            }
            if (PlacementFit.fits(
                    volume.placement(),
                    subset.stream().map(VolumeReplica::server).toList())) chosen = subset;
        }
        return chosen;
    }

    private VolumeStep add(ReplicatedVolume volume, List<VolumeReplica> kept) {
        int required = volume.placement().replicaCount();
        String reason = kept.size() == volume.replicas().size()
                ? "has " + kept.size() + " of " + required + " replicas (on " + servers(kept) + ")"
                : "has replicas on " + servers(volume.replicas()) + ", but only " + kept.size() + " of " + required
                        + " are correctly placed";
        VolumeReplica source = volume.replicas().stream()
                .max(Comparator.comparingLong(VolumeReplica::modifiedEpochSeconds)
                        .thenComparingLong(VolumeReplica::liveFiles))
                .orElseThrow();
        DiskType type = source.diskType();
        Set<String> hosts =
                kept.stream().map(replica -> replica.server().host()).collect(Collectors.toCollection(HashSet::new));
        TargetServers servers = targets.computeIfAbsent(type, this::byFreeSlots);
        List<StorageServer> others = kept.stream().map(VolumeReplica::server).toList();
        Predicate<StorageServer> hasFreeSlot = server -> free(server, type) > 0 && !volume.isOn(server);
        Optional<StorageServer> target = servers.best(
                        volume.placement(), others, hasFreeSlot.and(server -> !hosts.contains(server.host())))
                .or(() -> servers.best(volume.placement(), others, hasFreeSlot));
        if (target.isEmpty()) {
            List<StorageServer> full = servers.all(volume.placement(), others, server -> !volume.isOn(server))
                    .limit(MAX_LISTED_SERVERS + 1L)
                    .toList();
            return new VolumeStep.Stuck(volume, reason + "; " + noTargetReason(full, type));
        }
        servers.change(
                target.get(), () -> planned.merge(new SlotKey(target.get().id(), type), 1L, Long::sum));
        return new VolumeStep.Add(volume, source, target.get(), reason);
    }

    private TargetServers byFreeSlots(DiskType type) {
        return new TargetServers(
                cluster.servers(),
                Comparator.comparingLong((StorageServer server) -> free(server, type))
                        .reversed()
                        .thenComparing(StorageServer::id));
    }

    private static String noTargetReason(List<StorageServer> fitting, DiskType type) {
        if (fitting.isEmpty()) return "no other server satisfies the placement; add one or change the replication";
        return "no free " + type.readable() + " slots on "
                + fitting.stream()
                        .limit(MAX_LISTED_SERVERS)
                        .map(StorageServer::id)
                        .collect(Collectors.joining(", ")) + (fitting.size() > MAX_LISTED_SERVERS ? " and others" : "")
                + "; free slots with volume.deleteEmpty, raise -max on those servers (-volume.max for weed server),"
                + " or add a server";
    }

    private long free(StorageServer server, DiskType type) {
        return server.slots(type).free() - planned.getOrDefault(new SlotKey(server.id(), type), 0L);
    }

    private static String servers(List<VolumeReplica> replicas) {
        return replicas.isEmpty()
                ? "no server"
                : replicas.stream().map(replica -> replica.server().id()).collect(Collectors.joining(", "));
    }
}
