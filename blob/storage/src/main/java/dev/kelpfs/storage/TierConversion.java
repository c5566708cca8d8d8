package dev.kelpfs.storage;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Moves the data file of one replica to a remote tier or back. The old form is removed only after the new one has been
 * read back and verified, and a crash leaves one of the two. Objects are never deleted here, because other replicas may
 * refer to them. Blocks on disk and network I/O. Not thread-safe; only one conversion of a volume may run at a time.
 *
 * <p>Source: docs/protocol/disk-format.md, Tiered volumes.
 */
public final class TierConversion {
    private static final int PIECE_BYTES = 8 << 20;
    private static final int ROWS_PER_WRITE = 4096;

    private final Store store;
    private final StoreEnvironment environment;
    private final Disk disk;
    private final Volume volume;
    private final VolumeFiles files;
    private final BooleanSupplier cancelled;
    private final LongConsumer progress;

    /**
     * Prepares the conversion of a mounted volume.
     *
     * @param progress called with the number of bytes that have been downloaded or read back
     */
    public TierConversion(
            Store store,
            StoreEnvironment environment,
            Volume volume,
            BooleanSupplier cancelled,
            LongConsumer progress) {
        this.store = store;
        this.environment = environment;
        this.disk = environment.disk();
        this.volume = volume;
        this.files = volume.files();
        this.cancelled = cancelled;
        this.progress = progress;
    }

    /** Stores an object. */
    @FunctionalInterface
    public interface Uploader {
        /** Stores the start of the file as the object, replacing it if it exists, and fetches its superblock. */
        void put(TierObject object, DiskFile dat) throws IOException;
    }

    /**
     * Uploads the data file, and remounts the volume as a tiered one. For a volume that is already tiered, only deletes
     * the local data file, unless that is to be kept.
     *
     * @param keepsLocal whether to keep the data file and continue to read from it
     * @throws IOException if the volume accepts changes or is corrupt, or if the upload fails; the volume is then
     *     unchanged
     */
    public void upload(String backendType, String backendId, boolean keepsLocal, Uploader uploader) throws IOException {
        Optional<TierObject> existing = volume.tierObject();
        if (existing.isPresent() && (keepsLocal || !disk.exists(files.dat()))) return;
        if (volume.readOnly().deleteRejection().isEmpty())
            throw new IOException(volume + " accepts changes; mark it read-only first");
        VolumeStats before = volume.stats();
        TierObject object;
        try (PinnedFiles pinned = pin()) {
            pinned.idx().sync();
            if (existing.isPresent()) {
                object = existing.get();
            } else {
                requireIntact();
                object = newObject(backendType, backendId, pinned.found().dat());
                VolumeInfoFile.write(disk, files.pendingUpload(), info().withTierObject(object));
                uploader.put(object, pinned.dat());
            }
            requireEqual(object, pinned.dat());
        }
        synchronized (store) {
            if (store.volume(volume.id()).orElse(null) != volume || !volume.unmountIf(before::equals))
                throw new IOException(volume + " was changed or is being vacuumed; retry the upload");
            try {
                store.unmount(volume.id());
                // Renaming ensures that a key is either pending or in use, so a retry never overwrites an object in
                // use.
                VolumeInfoFile.write(disk, files.pendingUpload(), info().withTierObject(object));
                disk.rename(files.pendingUpload(), files.vif());
                disk.syncDirectory(files.dataDirectory());
                if (!keepsLocal) disk.delete(files.dat());
                disk.syncDirectory(files.dataDirectory());
            } finally {
                store.mount(volume.id());
            }
        }
        if (store.volume(volume.id()).isEmpty()) throw new IOException(volume + " was uploaded but cannot be mounted");
    }

    /** Names the object, reusing the key of an interrupted upload so that no object is left behind. */
    private TierObject newObject(String backendType, String backendId, long bytes) throws IOException {
        String key = VolumeInfoFile.read(disk, files.pendingUpload())
                .map(VolumeInfo::tierObject)
                .map(TierObject::key)
                .orElseGet(() -> files.name() + "-"
                        + new UUID(
                                environment.random().nextLong(),
                                environment.random().nextLong()));
        return new TierObject(backendType, backendId, key, bytes, volume.stats().modifiedEpochSeconds());
    }

    private void requireIntact() throws IOException {
        ScrubResult.Scrubbed found = scrub(volume);
        if (found.problems() == 0) return;
        throw new IOException(volume + " was not uploaded because it is corrupt: "
                + found.details().getFirst() + "; run volume.scrub and volume.vacuum first");
    }

    private void requireEqual(TierObject object, DiskFile dat) throws IOException {
        ByteBuffer local = piece(object.bytes());
        ByteBuffer remote = piece(object.bytes());
        for (long at = 0; at < object.bytes(); at += local.limit()) {
            read(dat, local, at, object.bytes());
            environment.tier().read(object, remote.clear().limit(local.limit()), at);
            if (!remote.flip().equals(local))
                throw new IOException(object + " differs from " + files.dat() + " after offset " + at);
            progress.accept(at + local.limit());
        }
    }

