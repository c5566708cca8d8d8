package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import java.util.HashMap;
import java.util.Map;

/**
 * A volume server and its free slots.
 *
 * @param id the server's id on the master, usually {@code host:port}
 * @param slots slots by disk type
 * @param shards number of EC shards it holds
 * @param freeShards number of additional shards it can hold
 */
public record StorageServer(
        String id,
        ServerAddress address,
        String dataCenter,
        String rack,
        Map<DiskType, Slots> slots,
        long shards,
        long freeShards)
        implements ServerPlace {
    /** Number of shards that fit in one volume slot. */
    private static final int SHARDS_PER_SLOT = 10;

    public StorageServer {
        slots = Map.copyOf(slots);
    }

    /** Creates a server without capacity for shards. */
    public StorageServer(String id, ServerAddress address, String dataCenter, String rack, Map<DiskType, Slots> slots) {
        this(id, address, dataCenter, rack, slots, 0, 0);
    }

    /** Maximum and current number of volumes. */
    public record Slots(long max, long used) {
        static final Slots NONE = new Slots(0, 0);

        public long free() {
            return Math.max(0, max - used);
        }
    }

    /**
     * Creates a server from its entry in the master's topology.
     *
     * @throws IllegalArgumentException if the address cannot be parsed
     */
    public static StorageServer of(String dataCenter, String rack, DataNodeInfo node) {
        Map<DiskType, Slots> slots = new HashMap<>();
        long shards = 0;
        long freeShards = 0;
        for (Map.Entry<String, DiskInfo> entry : node.getDiskInfosMap().entrySet()) {
            DiskInfo disk = entry.getValue();
            long max = disk.getMaxVolumeCount();
            slots.put(
                    new DiskType(entry.getKey()),
                    new Slots(max, Math.max(max - disk.getFreeVolumeCount(), disk.getVolumeCount())));
            long diskShards = disk.getEcShardInfosList().stream()
                    .mapToLong(info -> Integer.bitCount(info.getEcIndexBits()))
                    .sum();
            shards += diskShards;
            freeShards += Math.max(0, (max - disk.getVolumeCount()) * SHARDS_PER_SLOT - diskShards);
        }
        ServerAddress address =
                ServerAddress.parse(node.getAddress().isEmpty() ? node.getId() : node.getAddress(), node.getGrpcPort());
        return new StorageServer(node.getId(), address, dataCenter, rack, slots, shards, freeShards);
    }

    /** Returns whether the name matches this server's id or address; the gRPC port is optional. */
    public boolean isNamed(String name) {
        return id.equals(name)
                || ServerAddress.tryParse(name).filter(address::isSameServer).isPresent();
    }

    /** Returns the fraction of shard slots in use. */
    public double shardUsage() {
        return shards + freeShards == 0 ? 1 : (double) shards / (shards + freeShards);
    }

    /** Returns a copy that holds more shards, or fewer if the number is negative. */
    public StorageServer plusShards(int more) {
        return new StorageServer(id, address, dataCenter, rack, slots, shards + more, freeShards - more);
    }

    /** Returns the rack qualified by its data center, since rack names are only unique within a data center. */
    public String rackName() {
        return dataCenter + "/" + rack;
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
