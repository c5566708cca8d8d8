package dev.kelpfs.repair.plan;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.repair.cluster.StorageServer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Servers that may take copies, sorted in each rack. Whether another copy of a volume may lie on a server depends on its rack only, so a
 * plan for a million volumes need not try each server for each of them. Not safe for use by several threads.
 */
final class TargetServers {
    private final Comparator<StorageServer> order;
    /** By data center and rack. */
    private final Map<List<String>, NavigableSet<StorageServer>> racks = new TreeMap<>(
            Comparator.comparing((List<String> rack) -> rack.getFirst()).thenComparing(List::getLast));

    /** @param order the best first; equal only for the same server. What it depends on is changed in {@link #change} only */
    TargetServers(Collection<StorageServer> servers, Comparator<StorageServer> order) {
        this.order = order;
        for (StorageServer server : servers) racks.computeIfAbsent(rack(server), _ -> new TreeSet<>(order)).add(server);
    }

    private static List<String> rack(StorageServer server) {
        return List.of(server.dataCenter(), server.rack());
    }

    /** Runs what changes the place of a server in the order. */
    void change(StorageServer server, Runnable change) {
        NavigableSet<StorageServer> rack = racks.get(rack(server));
        boolean isKnown = rack != null && rack.remove(server);
        change.run();
        if (rack != null && isKnown) rack.add(server);
    }

    /** The best server of all. */
    Optional<StorageServer> best() {
        return racks.values().stream().filter(rack -> !rack.isEmpty()).map(NavigableSet::first).min(order);
    }

    /**
     * The best server for another copy of a volume.
     *
     * @param others the servers of the copies that the volume keeps
     * @param isPossible selects the servers
     */
    Optional<StorageServer> best(ReplicaPlacement placement, List<StorageServer> others, Predicate<StorageServer> isPossible) {
        return racks.values().stream()
                .flatMap(rack -> rack.stream().filter(isPossible).findFirst().stream())
                .sorted(order)
                .filter(server -> fits(placement, others, server))
                .findFirst();
    }

    /** All servers for another copy of a volume, rack by rack. */
    Stream<StorageServer> all(ReplicaPlacement placement, List<StorageServer> others, Predicate<StorageServer> isPossible) {
        return racks.values().stream()
                .filter(rack -> rack.stream().filter(isPossible).findFirst().filter(server -> fits(placement, others, server)).isPresent())
                .flatMap(rack -> rack.stream().filter(isPossible));
    }

    private static boolean fits(ReplicaPlacement placement, List<StorageServer> others, StorageServer another) {
        if (others.isEmpty()) return true;
        List<StorageServer> then = new ArrayList<>(others);
        then.add(another);
        return PlacementFit.fits(placement, then);
    }
}
