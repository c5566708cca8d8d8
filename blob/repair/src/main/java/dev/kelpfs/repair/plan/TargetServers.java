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
 * Candidate target servers, sorted within each rack. Placement validity depends only on the rack, so the planner checks
 * one server per rack instead of every server, which matters with a million volumes. Not thread-safe.
 */
final class TargetServers {
    private final Comparator<StorageServer> order;
    /** Sorted servers, keyed by data center and rack. */
    private final Map<List<String>, NavigableSet<StorageServer>> racks = new TreeMap<>(
            Comparator.comparing((List<String> rack) -> rack.getFirst()).thenComparing(List::getLast));

    /**
     * Creates the index.
     *
     * @param order sorts the best server first; must be a total order, and its sort keys may only be modified within
     *     {@link #change}
     */
    TargetServers(Collection<StorageServer> servers, Comparator<StorageServer> order) {
        this.order = order;
        for (StorageServer server : servers)
            racks.computeIfAbsent(rack(server), _ -> new TreeSet<>(order)).add(server);
    }

    private static List<String> rack(StorageServer server) {
        return List.of(server.dataCenter(), server.rack());
    }

    /** Runs an action that modifies a server's sort key, and repositions the server accordingly. */
    void change(StorageServer server, Runnable change) {
        NavigableSet<StorageServer> rack = racks.get(rack(server));
        boolean isKnown = rack != null && rack.remove(server);
        change.run();
        if (rack != null && isKnown) rack.add(server);
    }

    /** Returns the best server overall. */
    Optional<StorageServer> best() {
        return racks.values().stream()
                .filter(rack -> !rack.isEmpty())
                .map(NavigableSet::first)
                .min(order);
    }

    /**
     * Returns the best server for an additional replica of a volume.
     *
     * @param others the servers of the replicas being kept
     * @param isEligible filters the servers
     */
    Optional<StorageServer> best(
            ReplicaPlacement placement, List<StorageServer> others, Predicate<StorageServer> isEligible) {
        return racks.values().stream()
                .flatMap(rack -> rack.stream().filter(isEligible).findFirst().stream())
                .sorted(order)
                .filter(server -> fits(placement, others, server))
                .findFirst();
    }

    /** Returns all valid servers for an additional replica of a volume, rack by rack. */
    Stream<StorageServer> all(
            ReplicaPlacement placement, List<StorageServer> others, Predicate<StorageServer> isEligible) {
        return racks.values().stream()
                .filter(rack -> rack.stream()
                        .filter(isEligible)
                        .findFirst()
                        .filter(server -> fits(placement, others, server))
                        .isPresent())
                .flatMap(rack -> rack.stream().filter(isEligible));
    }

    private static boolean fits(ReplicaPlacement placement, List<StorageServer> others, StorageServer candidate) {
        if (others.isEmpty()) return true;
        List<StorageServer> combined = new ArrayList<>(others);
        combined.add(candidate);
        return PlacementFit.fits(placement, combined);
    }
}
