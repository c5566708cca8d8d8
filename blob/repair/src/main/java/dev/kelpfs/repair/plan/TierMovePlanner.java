package dev.kelpfs.repair.plan;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Plans to move volumes to another disk type or data center, one replica of each volume per plan. A volume is started only
 * if all its replicas fit. Has no side effects.
 *
 * @param fromDataCenter empty for all, and likewise {@code toDataCenter}
 */
public record TierMovePlanner(DiskType from, DiskType to, String fromDataCenter, String toDataCenter) {
    /**
     * Creates a planner.
     *
     * @throws IllegalArgumentException if the destination is also a source
     */
    public TierMovePlanner {
        if (from.equals(to)
                && (fromDataCenter.isEmpty() || toDataCenter.isEmpty() || fromDataCenter.equals(toDataCenter))) {
            throw new IllegalArgumentException("the source and the destination must differ in disk type or data center,"
                    + " but both are " + to.readable());
        }
    }

    /** Plans the next move of every selected volume. */
    public List<VolumeStep> plan(ClusterView cluster, Predicate<ReplicatedVolume> selected) {
        DiskLoads disks = new DiskLoads(to, cluster.servers());
        return cluster.volumes().stream()
                .filter(volume -> volume.replicas().stream().anyMatch(this::isSource) && selected.test(volume))
                .map(volume -> next(volume, disks))
                .toList();
    }

    private boolean isSource(VolumeReplica replica) {
        return replica.diskType().equals(from) && isIn(fromDataCenter, replica.server());
    }

    private static boolean isIn(String dataCenter, StorageServer server) {
        return dataCenter.isEmpty() || dataCenter.equals(server.dataCenter());
    }

    private VolumeStep next(ReplicatedVolume volume, DiskLoads disks) {
        if (!volume.conflict().isEmpty())
            return new VolumeStep.Stuck(volume, "has conflicting replicas: " + volume.conflict());
        List<StorageServer> placed = new ArrayList<>(volume.replicas().stream()
                .filter(replica -> !isSource(replica))
                .map(VolumeReplica::server)
                .toList());
        List<VolumeReplica> sources =
                volume.replicas().stream().filter(this::isSource).toList();
        // An interrupted move leaves its source behind.
        if (placed.size() >= volume.placement().replicaCount()) {
            return new VolumeStep.Trim(
                    volume,
                    sources.getFirst(),
                    volume.replicas().stream()
                            .filter(replica -> !isSource(replica))
                            .toList(),
                    "already has all its replicas at the destination");
        }
        List<VolumeStep.Move> moves = new ArrayList<>();
        for (VolumeReplica source :
                sources.subList(0, Math.min(sources.size(), volume.placement().replicaCount() - placed.size()))) {
            Predicate<StorageServer> isEligible =
                    server -> isIn(toDataCenter, server) && disks.hasFreeSlot(server) && !placed.contains(server);
            Optional<StorageServer> target = disks.targets
                    .best(volume.placement(), placed, isEligible.and(source.server()::equals))
                    .or(() -> disks.targets.best(
                            volume.placement(),
                            placed,
                            isEligible
                                    .and(server -> !volume.isOn(server))
                                    .and(server -> placed.stream()
                                            .noneMatch(other -> other.host().equals(server.host())))))
                    .or(() -> disks.targets.best(
                            volume.placement(), placed, isEligible.and(server -> !volume.isOn(server))));
            if (target.isEmpty()) {
                return new VolumeStep.Stuck(
                        volume,
                        "cannot be moved: too few servers with free " + to.readable()
                                + " slots satisfy its replication");
            }
            placed.add(target.get());
            moves.add(new VolumeStep.Move(volume, source, target.get(), to, "belongs on " + to.readable() + " disks"));
        }
        moves.forEach(move -> disks.add(move.target()));
        return moves.getFirst();
    }
}
