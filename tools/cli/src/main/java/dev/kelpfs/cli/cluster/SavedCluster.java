package dev.kelpfs.cli.cluster;

import com.google.protobuf.ByteString;
import dev.kelpfs.cli.command.ProcessContext;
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
 * The copy of a cluster in a directory: {@code names.meta.gz} holds all entries of the filer as {@code fs.meta.save} writes them, and
 * {@code volumes} the volumes as volume servers have them. Names are saved before the volumes, so that the volumes hold the data of every
 * name, except for files that were deleted or replaced meanwhile. {@code cluster} holds the id of the cluster.
 *
 * <p>The last complete backup can be restored until the next one is complete: the volumes have a savepoint, which belongs to the names.
 */
final class SavedCluster implements AutoCloseable {
    private static final int MAX_ID_BYTES = 1000;

    private final Disk disk;
    private final Path directory;
    private final VolumeBackup volumes;
    private final SavedNames names;

    private SavedCluster(Disk disk, Path directory, VolumeBackup volumes) {
        this.disk = disk;
        this.directory = directory;
        this.volumes = volumes;
        this.names = new SavedNames(disk, directory, volumes);
    }

    /** @throws IOException if there is no such directory, or another process uses it */
    static SavedCluster open(ProcessContext context, Path directory, RpcChannels channels) throws IOException {
        Disk disk = context.disk().get();
        if (!disk.isDirectory(directory)) throw new IOException("-dir=" + directory + " is not a directory");
        Path volumes = directory.resolve("volumes");
        disk.createDirectories(volumes);
        return new SavedCluster(disk, directory, VolumeBackup.open(volumes, environment(context), channels));
    }

    static StoreEnvironment environment(ProcessContext context) {
        return new StoreEnvironment(context.disk().get(), context.clock(), context.ticker(), context.random().get());
    }

    /** Where erasure-coded volumes are decoded; deleted afterwards. */
    Path shards() {
        return directory.resolve("shards");
    }

    VolumeBackup volumes() {
        return volumes;
    }

    SavedNames names() {
        return names;
    }

    /** Called before volumes are changed. */
    void begin() throws IOException {
        if (names.exist()) volumes.setSavepoint(savepoint());
        else volumes.releaseSavepoint();
    }

    /** Makes what was saved since {@link #begin} the backup. */
    void complete() throws IOException {
        names.complete();
        volumes.releaseSavepoint();
    }

    /** Returns to the last complete backup. @return whether a later one had begun */
    boolean rollBack() throws IOException {
        return names.exist() && volumes.rollBack(savepoint());
    }

    /** If a run was killed just before its end, the savepoint belongs to names that are no longer there, and means nothing. */
    private String savepoint() throws IOException {
        return HexFormat.of().formatHex(names.digest().toByteArray());
    }

    /**
     * Makes this the backup of a cluster, if it is not that of another one: whoever loses a cluster and starts an empty one at the same
     * addresses must not lose the backup, too.
     *
     * @param clusterId empty if its masters do not tell
     * @throws IOException if it is the backup of another cluster
     */
    void claim(String clusterId) throws IOException {
        if (clusterId.isEmpty()) return;
        String known = disk.exists(cluster()) ? read(disk, cluster(), MAX_ID_BYTES).toStringUtf8() : "";
        if (known.isEmpty()) assign(clusterId);
        else if (!known.equals(clusterId)) {
            throw new IOException(directory + " holds the backup of another cluster, " + known + "; nothing was saved. Restore it with weed cluster.restore, or use a different directory for" + " cluster " + clusterId);
        }
    }

    /** Makes this the backup of a cluster, into which it was restored. @param clusterId empty if its masters do not tell */
    void assign(String clusterId) throws IOException {
        Path staged = directory.resolve("cluster.new");
        disk.delete(staged);
        try (DiskFile file = disk.open(staged, Open.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(clusterId.getBytes(StandardCharsets.UTF_8)), 0);
            file.sync();
        }
        disk.rename(staged, cluster());
        disk.syncDirectory(directory);
    }

    /** Reads the last bytes of a file. */
    static ByteString read(Disk disk, Path path, int most) throws IOException {
        try (DiskFile file = disk.open(path, Open.READ)) {
            long size = file.size();
            ByteBuffer end = ByteBuffer.allocate((int) Math.min(most, size));
            while (end.hasRemaining()) {
                if (file.read(end, size - end.remaining()) <= 0) throw new IOException(path + " was truncated while being read");
            }
            return ByteString.copyFrom(end.flip());
        }
    }

    private Path cluster() {
        return directory.resolve("cluster");
    }

    /** Whether the saved volumes hold the data of all these chunks. */
    boolean hasAll(Iterable<FileChunk> chunks) {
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
