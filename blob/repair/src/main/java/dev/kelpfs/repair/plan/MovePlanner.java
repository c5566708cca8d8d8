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

    private record Copy(ReplicatedVolume volume, VolumeReplica replica) {
        List<StorageServer> others() {
            return volume.replicas().stream().filter(other -> other != replica).map(VolumeReplica::server).toList();
        }
    }

    private MovePlanner(ClusterView cluster) {
        this.cluster = cluster;
    }

    /**
     * Plans moves until server usage is roughly even. A move is planned only if it leaves the source at least as full
     * as the target, so moves are never reversed.
     */
    public static List<VolumeStep> balance(ClusterView cluster, Predicate<ReplicatedVolume> wanted) {
        MovePlanner planner = new MovePlanner(cluster);
        Set<DiskType> types = new HashSet<>();
        cluster.servers().forEach(server -> types.addAll(server.slots().keySet()));
        List<ReplicatedVolume> volumes = cluster.volumes().stream().filter(wanted).toList();
        for (DiskType type : types.stream().sorted().toList()) {
            int before;
            do {
                // A volume that could not be moved in one round may have a target in the next.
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
    public static List<VolumeStep> evacuate(ClusterView cluster, StorageServer leaving, Predicate<StorageServer> targets) {
        MovePlanner planner = new MovePlanner(cluster);
        for (ReplicatedVolume volume : cluster.volumes()) {
            volume.replicas().stream().filter(copy -> copy.server().id().equals(leaving.id())).findFirst()
                    .ifPresent(here -> planner.steps.add(planner.leave(new Copy(volume, here), leaving, targets)));
        }
        return planner.steps;
    }

    private VolumeStep leave(Copy copy, StorageServer leaving, Predicate<StorageServer> targets) {
        ReplicatedVolume volume = copy.volume;
        List<VolumeReplica> others = volume.replicas().stream().filter(other -> other != copy.replica).toList();
        // Conflicting replicas may hold different files. A read-only replica may be left over from an interrupted move.
        boolean areComplete = volume.contradiction().isEmpty() && others.stream().noneMatch(VolumeReplica::readOnly);
        if (areComplete && others.size() == volume.placement().copies() && PlacementFit.fits(volume.placement(), copy.others())) {
            return new VolumeStep.Trim(volume, copy.replica, others, "is being evacuated from " + leaving + " and has enough other replicas");
        }
        DiskLoads disks = loads(copy.replica.diskType());
        return target(copy, server -> targets.test(server) && disks.hasRoom(server))
                .map(target -> move(copy, target, "is being evacuated from " + leaving))
                .orElseGet(() -> new VolumeStep.Stuck(volume, "cannot be evacuated from " + leaving + ": no other server with free slots satisfies its replication;" + " free slots with volume.deleteEmpty, raise -max, or add a server"));
    }

    /** Always moves from the fullest server that still has a movable volume. */
    private void balance(DiskType type, List<ReplicatedVolume> volumes) {
        DiskLoads disks = loads(type);
        Map<String, Queue<Copy>> copies = new HashMap<>();
        for (ReplicatedVolume volume : volumes) {
            if (moved.contains(volume.id())) continue;
            for (VolumeReplica replica : volume.replicas()) {
                if (!replica.diskType().equals(type) || replica.tiered()) continue;
                copies.computeIfAbsent(replica.server().id(), _ -> new ArrayDeque<>()).add(new Copy(volume, replica));
            }
        }
        NavigableSet<StorageServer> sources = new TreeSet<>(
                Comparator.comparingDouble((StorageServer server) -> -disks.share(server, 0)).thenComparing(StorageServer::id));
        cluster.servers().stream().filter(server -> copies.containsKey(server.id()) && server.slots(type).most() > 0).forEach(sources::add);
        while (!sources.isEmpty()) {
            StorageServer source = sources.pollFirst();
            Optional<VolumeStep.Move> step = next(source, disks, Objects.requireNonNull(copies.get(source.id())));
            if (step.isEmpty()) continue;
            StorageServer target = step.get().target();
            boolean gives = sources.remove(target);
            disks.move(source, target);
            sources.add(source);
            if (gives) sources.add(target);
            moved.add(step.get().volume().id());
            steps.add(step.get());
        }
    }

    /**
     * Returns the next move off a server.
     *
     * @param replicas the server's candidate replicas; those examined are removed from the queue
     */
    private Optional<VolumeStep.Move> next(StorageServer source, DiskLoads disks, Queue<Copy> copies) {
        // An over-capacity source is no reason to overfill another server.
        double least = Math.min(1, disks.share(source, -1));
        if (disks.targets.best().filter(server -> disks.share(server, 1) <= least).isEmpty()) return Optional.empty();
        for (Copy copy = copies.poll(); copy != null; copy = copies.poll()) {
            if (moved.contains(copy.volume.id())) continue;
            Optional<StorageServer> target = target(copy, _ -> true).filter(server -> disks.share(server, 1) <= least);
            if (target.isEmpty()) continue;
            return Optional.of(new VolumeStep.Move(
                    copy.volume, copy.replica, target.get(), "is on a server with higher usage than others"));
        }
        return Optional.empty();
    }

    private VolumeStep move(Copy copy, StorageServer target, String reason) {
        loads(copy.replica.diskType()).move(copy.replica.server(), target);
        return new VolumeStep.Move(copy.volume, copy.replica, target, reason);
    }

    /** Returns the least-used server that a replica may move to. */
    private Optional<StorageServer> target(Copy copy, Predicate<StorageServer> isPossible) {
        return loads(copy.replica.diskType()).targets.best(
                copy.volume.placement(), copy.others(), server -> !copy.volume.isOn(server) && isPossible.test(server));
    }

    private DiskLoads loads(DiskType type) {
        return loads.computeIfAbsent(type, _ -> new DiskLoads(type, cluster.servers()));
    }
}
