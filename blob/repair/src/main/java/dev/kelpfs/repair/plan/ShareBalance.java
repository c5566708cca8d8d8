package dev.kelpfs.repair.plan;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;

/**
 * Finds the next move that brings a server closer to its share of the replicas' bytes, which is in proportion to the size
 * of its disks. Every move reduces the imbalance, so none is ever reversed. Has no side effects. Single use.
 */
public final class ShareBalance {
    /** A server receives volumes only while it is this far below its share. */
    private static final double TOLERANCE = 0.1;

    private final Map<StorageServer, Double> capacities = new HashMap<>();
    private final Map<StorageServer, Long> stored = new HashMap<>();
    private final Map<StorageServer, List<Candidate>> replicas = new HashMap<>();
    private final DiskType type;

    private record Candidate(ReplicatedVolume volume, VolumeReplica replica) {}

    private ShareBalance(ClusterView cluster, DiskType type, ToLongBiFunction<StorageServer, DiskType> diskBytes) {
        this.type = type;
        List<StorageServer> servers = cluster.servers().stream()
                .filter(server -> server.slots(type).max() > 0)
                .toList();
        boolean areKnown = servers.stream().allMatch(server -> diskBytes.applyAsLong(server, type) > 0);
        servers.forEach(server -> capacities.put(server, areKnown ? (double) diskBytes.applyAsLong(server, type) : 1));
        for (ReplicatedVolume volume : cluster.volumes()) {
            for (VolumeReplica replica : volume.replicas()) {
                if (!replica.diskType().equals(type) || replica.tiered()) continue;
                stored.merge(replica.server(), replica.bytes(), Long::sum);
                replicas.computeIfAbsent(replica.server(), _ -> new ArrayList<>())
                        .add(new Candidate(volume, replica));
            }
        }
    }

    /**
     * Returns the next move, or empty if the cluster is balanced well enough.
     *
     * @param diskBytes the total size of a server's disks of a type; if it is 0 for any server, all count as equal
     * @param minBytes a server receives volumes only while it lacks at least this much
     * @param movable selects the volumes
     */
    public static Optional<VolumeStep.Move> next(
            ClusterView cluster,
            ToLongBiFunction<StorageServer, DiskType> diskBytes,
            long minBytes,
            Predicate<ReplicatedVolume> movable) {
        return cluster.servers().stream()
                .flatMap(server -> server.slots().keySet().stream())
                .distinct()
                .sorted()
                .flatMap(type -> new ShareBalance(cluster, type, diskBytes).next(minBytes, movable).stream())
                .findFirst();
    }

    private Optional<VolumeStep.Move> next(long minBytes, Predicate<ReplicatedVolume> movable) {
        double mean = capacities.keySet().stream().mapToLong(this::stored).sum()
                / capacities.values().stream().mapToDouble(Double::doubleValue).sum();
        List<StorageServer> emptiestFirst = capacities.keySet().stream()
                .sorted(Comparator.comparingDouble((StorageServer server) -> usage(server, 0))
                        .thenComparing(StorageServer::id))
                .toList();
        for (StorageServer target : emptiestFirst) {
            double share = mean * capacity(target);
            if (target.slots(type).free() == 0
                    || share - stored(target) < Math.max((double) minBytes, share * TOLERANCE)) continue;
            for (StorageServer source : emptiestFirst.reversed()) {
                Optional<Candidate> best = replicas.getOrDefault(source, List.of()).stream()
                        .filter(candidate -> improves(candidate, target) && movable.test(candidate.volume))
                        .max(Comparator.comparingLong(candidate -> candidate.replica.bytes()));
                if (best.isPresent()) {
                    return Optional.of(new VolumeStep.Move(
                            best.get().volume, best.get().replica, target, "is on a server with more than its share"));
                }
            }
        }
        return Optional.empty();
    }

    private boolean improves(Candidate candidate, StorageServer target) {
        ReplicatedVolume volume = candidate.volume;
        VolumeReplica replica = candidate.replica;
        return replica.liveFiles() > 0
                && usage(target, replica.bytes()) <= usage(replica.server(), -replica.bytes())
                && volume.conflict().isEmpty()
                && volume.replicas().size() == volume.placement().replicaCount()
                && PlacementFit.allowsMove(volume, replica, target);
    }

    private long stored(StorageServer server) {
        return stored.getOrDefault(server, 0L);
    }

    private double capacity(StorageServer server) {
        return capacities.getOrDefault(server, 1.0);
    }

    private double usage(StorageServer server, long moreBytes) {
        return (stored(server) + moreBytes) / capacity(server);
    }
}
