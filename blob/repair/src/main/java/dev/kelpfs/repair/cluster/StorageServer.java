package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.DataNodeInfo;
import java.util.Map;

/**
 * A volume server and its free slots.
 *
 * @param id the server's id on the master, usually {@code host:port}
 * @param slots slots by disk type
 */
public record StorageServer(
        String id, ServerAddress address, String dataCenter, String rack, Map<DiskType, Slots> slots)
        implements ServerPlace {
    public StorageServer {
        slots = Map.copyOf(slots);
    }

    /** Maximum and current number of volumes. */
    public record Slots(long max, long used) {
        static final Slots NONE = new Slots(0, 0);

        public long free() {
            return Math.max(0, max - used);
        }
    }

    /**
     * Parses a server's address from its entry in the master's topology.
     *
     * @throws IllegalArgumentException if the address cannot be parsed
     */
    public static ServerAddress address(DataNodeInfo node) {
        return ServerAddress.parse(node.getAddress().isEmpty() ? node.getId() : node.getAddress(), node.getGrpcPort());
    }

    public Slots slots(DiskType type) {
        return slots.getOrDefault(type, Slots.NONE);
    }

    /** Returns the host name. Servers on the same host fail together. */
    public String host() {
        return address.host();
    }

    /** Returns the id, for use in messages. */
    @Override
    public String toString() {
        return id;
    }
}
