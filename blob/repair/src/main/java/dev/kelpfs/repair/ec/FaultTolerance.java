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
 * The number of servers, racks or data centers that can fail simultaneously, in the worst case, without making a volume
 * unreadable. Immutable.
 */
public record FaultTolerance(int servers, int racks, int dataCenters) {
    /**
     * Computes the fault tolerance of a replicated volume, which needs one surviving replica.
     *
     * @param placement the volume's replication setting, used as a lower bound because some replicas may be offline
     */
    static FaultTolerance ofReplicas(Collection<StorageServer> holders, ReplicaPlacement placement) {
        return new FaultTolerance(
                Math.max(groups(holders, StorageServer::toString), placement.replicaCount()) - 1,
                Math.max(
                        groups(holders, StorageServer::rackName) - 1,
                        placement.otherRacks() + placement.otherDataCenters()),
                Math.max(groups(holders, StorageServer::dataCenter) - 1, placement.otherDataCenters()));
    }

    private static int groups(Collection<StorageServer> servers, Function<StorageServer, String> group) {
        return (int) servers.stream().map(group).distinct().count();
    }

    /**
     * Computes the tolerance of an erasure-coded volume, which needs as many surviving shards as it has data shards.
     */
    static FaultTolerance ofShards(VolumeShards volume, Collection<StorageServer> servers) {
        return new FaultTolerance(
                toleratedFailures(volume, servers, StorageServer::toString),
                toleratedFailures(volume, servers, StorageServer::rackName),
                toleratedFailures(volume, servers, StorageServer::dataCenter));
    }

    private static int toleratedFailures(
            VolumeShards volume, Collection<StorageServer> servers, Function<StorageServer, String> group) {
        Map<String, Integer> shards = new HashMap<>();
        for (StorageServer server : servers)
            shards.merge(group.apply(server), Integer.bitCount(volume.on(server.address())), Integer::sum);
        List<Integer> largestFirst = new ArrayList<>(shards.values());
        largestFirst.sort(Collections.reverseOrder());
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
        return servers >= other.servers && racks >= other.racks && dataCenters >= other.dataCenters;
    }

    /** Returns text that completes {@code tolerates the loss of ...}. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (servers > 0) parts.add(count(servers, "server"));
        if (racks > 0) parts.add(count(racks, "rack"));
        if (dataCenters > 0) parts.add(count(dataCenters, "data center"));
        return parts.isEmpty() ? "no server" : String.join(" or ", parts);
    }

    private static String count(int number, String what) {
        return "any " + number + " " + what + (number == 1 ? "" : "s");
    }
}
