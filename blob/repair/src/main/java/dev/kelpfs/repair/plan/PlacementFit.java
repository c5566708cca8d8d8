package dev.kelpfs.repair.plan;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ServerPlace;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks replica locations against a replication setting {@code xyz}: {@code z + 1} servers in one rack, one in each of
 * {@code y} other racks in the same data center, and one in each of {@code x} other data centers. Stateless.
 *
 * <p>SeaweedFS's repair is less strict and may leave two of three replicas in one rack.
 */
public final class PlacementFit {
    private PlacementFit() {}

    /** Returns whether these servers form a valid complete or partial placement for a volume's replicas. */
    public static boolean fits(ReplicaPlacement placement, Collection<? extends ServerPlace> servers) {
        if (servers.size() <= 1) return true;
        if (servers.size() == 2) {
            // Fast path: most volumes have two replicas, and a master checks all volumes at startup.
            Iterator<? extends ServerPlace> both = servers.iterator();
            return fits(placement, both.next(), both.next());
        }
        if (servers.stream().map(ServerPlace::id).distinct().count() != servers.size()) return false;
        Map<String, List<ServerPlace>> centers = servers.stream()
                .collect(Collectors.groupingBy(
                        ServerPlace::dataCenter, Collectors.mapping(server -> server, Collectors.toList())));
        if (centers.size() > placement.otherDataCenters() + 1) return false;
        return centers.keySet().stream().anyMatch(main -> fits(placement, centers, main));
    }

    /**
     * Returns whether a replica may move to a server: the placement must hold, and the volume must not end up on fewer
     * machines, since the servers of one machine fail together.
     */
    static boolean allowsMove(ReplicatedVolume volume, VolumeReplica replica, StorageServer target) {
        List<StorageServer> after = volume.replicas().stream()
                .map(each -> each == replica ? target : each.server())
                .toList();
        return !volume.isOn(target) && fits(volume.placement(), after) && hosts(after) >= hosts(volume.servers());
    }

    private static long hosts(List<StorageServer> servers) {
        return servers.stream().map(StorageServer::host).distinct().count();
    }

    /**
     * Returns why these servers cannot hold all replicas of a volume regardless of free space, or empty if they can.
     */
    public static Optional<String> shortfall(ReplicaPlacement placement, Collection<StorageServer> servers) {
        Map<String, Map<String, Long>> racks = servers.stream()
                .collect(Collectors.groupingBy(
                        StorageServer::dataCenter, Collectors.groupingBy(StorageServer::rack, Collectors.counting())));
        String needs = "replication " + placement + " needs ";
        if (racks.size() <= placement.otherDataCenters()) {
            return Optional.of(
                    needs + (placement.otherDataCenters() + 1) + " data centers, but the cluster has " + racks.size());
        }
        boolean isPossible = racks.values().stream()
                .anyMatch(center -> center.size() > placement.otherRacks()
                        && center.values().stream().anyMatch(count -> count > placement.otherServers()));
        return isPossible
                ? Optional.empty()
                : Optional.of(needs + (placement.otherRacks() + 1) + " racks in one data center, with "
                        + (placement.otherServers() + 1) + " servers in one of those racks");
    }

    private static boolean fits(ReplicaPlacement placement, ServerPlace one, ServerPlace other) {
        if (one.id().equals(other.id())) return false;
        if (!one.dataCenter().equals(other.dataCenter())) return placement.otherDataCenters() > 0;
        return one.rack().equals(other.rack()) ? placement.otherServers() > 0 : placement.otherRacks() > 0;
    }

    private static boolean fits(ReplicaPlacement placement, Map<String, List<ServerPlace>> centers, String mainCenter) {
        boolean othersHoldOne = centers.entrySet().stream()
                .allMatch(center ->
                        center.getKey().equals(mainCenter) || center.getValue().size() == 1);
        if (!othersHoldOne) return false;
        Map<String, Integer> racks = new HashMap<>();
        centers.getOrDefault(mainCenter, List.of()).forEach(server -> racks.merge(server.rack(), 1, Integer::sum));
        if (racks.size() > placement.otherRacks() + 1) return false;
        // At most one rack, the main one, may have more than one replica.
        long crowded = racks.values().stream().filter(count -> count > 1).count();
        return crowded <= 1 && racks.values().stream().allMatch(count -> count <= placement.otherServers() + 1);
    }
}
