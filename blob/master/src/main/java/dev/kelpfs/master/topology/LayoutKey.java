package dev.kelpfs.master.topology;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.wire.master.VolumeInformationMessage;

/** Identifies a layout. Volumes with the same key are interchangeable for assignment. */
public record LayoutKey(CollectionName collection, ReplicaPlacement replication, Ttl ttl, DiskType diskType) {
    /**
     * Returns the layout key of a reported volume.
     *
     * @throws IllegalArgumentException if the reported collection name is invalid
     */
    static LayoutKey of(VolumeInformationMessage volume) {
        return new LayoutKey(
                new CollectionName(volume.getCollection()),
                ReplicaPlacement.fromByte(volume.getReplicaPlacement()),
                Ttl.fromWire(volume.getTtl()),
                new DiskType(volume.getDiskType()));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LayoutKey that
                && collection.equals(that.collection)
                && replication.equals(that.replication)
                && ttl.equals(that.ttl)
                && diskType.equals(that.diskType);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * (31 * collection.hashCode() + replication.hashCode()) + ttl.hashCode()) + diskType.hashCode();
    }

    /** Returns a human-readable description. */
    public String describe() {
        return "collection:" + collection + " replication:" + replication + " ttl:" + ttl;
    }
}