    /**
     * Downloads the data file, and remounts the volume as a regular one. Deletions are rejected meanwhile. Does nothing
     * if the volume is not tiered.
     *
     * @throws IOException if there is no space, the download fails or a live file is corrupt; the volume is then unchanged
     */
    public void download() throws IOException {
        TierObject object = volume.tierObject().orElse(null);
        if (object == null) return;
        IncomingVolume incoming =
                switch (store.receive(files.name(), store.report(volume).diskType(), object.bytes())) {
                    case ReceiveResult.Receiving(var reserved) -> reserved;
                    case ReceiveResult.Conflict(var reason) -> throw new IOException(reason);
                    case ReceiveResult.NoSpace(var detail) -> throw new IOException(detail);
                };
        try (incoming) {
            try (PinnedFiles pinned = pin()) {
                VolumeFiles staged = incoming.files();
                copy(pinned.dat(), staged.dat(), progress);
                if (disk.exists(files.tombstones())) {
                    try (DiskFile tombstones = disk.open(files.tombstones(), Open.READ)) {
                        copy(tombstones, staged.tombstones(), _ -> {});
                    }
                }
                copyIndex(pinned, staged);
                VolumeInfo info = info().withTierObject(null);
                VolumeInfoFile.write(disk, staged.vif(), info.withReadOnly(false, false, info.expireAtEpochSeconds()));
                complete(incoming.open(), pinned, object);
                VolumeInfoFile.write(disk, staged.vif(), info);
                disk.setModified(staged.dat(), object.modifiedEpochSeconds());
            }
            synchronized (store) {
                if (store.volume(volume.id()).orElse(null) != volume)
                    throw new IOException(volume + " was unmounted during the download");
                store.accept(incoming);
            }
        }
    }

    private void copy(DiskFile source, Path to, LongConsumer copied) throws IOException {
        try (DiskFile target = disk.open(to, Open.CREATE_NEW)) {
            ByteBuffer piece = piece(source.size());
            for (long at = 0; at < source.size(); at += piece.limit()) {
                read(source, piece, at, source.size());
                target.write(piece, at);
                copied.accept(at + piece.limit());
            }
            target.sync();
        }
    }

    /** Copies the index rows that have a record, which omits the deletions since the upload. */
    private void copyIndex(PinnedFiles pinned, VolumeFiles staged) throws IOException {
        try (DiskFile target = disk.open(staged.idx(), Open.CREATE_NEW)) {
            ByteBuffer rows = ByteBuffer.allocate(ROWS_PER_WRITE * IndexRow.BYTES);
            IndexFile.walk(pinned.idx(), 0, (_, keyBits, entry) -> {
                if (IndexEntry.offset(entry) != 0) IndexRow.encode(rows, keyBits, entry);
                if (rows.hasRemaining()) return;
                target.write(rows.flip(), target.size());
                rows.clear();
            });
            target.write(rows.flip(), target.size());
            target.sync();
        }
    }

    /** Repeats those deletions in the downloaded volume, so that its data file records them, and verifies it. */
    private void complete(Volume local, PinnedFiles pinned, TierObject object) throws IOException {
        try {
            IndexFile.walk(pinned.idx(), 0, (_, keyBits, entry) -> {
                if (IndexEntry.offset(entry) != 0 || keyBits == 0 || IndexEntry.isLive(pinned.liveEntry(keyBits)))
                    return;
                DeleteResult result = local.delete(new NeedleKey(keyBits), Optional.empty(), Durability.PROCESS_DEATH);
                if (!(result instanceof DeleteResult.Deleted || result instanceof DeleteResult.NotFound))
                    throw new IOException("failed to record a deletion in the download of " + volume + ": " + result);
            });
            ScrubResult.Scrubbed found = scrub(local);
            if (!found.corruptKeys().isEmpty()) {
                throw new IOException(object + " has " + found.corruptKeys().size() + " corrupt files, such as key "
                        + new NeedleKey(found.corruptKeys().getFirst()) + "; restore the object or delete those files");
            }
            if (local.digest().hash() != volume.digest().hash())
                throw new IOException(object + " does not match " + files.idx());
        } finally {
            local.unmount(true);
        }
    }

    private ScrubResult.Scrubbed scrub(Volume target) throws IOException {
        ScrubResult result =
                new Scrub(environment.ticker(), Sleeper.sleeping()).run(target, ScrubDepth.RECORDS, 0, cancelled);
        if (result instanceof ScrubResult.Scrubbed scrubbed) return scrubbed;
        throw new WorkCancelledException();
    }

    private static ByteBuffer piece(long fileBytes) {
        return ByteBuffer.allocate((int) Math.min(PIECE_BYTES, fileBytes));
    }

    /** Fills the buffer with the next piece of a file, and flips it. */
    private void read(DiskFile file, ByteBuffer piece, long at, long end) throws IOException {
        if (cancelled.getAsBoolean()) throw new WorkCancelledException();
        RecordReader.readFully(
                file, files.dat(), piece.clear().limit((int) Math.min(piece.capacity(), end - at)), at, at);
        piece.flip();
    }

    private PinnedFiles pin() throws IOException {
        return volume.pinFiles().orElseThrow(() -> new IOException(volume + " was unmounted"));
    }

    private VolumeInfo info() throws IOException {
        return VolumeInfoFile.read(disk, files.vif()).orElse(VolumeInfo.fresh(volume.version(), 0));
    }
}
