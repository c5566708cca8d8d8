package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The number of servers, machines, racks or data centers that can fail simultaneously, in the worst case, without making a volume
 * unreadable. Immutable.
 *
 * @param hosts the number of machines, each of which may run several servers
 */
public record FaultTolerance(int servers, int hosts, int racks, int dataCenters) {
    /** Computes the fault tolerance of the given replicas, one of which must survive. */
    public static FaultTolerance ofReplicas(Collection<StorageServer> holders) {
        return new FaultTolerance(
                holders.size() - 1,
                groups(holders, StorageServer::host) - 1,
                groups(holders, StorageServer::rackName) - 1,
                groups(holders, StorageServer::dataCenter) - 1);
    }

    /** Returns the fault tolerance that a replication setting provides. Replicas go to different machines if there are enough. */
    public static FaultTolerance ofPlacement(ReplicaPlacement placement, Collection<StorageServer> servers) {
        return new FaultTolerance(
                placement.replicaCount() - 1,
                Math.clamp(groups(servers, StorageServer::host), 1, placement.replicaCount()) - 1,
                placement.otherRacks() + placement.otherDataCenters(),
                placement.otherDataCenters());
    }

    /** Returns the higher of two tolerances in each failure domain. */
    public FaultTolerance max(FaultTolerance other) {
        return new FaultTolerance(
                Math.max(servers, other.servers),
                Math.max(hosts, other.hosts),
                Math.max(racks, other.racks),
                Math.max(dataCenters, other.dataCenters));
    }

    /** Returns the lower of two tolerances in each failure domain. */
    FaultTolerance min(FaultTolerance other) {
        return new FaultTolerance(
                Math.min(servers, other.servers),
                Math.min(hosts, other.hosts),
                Math.min(racks, other.racks),
                Math.min(dataCenters, other.dataCenters));
    }

    private static int groups(Collection<StorageServer> servers, Function<StorageServer, String> group) {
        return (int) servers.stream().map(group).distinct().count();
    }

    /**
     * Computes the tolerance of an erasure-coded volume, which needs as many surviving shards as it has data shards.
     */
    public static FaultTolerance ofShards(VolumeShards volume, Collection<StorageServer> servers) {
        return new FaultTolerance(
                toleratedFailures(volume, servers, StorageServer::toString),
                toleratedFailures(volume, servers, StorageServer::host),
                toleratedFailures(volume, servers, StorageServer::rackName),
                toleratedFailures(volume, servers, StorageServer::dataCenter));
    }

    private static int toleratedFailures(
            VolumeShards volume, Collection<StorageServer> servers, Function<StorageServer, String> group) {
        Map<String, Integer> shards = new HashMap<>();
        for (StorageServer server : servers)
            shards.merge(group.apply(server), volume.on(server.address()), (one, more) -> one | more);
        // A shard with copies in two groups counts for both, which errs on the safe side.
        List<Integer> largestFirst = shards.values().stream()
                .map(Integer::bitCount)
                .sorted(Collections.reverseOrder())
                .toList();
        int spare = volume.ratio().parity() - Integer.bitCount(volume.missing());
        int lost = 0;
        for (int count : largestFirst) {
            spare -= count;
            if (spare < 0 || count == 0) break;
            lost++;
        }
        return lost;
    }

    /** Returns whether this fault tolerance is at least as high as {@code other} for every failure domain. */
    public boolean covers(FaultTolerance other) {
        return servers >= other.servers
                && hosts >= other.hosts
                && racks >= other.racks
                && dataCenters >= other.dataCenters;
    }

    /** Returns text that completes {@code tolerates the loss of ...}. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (servers > 0) parts.add(count(servers, "server"));
        if (hosts > 0 && hosts < servers) parts.add(count(hosts, "machine"));
        if (racks > 0) parts.add(count(racks, "rack"));
        if (dataCenters > 0) parts.add(count(dataCenters, "data center"));
        return parts.isEmpty() ? "no server" : String.join(" or ", parts);
    }

    private static String count(int number, String what) {
        return "any " + number + " " + what + (number == 1 ? "" : "s");
    }
}
