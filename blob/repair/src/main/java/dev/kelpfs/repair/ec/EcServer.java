package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ServerAddress;

/**
 * A volume server that can hold shards.
 *
 * @param shards number of shards it holds
 * @param freeShards number of additional shards it can hold
 */
public record EcServer(ServerAddress address, String dataCenter, String rack, long shards, long freeShards) {
    /** Returns the fraction of shard slots in use. */
    double usage() {
        return shards + freeShards == 0 ? 1 : (double) shards / (shards + freeShards);
    }

    /** Returns the rack qualified by its data center, since rack names are only unique within a data center. */
    String rackName() {
        return dataCenter + "/" + rack;
    }

    EcServer with(int more) {
        return new EcServer(address, dataCenter, rack, shards + more, freeShards - more);
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
