package dev.kelpfs.admin.backup;

import com.google.protobuf.ByteString;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.volume.copy.VolumeBackup;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * A cluster backup in a directory. {@code names.meta.gz} holds all filer entries in the format of {@code fs.meta.save},
 * {@code volumes} holds the volumes in the volume server's format, {@code snapshots-*.gz} holds the {@link SavedSnapshots}, and {@code cluster} holds the cluster id. Metadata
 * is saved before volumes, so the volumes contain the data for every entry, except files that were deleted or replaced
 * in between.
 *
 * <p>The last complete backup remains restorable until the next one completes, because the volumes have a savepoint
 * that is tied to the metadata.
 */
public final class SavedCluster implements AutoCloseable {
    private static final int MAX_ID_BYTES = 1000;

    private final Disk disk;
    private final Path directory;
    private final VolumeBackup volumes;
    private final SavedMetadata metadata;

    private SavedCluster(Disk disk, Path directory, VolumeBackup volumes) {
        this.disk = disk;
        this.directory = directory;
        this.volumes = volumes;
        this.metadata = new SavedMetadata(disk, directory, volumes);
    }

    /**
     * Opens a backup directory.
     *
     * @throws IOException if it does not exist, or is in use by another process
     */
    public static SavedCluster open(StoreEnvironment environment, Path directory, RpcChannels channels)
            throws IOException {
        Disk disk = environment.disk();
        if (!disk.isDirectory(directory)) throw new IOException("-dir=" + directory + " is not a directory");
        Path volumes = directory.resolve("volumes");
        disk.createDirectories(volumes);
        return new SavedCluster(disk, directory, VolumeBackup.open(volumes, environment, channels));
    }

    /** Returns the scratch directory for decoding erasure-coded volumes, which is deleted afterwards. */
    public Path shards() {
        return directory.resolve("shards");
    }

    public VolumeBackup volumes() {
        return volumes;
    }

    public SavedMetadata metadata() {
        return metadata;
    }

    /** Returns the snapshots of the last complete backup. */
    SavedSnapshots snapshots() throws IOException {
        return new SavedSnapshots(disk, directory, metadata.digest());
    }

    /** Returns the snapshots that will belong to the staged metadata. */
    SavedSnapshots stagedSnapshots() throws IOException {
        return new SavedSnapshots(disk, directory, metadata.stagedDigest());
    }

    /** Starts a backup. Must be called before any volume is modified. */
    public void begin() throws IOException {
        if (metadata.exists()) volumes.setSavepoint(savepoint());
        else volumes.releaseSavepoint();
    }

    /** Commits everything saved since {@link #begin} as the new backup. */
    public void complete() throws IOException {
        metadata.complete();
        volumes.releaseSavepoint();
        snapshots().deleteOthers();
    }

    /**
     * Rolls back to the last complete backup.
     *
     * @return whether there was an incomplete backup to roll back
     */
    public boolean rollBack() throws IOException {
        return metadata.exists() && volumes.rollBack(savepoint());
    }

    /**
     * Returns the savepoint name, which is derived from the committed metadata. If a run was killed after committing
     * new metadata, the leftover savepoint no longer matches and is ignored.
     */
    private String savepoint() throws IOException {
        return HexFormat.of().formatHex(metadata.digest().toByteArray());
    }

    /**
     * Claims this directory for a cluster, unless it holds another cluster's backup. This protects the backup from
     * being overwritten if a lost cluster is replaced by an empty one at the same addresses.
     *
     * @param clusterId empty if the masters do not report one
     * @throws IOException if the directory holds another cluster's backup
     */
    void claim(String clusterId) throws IOException {
        if (clusterId.isEmpty()) return;
        String known =
                disk.exists(cluster()) ? read(disk, cluster(), MAX_ID_BYTES).toStringUtf8() : "";
        if (known.isEmpty()) assign(clusterId);
        else if (!known.equals(clusterId)) {
            throw new IOException(directory + " holds the backup of another cluster, " + known
                    + "; nothing was saved. Restore it with weed cluster.restore, or use a different directory for"
                    + " cluster " + clusterId);
        }
    }

    /**
     * Assigns this backup to a cluster, such as the one that it was restored into.
     *
     * @param clusterId empty if the masters do not report one
     */
    void assign(String clusterId) throws IOException {
        disk.replace(cluster(), StandardCharsets.UTF_8.encode(clusterId));
    }

    /** Reads up to {@code maxBytes} from the end of a file. */
    static ByteString read(Disk disk, Path path, int maxBytes) throws IOException {
        try (DiskFile file = disk.open(path, Open.READ)) {
            long size = file.size();
            ByteBuffer end = ByteBuffer.allocate((int) Math.min(maxBytes, size));
            if (!file.fill(end, size - end.remaining()))
                throw new IOException(path + " was truncated while being read");
            return ByteString.copyFrom(end.flip());
        }
    }

    private Path cluster() {
        return directory.resolve("cluster");
    }

    /** Returns whether the saved volumes contain the data for all of these chunks. */
    public boolean hasAll(Iterable<FileChunk> chunks) {
        for (FileChunk chunk : chunks) {
            if (chunk.getSize() > 0 && ChunkIds.of(chunk).filter(volumes::has).isEmpty()) return false;
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        volumes.close();
    }
}
