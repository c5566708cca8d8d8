package dev.kelpfs.master.rpc;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.wire.kelp.VolumeHolders;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the list of the servers that have or may have files of a volume. */
public final class HoldersResponse {
    private HoldersResponse() {}

    /** Lists the servers that serve a volume together with its other holders. */
    public static VolumeHolders of(LiveTopology topology, VolumeId volume, VolumeLocator.Holders others) {
        Map<String, NodeLocation> connected = new TreeMap<>();
        topology.locate(volume)
                .ifPresent(found -> found.locations().forEach(node -> connected.put(node.nodeId(), node)));
        others.notServing().forEach(id -> topology.location(id).ifPresent(node -> connected.put(id, node)));
        VolumeHolders.Builder holders = VolumeHolders.newBuilder();
        connected
                .values()
                .forEach(node -> holders.addConnected(
                        ServerAddress.parse(node.url(), node.grpcPort()).withBothPorts()));
        Stream.of(others.absent(), others.notServing(), others.incomplete())
                .flatMap(List::stream)
                .filter(id -> !connected.containsKey(id))
                .distinct()
                .forEach(holders::addUnavailable);
        return holders.build();
    }
}
