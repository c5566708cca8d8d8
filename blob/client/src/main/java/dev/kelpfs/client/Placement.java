package dev.kelpfs.client;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Ttl;

/**
 * Constraints on where a file is stored. Empty strings and 0 leave the choice to the master.
 *
 * @param node a volume server's {@code host:port}
 * @param growth the number of volumes to create if none match
 */
public record Placement(
        CollectionName collection,
        String replication,
        Ttl ttl,
        DiskType diskType,
        String dataCenter,
        String rack,
        String node,
        int growth) {
    /** The default collection, the master's default replication, and no TTL. */
    public static final Placement DEFAULT =
            new Placement(CollectionName.DEFAULT, "", Ttl.NONE, DiskType.HDD, "", "", "", 0);

    public Placement inCollection(String name) {
        return new Placement(new CollectionName(name), replication, ttl, diskType, dataCenter, rack, node, growth);
    }

    public Placement replicated(String xyz) {
        return new Placement(collection, xyz, ttl, diskType, dataCenter, rack, node, growth);
    }

    public Placement withTtl(Ttl time) {
        return new Placement(collection, replication, time, diskType, dataCenter, rack, node, growth);
    }

    public Placement onDisk(String type) {
        return new Placement(collection, replication, ttl, new DiskType(type), dataCenter, rack, node, growth);
    }

    public Placement inDataCenter(String name) {
        return new Placement(collection, replication, ttl, diskType, name, rack, node, growth);
    }

    /** Returns a copy restricted to a rack in the data center. */
    public Placement inRack(String name) {
        return new Placement(collection, replication, ttl, diskType, dataCenter, name, node, growth);
    }

    /** Returns a copy restricted to one volume server, given as {@code host:port}. */
    public Placement onNode(String address) {
        return new Placement(collection, replication, ttl, diskType, dataCenter, rack, address, growth);
    }

    public Placement growingBy(int volumes) {
        return new Placement(collection, replication, ttl, diskType, dataCenter, rack, node, volumes);
    }
}
