package dev.kelpfs.volume.copy;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.DataDirectoryOptions;
import dev.kelpfs.storage.IncomingVolume;
import dev.kelpfs.storage.MinFreeSpace;
import dev.kelpfs.storage.MountResult;
import dev.kelpfs.storage.ReceiveResult;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.StoreOptions;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusResponse;
import dev.kelpfs.wire.volume.VolumeIncrementalCopyRequest;
import dev.kelpfs.wire.volume.VolumeIncrementalCopyResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains backup copies of volumes in a directory that no server uses. The first backup of a volume is full; later
 * ones are incremental unless the volume has been vacuumed. A crash leaves either the old or the new copy. Not
 * thread-safe; methods block.
 */
public final class VolumeBackup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeBackup.class);
    private static final int MAX_VOLUMES = 1_000_000;
    private static final int MAX_HOURS = 24;
    private static final int PIECE_BYTES = 1 << 20;

    private final Disk disk;
    private final Store store;
    private final RpcChannels channels;
    private final FileFetcher files;
    private final VolumeCopier copier;
    private final Savepoint savepoint;
    private final Scrub scrub;
    private final Map<VolumeId, Set<Long>> corruptKeys = new HashMap<>();

    private VolumeBackup(StoreEnvironment environment, Store store, Savepoint savepoint, RpcChannels channels) {
        this.disk = environment.disk();
        this.store = store;
        this.channels = channels;
        this.files = new FileFetcher(disk, channels, environment.ticker());
        this.copier = new VolumeCopier(store, channels, disk, Optional.empty(), environment.ticker());
        this.savepoint = savepoint;
        this.scrub = new Scrub(environment.ticker(), Sleeper.sleeping());
    }

    /**
     * Opens a backup directory.
     *
     * @throws IOException if it is unreadable or in use by another process
     */
    public static VolumeBackup open(Path directory, StoreEnvironment environment, RpcChannels channels)
            throws IOException {
        DataDirectoryOptions options =
                new DataDirectoryOptions(directory, DiskType.HDD, MAX_VOLUMES, new MinFreeSpace(0, 0), List.of());
        Store store = Store.open(StoreOptions.of(List.of(options)), environment);
        boolean isOpen = false;
        try {
            VolumeBackup backup = new VolumeBackup(
                    environment, store, Savepoint.open(environment.disk(), store, directory), channels);
            isOpen = true;
            return backup;
        } finally {
            if (!isOpen) store.close();
        }
    }

    /**
     * Creates a savepoint of all backed-up volumes, unless a savepoint with this label already exists. Replaced volume
     * files keep using disk space until the savepoint is released.
     *
     * @param label a single, non-empty line
     */
    public void setSavepoint(String label) throws IOException {
        if (!savepoint.label().equals(label)) savepoint.set(label);
    }

    /**
     * Rolls back to the savepoint with the given label and releases it.
     *
     * @return false if there is no savepoint or it has a different label
     */
    public boolean rollBack(String label) throws IOException {
        if (!savepoint.label().equals(label) || label.isEmpty()) return false;
        savepoint.rollBack();
        return true;
    }

    /** Releases the savepoint, if there is one. */
    public void releaseSavepoint() throws IOException {
        savepoint.release();
    }

    /**
     * The result of updating a volume's backup copy.
     *
     * @param complete whether this was a full rather than an incremental copy
     * @param copiedBytes number of data file bytes copied
     * @param files number of live files
     */
    public record Result(VolumeFiles location, boolean complete, long copiedBytes, long datBytes, long files) {}

    /** Receives the progress of a copy. */
    @FunctionalInterface
    public interface ProgressListener {
        /**
         * Reports progress.
         *
         * @param bytes number of data file bytes received so far, out of {@code totalBytes}
         */
        void received(long bytes, long totalBytes);
    }

    /**
     * Brings a volume's copy up to date.
     *
     * @param source a server that has the volume
     * @throws IOException if the server rejects a call, does not respond or has corrupt files, or on a disk error
     */
    public Result update(VolumeId id, ServerAddress source, ProgressListener listener) throws IOException {
        try {
            ReadVolumeFileStatusResponse status = status(source, id);
            Optional<Volume> old = store.volume(id);
            if (old.isPresent() && isEarlierStateOf(old.get(), status)) {
                VolumeStats saved = old.get().stats();
                long before = saved.datBytes();
                try {
                    long added = status.getDatFileSize() - before;
                    append(old.get(), status, source, bytes -> listener.received(bytes, added));
                    return result(id, false, added);
                } catch (CorruptRecordException e) {
                    LOG.info("falling back to a full copy of volume {}: {}", id, e.getMessage());
                    // If the full copy fails too, the next update must not take the unverified records as backed up.
                    savepoint.truncate(old.get().files(), saved.datBytes(), saved.idxBytes());
                }
            }
            VolumeCopier.CopyParameters parameters =
                    new VolumeCopier.CopyParameters(id, source, Optional.of(DiskType.HDD), 0);
            replace(
                    id,
                    () -> copier.copy(
                            parameters,
                            bytes -> listener.received(bytes, status.getDatFileSize()),
                            () -> false,
                            keys -> requireIntact(id, source, keys)));
            return result(id, true, store.volume(id).orElseThrow().stats().datBytes());
        } catch (StatusRuntimeException failure) {
            throw new IOException(
                    source + " failed to send volume " + id + ": " + GrpcStatusText.of(failure.getStatus()), failure);
        } catch (StatusException failure) {
            throw new IOException(
                    "failed to copy volume " + id + " from " + source + ": " + GrpcStatusText.of(failure.getStatus()),
                    failure);
        }
    }

    private static void requireIntact(VolumeId id, ServerAddress source, List<Long> corruptKeys) throws IOException {
        if (corruptKeys.isEmpty()) return;
        throw new IOException("volume " + id + " on " + source + " has " + corruptKeys.size()
                + " corrupt files, such as key " + new NeedleKey(corruptKeys.getFirst())
                + ", so its backup was not updated; run volume.scrub, then cluster.check");
    }

    /**
     * Replaces a volume's copy with files created elsewhere on the same file system.
     *
     * @param source the files to move, which must not be mounted
     */
    public Result adopt(VolumeFiles source) throws IOException {
        VolumeId id = source.name().id();
        long bytes = disk.size(source.dat());
        replace(id, () -> install(source, bytes));
        return result(id, true, bytes);
    }

    /** Creates a new copy of a volume. */
    private interface Replacement<E extends Exception> {
        void run() throws IOException, E;
    }

    private <E extends Exception> void replace(VolumeId id, Replacement<E> work) throws IOException, E {
        boolean isKept = savepoint.keep(id);
        try {
            work.run();
        } finally {
            if (isKept && store.volume(id).isEmpty()) savepoint.restore(id);
        }
    }

    private void install(VolumeFiles source, long bytes) throws IOException {
        IncomingVolume incoming = switch (store.receive(source.name(), DiskType.HDD, bytes)) {
            case ReceiveResult.Receiving(var volume) -> volume;
            case ReceiveResult.Conflict(var reason) -> throw new IOException(reason);
            case ReceiveResult.NoSpace(var detail) -> throw new IOException(detail);
        };
        try (incoming) {
            disk.rename(source.dat(), incoming.files().dat());
            disk.rename(source.idx(), incoming.files().idx());
            disk.rename(source.vif(), incoming.files().vif());
            store.accept(incoming);
        }
    }

    /**
     * Returns the id of the EC encoding run whose shards the backup copy was decoded from, or 0 if there is no copy or
     * it was not decoded from shards.
     */
    public long encoderRun(VolumeId id) throws IOException {
        Optional<Volume> copy = store.volume(id);
        if (copy.isEmpty()) return 0;
        CodingInfo coding = VolumeInfoFile.read(disk, copy.get().files().vif())
                .orElse(VolumeInfo.NONE)
                .coding();
        return coding == null ? 0 : coding.encodeEpochNanos();
    }

    /** Applies deletions from the source to a backup copy, ignoring keys that are not in the copy. */
    public void delete(VolumeId id, long[] keys) throws IOException {
        Optional<Volume> copy = store.volume(id);
        if (copy.isEmpty()) return;
        for (long key : keys) {
            DeleteResult result = copy.get().delete(new NeedleKey(key), Optional.empty(), Durability.PROCESS_DEATH);
            if (!(result instanceof DeleteResult.Deleted || result instanceof DeleteResult.NotFound)) {
                throw new IOException("failed to delete a file from the copy of volume " + id + ": " + result);
            }
        }
    }

    /** Deletes a volume's backup copy. */
    public void delete(VolumeId id) throws IOException {
        store.delete(id, false);
    }

    /** Returns the files of all backed-up volumes. */
    public List<VolumeFiles> volumes() {
        return store.volumes().stream().map(Volume::files).toList();
    }

    /**
     * Returns whether the server holds the volume that the backup copy was taken from or restored to, possibly with
     * later changes.
     *
     * @param id the id of a backed-up volume
     * @throws IOException if the server has no volume with this id or does not respond
     */
    public boolean isHostedOn(ServerAddress server, VolumeId id) throws IOException {
        Volume copy = store.volume(id).orElseThrow(() -> new IOException("no copy of volume " + id + " exists"));
        try {
            ReadVolumeFileStatusResponse status = status(server, id);
            boolean isVacuumed = copy.collection().text().equals(status.getCollection())
                    && copy.stats().revision() < status.getCompactionRevision();
            return isVacuumed || (isEarlierStateOf(copy, status) && hasIndexPrefix(copy, server, status));
        } catch (StatusRuntimeException failure) {
            throw new IOException(
                    "failed to get the status of volume " + id + " from " + server + ": "
                            + GrpcStatusText.of(failure.getStatus()),
                    failure);
        }
    }

    /**
     * Returns whether the copy's index is a prefix of the server's index. Comparing only the lengths could match a
     * different volume with the same id.
     */
    private boolean hasIndexPrefix(Volume copy, ServerAddress server, ReadVolumeFileStatusResponse status)
            throws IOException {
        long bytes = copy.stats().idxBytes();
        FileChecksum expected = new FileChecksum();
        try (DiskFile idx = disk.open(copy.files().idx(), Open.READ)) {
            for (long at = 0; at < bytes; at += PIECE_BYTES) expected.add(piece(idx, at, bytes));
        }
        CopyFileRequest request = CopyFileRequest.newBuilder()
                .setVolumeId(copy.id().bits())
                .setCollection(status.getCollection())
                .setExt(".idx")
                .setCompactionRevision(status.getCompactionRevision())
                .setStopOffset(bytes)
                .build();
        return bytes == 0
                || expected.text().equals(files.checksum(server, request, files.transfer(0, () -> false, _ -> {})));
    }

    private ReadVolumeFileStatusResponse status(ServerAddress server, VolumeId id) {
        return stub(server)
                .readVolumeFileStatus(ReadVolumeFileStatusRequest.newBuilder()
                        .setVolumeId(id.bits())
                        .build());
    }

    /**
     * Reads every record in the backup, so that {@link #has} excludes the files that have become corrupt.
     *
     * @param progress called with the size of each volume after it has been read
     */
    public void findCorruptFiles(LongConsumer progress) throws IOException {
        corruptKeys.clear();
        for (Volume volume : store.volumes()) {
            if (scrub.run(volume, ScrubDepth.RECORDS, 0, () -> false) instanceof ScrubResult.Scrubbed found)
                corruptKeys.put(volume.id(), Set.copyOf(found.corruptKeys()));
            progress.accept(volume.stats().datBytes());
        }
    }

    /** Returns whether the backup contains this file, and the file is neither deleted nor known to be corrupt. */
    public boolean has(FileId file) {
        if (corruptKeys
                .getOrDefault(file.volume(), Set.of())
                .contains(file.key().bits())) return false;
        Optional<Volume> copy = store.volume(file.volume());
        if (copy.isEmpty() || !(copy.get().find(file.key()) instanceof FindResult.Hit found)) return false;
        found.close();
        return true;
    }

    private VolumeServerBlockingStub stub(ServerAddress server) {
        return VolumeServerGrpc.newBlockingStub(channels.to(server)).withDeadlineAfter(MAX_HOURS, TimeUnit.HOURS);
    }

    private static boolean isEarlierStateOf(Volume old, ReadVolumeFileStatusResponse status) {
        VolumeStats stats = old.stats();
        return old.collection().text().equals(status.getCollection())
                && old.version().number() == status.getVersion()
                && stats.revision() == status.getCompactionRevision()
                && stats.datBytes() <= status.getDatFileSize()
                && stats.idxBytes() <= status.getIdxFileSize();
    }

    private Result result(VolumeId id, boolean complete, long copiedBytes) throws IOException {
        Volume volume = store.volume(id).orElseThrow(() -> new IOException("cannot open the copy of volume " + id));
        return new Result(
                volume.files(),
                complete,
                copiedBytes,
                volume.stats().datBytes(),
                volume.digest().files());
    }

    /**
     * Appends the new data to the data file, then replaces the index.
     *
     * @throws CorruptRecordException if the result does not match the server's volume, so that a full copy is needed
     */
    private void append(Volume old, ReadVolumeFileStatusResponse status, ServerAddress source, LongConsumer progress)
            throws IOException {
        long datBytes = old.stats().datBytes();
        long rows = old.stats().idxBytes() / IndexRow.BYTES;
        long newBytes = status.getDatFileSize() - datBytes;
        if (newBytes == 0 && old.stats().idxBytes() == status.getIdxFileSize()) return;
        VolumeIncrementalCopyRequest request = VolumeIncrementalCopyRequest.newBuilder()
                .setVolumeId(old.id().bits())
                .setSinceNs(old.records().lastAppendEpochNanos())
                .build();
        VolumeFiles location = old.files();
        store.unmount(old.id());
        try (DiskFile dat = disk.open(location.dat(), Open.READ_WRITE)) {
            long copied = 0;
            Iterator<VolumeIncrementalCopyResponse> pieces = stub(source).volumeIncrementalCopy(request);
            while (pieces.hasNext()) {
                ByteBuffer piece = pieces.next().getFileContent().asReadOnlyByteBuffer();
                // Anything stored since the status call is left for the next update.
                piece.limit((int) Math.min(piece.limit(), newBytes - copied));
                int length = piece.remaining();
                dat.write(piece, datBytes + copied);
                copied += length;
                progress.accept(copied);
            }
            dat.sync();
            if (copied != newBytes)
                throw mismatch(location, datBytes, "received " + copied + " of " + newBytes + " new bytes");
            replaceIndex(location, status, source);
        } finally {
            mount(old.id());
        }
        verify(old.id(), rows);
    }

    private void replaceIndex(VolumeFiles location, ReadVolumeFileStatusResponse status, ServerAddress source)
            throws IOException {
        CopyFileRequest request = CopyFileRequest.newBuilder()
                .setVolumeId(location.name().id().bits())
                .setCollection(status.getCollection())
                .setExt(".idx")
                .setCompactionRevision(status.getCompactionRevision())
                .setStopOffset(status.getIdxFileSize())
                .build();
        disk.delete(location.stagedIdx());
        files.fetch(source, request, location.stagedIdx(), files.transfer(0, () -> false, _ -> {}));
        requireIndexPrefix(location, source);
        disk.rename(location.stagedIdx(), location.idx());
        disk.syncDirectory(location.indexDirectory());
    }

    /**
     * Checks that the old index is a prefix of the new index. Replicas may store concurrent writes in different orders,
     * in which case a backup taken from one replica cannot be continued from another.
     */
    private void requireIndexPrefix(VolumeFiles location, ServerAddress source) throws IOException {
        boolean isSame = true;
        try (DiskFile old = disk.open(location.idx(), Open.READ);
                DiskFile next = disk.open(location.stagedIdx(), Open.READ)) {
            long bytes = old.size();
            for (long at = 0; at < bytes && isSame; at += PIECE_BYTES)
                isSame = piece(old, at, bytes).equals(piece(next, at, bytes));
        }
        if (isSame) return;
        disk.delete(location.stagedIdx());
        throw mismatch(location, 0, source + " stores the files in a different order");
    }

    private static ByteBuffer piece(DiskFile file, long offset, long end) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, end - offset));
        file.fill(piece, offset);
        return piece.flip();
    }

    private void mount(VolumeId id) throws IOException {
        MountResult result = store.mount(id);
        if (store.volume(id).isEmpty()) throw new IOException("cannot open the copy of volume " + id + ": " + result);
    }

    /** Verifies the records of all index rows from {@code firstRow} onward. */
    private void verify(VolumeId id, long firstRow) throws IOException {
        Volume volume = store.volume(id).orElseThrow();
        try (DiskFile idx = disk.open(volume.files().idx(), Open.READ)) {
            IndexFile.walk(idx, firstRow, idx.size() / IndexRow.BYTES, (_, keyBits, entry) -> {
                if (!IndexEntry.isLive(entry)) return;
                RawRecord record = volume.records()
                        .recordAt(IndexEntry.offset(entry), IndexEntry.bodyBytes(entry))
                        .orElseThrow();
                if (record.metadata().key().bits() == keyBits) return;
                throw mismatch(volume.files(), IndexEntry.offset(entry), "record key does not match the index");
            });
        }
    }

    private static CorruptRecordException mismatch(VolumeFiles location, long offset, String problem) {
        return new CorruptRecordException(location.dat(), offset, problem);
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
