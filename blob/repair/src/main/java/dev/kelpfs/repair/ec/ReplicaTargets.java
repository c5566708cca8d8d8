package dev.kelpfs.repair.ec;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.plan.PlacementFit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Chooses the servers for the replicas of a volume that is being decoded. The first must hold shards, since it decodes
 * them. The others are on different machines if possible, and preferably hold shards too. Has no side effects.
 */
public final class ReplicaTargets {
    private static final List<ReplicaPlacement> TWO_REPLICAS =
            Stream.of("001", "010", "100").map(ReplicaPlacement::parse).toList();

    private final VolumeShards volume;
    private final List<StorageServer> candidates;

    public ReplicaTargets(ClusterView cluster, VolumeShards volume) {
        this.volume = volume;
        Map<ServerAddress, DiskType> types = new HashMap<>();
        for (DiskShards shards : cluster.diskShards()) {
            if (shards.volume().equals(volume.id()))
                types.put(shards.server().address(), new DiskType(shards.info().getDiskType()));
        }
        DiskType usual = types.values().stream().findFirst().orElse(DiskType.HDD);
        ToLongFunction<StorageServer> free = server ->
                server.slots(types.getOrDefault(server.address(), usual)).free();
        this.candidates = cluster.servers().stream()
                .filter(server ->
                        free.applyAsLong(server) > 0 && !volume.outdated().contains(server.address()))
                .sorted(Comparator.comparing((StorageServer server) -> !holdsShards(server))
                        .thenComparingLong(server -> -free.applyAsLong(server))
                        .thenComparing(StorageServer::id))
                .toList();
    }

    private boolean holdsShards(StorageServer server) {
        return volume.on(server.address()) != 0;
    }

    /** Returns servers for all replicas, or for as many as can be placed. */
    public List<StorageServer> of(ReplicaPlacement placement) {
        List<StorageServer> best = List.of();
        for (StorageServer first : candidates) {
            if (!holdsShards(first) || best.size() == placement.replicaCount()) break;
            List<StorageServer> chosen = completing(List.of(first), placement);
            if (chosen.size() > best.size()) best = chosen;
        }
        return best;
    }

    /** Returns whether all replicas can be placed. */
    public boolean fit(ReplicaPlacement placement) {
        return of(placement).size() == placement.replicaCount();
    }

    /** Returns the given servers, followed by those for as many further replicas as are required and can be placed. */
    List<StorageServer> completing(List<StorageServer> existing, ReplicaPlacement placement) {
        List<StorageServer> chosen = new ArrayList<>(existing);
        while (chosen.size() < placement.replicaCount()) {
            Optional<StorageServer> next = candidates.stream()
                    .filter(server ->
                            chosen.stream().noneMatch(other -> other.id().equals(server.id())))
                    .filter(server -> PlacementFit.fits(
                            placement,
                            Stream.concat(chosen.stream(), Stream.of(server)).toList()))
                    .min(Comparator.comparing(server ->
                            chosen.stream().anyMatch(other -> other.host().equals(server.host()))));
            if (next.isEmpty()) break;
            chosen.add(next.get());
        }
        return chosen;
    }

    /** Returns a replication with two replicas that can be placed, or empty if there is none. */
    Optional<ReplicaPlacement> twoReplicas() {
        return TWO_REPLICAS.stream().filter(this::fit).findFirst();
    }
}
