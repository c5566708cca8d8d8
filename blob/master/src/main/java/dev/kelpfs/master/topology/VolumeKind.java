package dev.kelpfs.master.topology;

import dev.kelpfs.wire.master.VolumeInformationMessage;

/**
 * Attributes shared by many volumes.
 *
 * @param key the layout key
 * @param report the servers' volume report without its per-volume fields: id, sizes, counts, timestamps and the
 *     read-only flag
 */
record VolumeKind(LayoutKey key, VolumeInformationMessage report) {
    /**
     * Extracts the kind from a report.
     *
     * @throws IllegalArgumentException if the reported collection name is invalid
     */
    static VolumeKind of(VolumeInformationMessage volume) {
        return new VolumeKind(
                LayoutKey.of(volume),
                volume.toBuilder()
                        .clearId()
                        .clearSize()
                        .clearFileCount()
                        .clearDeleteCount()
                        .clearDeletedByteCount()
                        .clearCompactRevision()
                        .clearModifiedAtSecond()
                        .clearReadOnly()
                        .build());
    }

    /**
     * Returns whether a volume is of this kind. Allocation-free, because a new leader calls this for every volume in
     * the cluster.
     */
    boolean matches(VolumeInformationMessage volume) {
        return volume.getReplicaPlacement() == report.getReplicaPlacement()
                && volume.getTtl() == report.getTtl()
                && volume.getVersion() == report.getVersion()
                && volume.getDiskId() == report.getDiskId()
                && volume.getCollection().equals(report.getCollection())
                && volume.getDiskType().equals(report.getDiskType())
                && volume.getRemoteStorageName().equals(report.getRemoteStorageName())
                && volume.getRemoteStorageKey().equals(report.getRemoteStorageKey())
                && volume.getUnknownFields().equals(report.getUnknownFields());
    }
}
