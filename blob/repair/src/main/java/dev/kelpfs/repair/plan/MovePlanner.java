package dev.kelpfs.repair.plan;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plans volume moves between servers. Each step assumes that the previous ones are complete. A volume is moved at most
 * once per plan, and only to servers that its replication allows. Has no side effects. Single use; not thread-safe.
 */
public final class MovePlanner {
    private final ClusterView cluster;
    private final Map<DiskType, DiskLoads> loads = new HashMap<>();
    private final Set<VolumeId> moved = new HashSet<>();
    private final List<VolumeStep> steps = new ArrayList<>();

    private record Candidate(ReplicatedVolume volume, VolumeReplica replica) {
        List<StorageServer> others() {
            return volume.replicas().stream()
                    .filter(other -> other != replica)
                    .map(VolumeReplica::server)
                    .toList();
        }
    }

    private MovePlanner(ClusterView cluster) {
        this.cluster = cluster;
    }

    /**
     * Plans moves until server usage is roughly even. A move is planned only if it leaves the source at least as full
     * as the target, so moves are never reversed.
     */
    public static List<VolumeStep> balance(ClusterView cluster, Predicate<ReplicatedVolume> selected) {
        MovePlanner planner = new MovePlanner(cluster);
        Set<DiskType> types = new HashSet<>();
        cluster.servers().forEach(server -> types.addAll(server.slots().keySet()));
        List<ReplicatedVolume> volumes =
                cluster.volumes().stream().filter(selected).toList();
        for (DiskType type : types.stream().sorted().toList()) {
            int before;
            do {
                // Repeat until no progress is made: earlier moves may free up a target for a volume that had none.
                before = planner.steps.size();
                planner.balance(type, volumes);
            } while (planner.steps.size() > before);
        }
        return planner.steps;
    }

    /**
     * Plans the evacuation of a server. Surplus replicas are removed instead of moved. Volumes with no possible target
     * are reported as stuck.
     */
    public static List<VolumeStep> evacuate(
            ClusterView cluster, StorageServer leaving, Predicate<StorageServer> targets) {
        MovePlanner planner = new MovePlanner(cluster);
        for (ReplicatedVolume volume : cluster.volumes()) {
            volume.replicas().stream()
                    .filter(candidate -> candidate.server().id().equals(leaving.id()))
                    .findFirst()
                    .ifPresent(local ->
                            planner.steps.add(planner.evacuateReplica(new Candidate(volume, local), leaving, targets)));
        }
        return planner.steps;
    }

    private VolumeStep evacuateReplica(Candidate candidate, StorageServer leaving, Predicate<StorageServer> targets) {
        ReplicatedVolume volume = candidate.volume;
        List<VolumeReplica> others = volume.replicas().stream()
                .filter(other -> other != candidate.replica)
                .toList();
        // Only drop this replica if the others are trustworthy: conflicting replicas may hold different files, and a
        // read-only one may be left over from an interrupted move.
        boolean areComplete = volume.conflict().isEmpty() && others.stream().noneMatch(VolumeReplica::readOnly);
        if (areComplete
                && others.size() == volume.placement().replicaCount()
                && PlacementFit.fits(volume.placement(), candidate.others())) {
            return new VolumeStep.Trim(
                    volume,
                    candidate.replica,
                    others,
                    "is being evacuated from " + leaving + " and has enough other replicas");
        }
        DiskLoads disks = loads(candidate.replica.diskType());
        return target(candidate, server -> targets.test(server) && disks.hasFreeSlot(server))
                .map(target -> move(candidate, target, "is being evacuated from " + leaving))
                .orElseGet(() -> new VolumeStep.Stuck(
                        volume,
                        "cannot be evacuated from " + leaving
                                + ": no other server with free slots satisfies its replication;"
                                + " free slots with volume.deleteEmpty, raise -max, or add a server"));
    }

    /** Balances one disk type greedily, always moving from the fullest server that still has a movable volume. */
    private void balance(DiskType type, List<ReplicatedVolume> volumes) {
        DiskLoads disks = loads(type);
        Map<String, Queue<Candidate>> replicas = new HashMap<>();
        for (ReplicatedVolume volume : volumes) {
            if (moved.contains(volume.id())) continue;
            for (VolumeReplica replica : volume.replicas()) {
                if (!replica.diskType().equals(type) || replica.tiered()) continue;
                replicas.computeIfAbsent(replica.server().id(), _ -> new ArrayDeque<>())
                        .add(new Candidate(volume, replica));
            }
        }
        NavigableSet<StorageServer> sources =
                new TreeSet<>(Comparator.comparingDouble((StorageServer server) -> -disks.usage(server, 0))
                        .thenComparing(StorageServer::id));
        cluster.servers().stream()
                .filter(server ->
                        replicas.containsKey(server.id()) && server.slots(type).max() > 0)
                .forEach(sources::add);
        while (!sources.isEmpty()) {
            StorageServer source = sources.pollFirst();
            Optional<VolumeStep.Move> step = next(source, disks, Objects.requireNonNull(replicas.get(source.id())));
            if (step.isEmpty()) continue;
            StorageServer target = step.get().target();
            boolean isSource = sources.remove(target);
            disks.move(source, target);
            sources.add(source);
            if (isSource) sources.add(target);
            moved.add(step.get().volume().id());
            steps.add(step.get());
        }
    }

    /**
     * Returns the next volume move away from the given server.
     *
     * @param replicas the server's candidate replicas; examined replicas are removed from the queue
     */
    private Optional<VolumeStep.Move> next(StorageServer source, DiskLoads disks, Queue<Candidate> replicas) {
        // Never overfill the target, even if the source is over capacity.
        double maxTargetUsage = Math.min(1, disks.usage(source, -1));
        if (disks.targets
                .best()
                .filter(server -> disks.usage(server, 1) <= maxTargetUsage)
                .isEmpty()) return Optional.empty();
        for (Candidate candidate = replicas.poll(); candidate != null; candidate = replicas.poll()) {
            if (moved.contains(candidate.volume.id())) continue;
            Optional<StorageServer> target =
                    target(candidate, _ -> true).filter(server -> disks.usage(server, 1) <= maxTargetUsage);
            if (target.isEmpty()) continue;
            return Optional.of(new VolumeStep.Move(
                    candidate.volume, candidate.replica, target.get(), "is on an overutilized server"));
        }
        return Optional.empty();
    }

    private VolumeStep move(Candidate candidate, StorageServer target, String reason) {
        loads(candidate.replica.diskType()).move(candidate.replica.server(), target);
        return new VolumeStep.Move(candidate.volume, candidate.replica, target, reason);
    }

    /** Returns the least-used server that a replica may move to. */
    private Optional<StorageServer> target(Candidate candidate, Predicate<StorageServer> isEligible) {
        return loads(candidate.replica.diskType())
                .targets
                .best(
                        candidate.volume.placement(),
                        candidate.others(),
                        server -> isEligible.test(server)
                                && PlacementFit.allowsMove(candidate.volume, candidate.replica, server));
    }

    private DiskLoads loads(DiskType type) {
        return loads.computeIfAbsent(type, _ -> new DiskLoads(type, cluster.servers()));
    }
}
