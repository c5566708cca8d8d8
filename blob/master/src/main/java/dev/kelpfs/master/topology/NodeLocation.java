package dev.kelpfs.master.topology;

import dev.kelpfs.repair.cluster.ServerPlace;
import java.util.Comparator;

/**
 * A volume server's addresses and position in the topology.
 *
 * @param nodeId unique server id
 * @param url {@code host:port} of its HTTP listener
 * @param publicUrl the address used by clients outside the cluster
 */
public record NodeLocation(String nodeId, String url, String publicUrl, int grpcPort, String dataCenter, String rack)
        implements ServerPlace {
    /** Orders by data center, rack and address. */
    static final Comparator<NodeLocation> BY_PLACE = Comparator.comparing(NodeLocation::dataCenter)
            .thenComparing(NodeLocation::rack)
            .thenComparing(NodeLocation::url);

    @Override
    public String id() {
        return nodeId;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NodeLocation that
                && nodeId.equals(that.nodeId)
                && url.equals(that.url)
                && publicUrl.equals(that.publicUrl)
                && grpcPort == that.grpcPort
                && dataCenter.equals(that.dataCenter)
                && rack.equals(that.rack);
    }

    @Override
    public int hashCode() {
        return nodeId.hashCode();
    }
}
