package dev.kelpfs.shell.topology;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.wire.master.VolumeInformationMessage;

/**
 * One replica of a volume on one disk.
 *
 * @param modifiedAtSecond last modification time in seconds since the epoch
 * @param remoteStorageName the remote tier that holds the volume's data; empty for a local volume
 */
public record VolumeRow(
        long id,
        long size,
        String replicaPlacement,
        String collection,
        long version,
        String ttl,
        long fileCount,
        long deleteCount,
        long deletedByteCount,
        boolean readOnly,
        long compactRevision,
        long modifiedAtSecond,
        String remoteStorageName) {
    static VolumeRow of(VolumeInformationMessage volume) {
        Ttl ttl = Ttl.fromBytes((byte) (volume.getTtl() >>> Byte.SIZE), (byte) volume.getTtl());
        return new VolumeRow(
                Integer.toUnsignedLong(volume.getId()),
                volume.getSize(),
                ReplicaPlacement.fromByte((byte) volume.getReplicaPlacement()).toString(),
                volume.getCollection(),
                volume.getVersion(),
                ttl.toString(),
                volume.getFileCount(),
                volume.getDeleteCount(),
                volume.getDeletedByteCount(),
                volume.getReadOnly(),
                Integer.toUnsignedLong(volume.getCompactRevision()),
                volume.getModifiedAtSecond(),
                volume.getRemoteStorageName());
    }

    /** Returns the number of replicas that the volume's replication setting requires. */
    public int requiredReplicas() {
        return ReplicaPlacement.parse(replicaPlacement).replicaCount();
    }

    VolumeTotals sums() {
        return new VolumeTotals(size, fileCount, deleteCount, deletedByteCount);
    }

    @Override
    public String toString() {
        return "volume Id:" + id + ", Size:" + size + ", ReplicaPlacement:" + replicaPlacement + ", Collection:"
                + collection
                + ", Version:" + version + ", Ttl:" + ttl + ", FileCount:" + fileCount + ", DeleteCount:" + deleteCount
                + ", DeletedByteCount:" + deletedByteCount + ", ReadOnly:" + readOnly + ", ModifiedAtSecond:"
                + modifiedAtSecond
                + (remoteStorageName.isEmpty() ? "" : ", RemoteStorageName:" + remoteStorageName) + " ";
    }
}
