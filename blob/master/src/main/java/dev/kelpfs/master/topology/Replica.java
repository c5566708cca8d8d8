package dev.kelpfs.master.topology;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import org.jspecify.annotations.Nullable;

/** One replica of a volume on one server. Guarded by the topology lock. */
final class Replica {
    final Node node;
    final TopologyVolume volume;
    final LayoutKey key;

    // Last reported values, or the initial values for a new volume. Stored as plain fields to save memory, since there
    // may be millions of replicas.
    private VolumeKind kind;
    private long files;
    private int compactRevision;
    private long modifiedEpochSeconds;
    long bytes;
    long deletedFiles;
    long deletedBytes;
    boolean readOnly;

    /** This replica's contribution to the server's digest; 0 before the first report. */
    long hash;
    /** True once a heartbeat has listed this replica. */
    boolean reported;

    long createdNanos;
    /** True if the replica was absent from a volume list that may be stale. */
    boolean missingFromReport;
    /** True if the replica was first reported when its server connected and has not changed since. */
    boolean reportedAtConnect;
    /** The replication setting in the registry, if the server connected with a lower replica count; otherwise null. */
    @Nullable
    ReplicaPlacement formerPlacement;
    /** True once this replica's {@link #registration} has been committed to the registry. */
    boolean inRegistry;

    Replica(Node node, TopologyVolume volume, VolumeKind kind, VolumeInformationMessage info) {
        this.node = node;
        this.volume = volume;
        this.key = kind.key();
        this.kind = kind;
        set(kind, info);
    }

    int id() {
        return volume.id.bits();
    }

    /**
     * Updates this replica from a report.
     *
     * @param reported the volume's kind, with an unchanged layout key
     */
    void set(VolumeKind reported, VolumeInformationMessage info) {
        kind = reported;
        bytes = info.getSize();
        files = info.getFileCount();
        deletedFiles = info.getDeleteCount();
        deletedBytes = info.getDeletedByteCount();
        compactRevision = info.getCompactRevision();
        modifiedEpochSeconds = info.getModifiedAtSecond();
        readOnly = info.getReadOnly();
    }

    VolumeInformationMessage info() {
        return kind.report().toBuilder()
                .setId(id())
                .setSize(bytes)
                .setFileCount(files)
                .setDeleteCount(deletedFiles)
                .setDeletedByteCount(deletedBytes)
                .setCompactRevision(compactRevision)
                .setModifiedAtSecond(modifiedEpochSeconds)
                .setReadOnly(readOnly)
                .build();
    }

    int diskId() {
        return kind.report().getDiskId();
    }

    boolean isRemote() {
        return !kind.report().getRemoteStorageName().isEmpty();
    }

    int compactRevision() {
        return compactRevision;
    }

    long modifiedEpochSeconds() {
        return modifiedEpochSeconds;
    }

    long liveFiles() {
        return Math.max(0, files - deletedFiles);
    }

    long files() {
        return files;
    }

    boolean isFull(long sizeLimitBytes) {
        return bytes >= sizeLimitBytes;
    }

    /**
     * Detects an unexpected drop in the replication setting. A server that reconnects with a lower replica count may
     * have lost the volume's info file, so the registry keeps the old setting until it is changed while the server is
     * connected.
     */
    void checkPlacement(@Nullable RegisteredReplica registered) {
        formerPlacement = null;
        if (registered == null || !reportedAtConnect) return;
        ReplicaPlacement before = ReplicaPlacement.fromByte(registered.getReplicaPlacement());
        if (before.replicaCount() > key.replication().replicaCount()) formerPlacement = before;
    }

    /** Returns whether the given registry entry matches this replica. Ignores ids and does not allocate. */
    boolean isRegisteredAs(RegisteredReplica registered, long sizeLimitBytes) {
        return registered.getFull() == isFull(sizeLimitBytes)
                && registered.getReadOnly() == readOnly
                && registered.getReplicaPlacement() == placement()
                && registered.getTtl() == kind.report().getTtl()
                && registered.getCollection().equals(kind.report().getCollection())
                && registered.getDiskType().equals(key.diskType().tag());
    }

    private int placement() {
        return formerPlacement == null ? kind.report().getReplicaPlacement() : formerPlacement.toByte();
    }

    /** Returns the registry entry that corresponds to this replica. */
    RegisteredReplica registration(long sizeLimitBytes) {
        return RegisteredReplica.newBuilder()
                .setNodeId(node.id)
                .setVolumeId(id())
                .setCollection(kind.report().getCollection())
                .setReplicaPlacement(placement())
                .setTtl(kind.report().getTtl())
                .setDiskType(key.diskType().tag())
                .setReadOnly(readOnly)
                .setFull(isFull(sizeLimitBytes))
                .build();
    }
}
