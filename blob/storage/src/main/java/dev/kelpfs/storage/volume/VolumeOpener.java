package dev.kelpfs.storage.volume;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.storage.files.CompactionLeftovers;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.RecordVersionDetector;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.UnsupportedFormats;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.files.VolumeInfoFile.CorruptVolumeInfoException;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.files.VolumeRemoval;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.IndexCheck;
import dev.kelpfs.storage.repair.IndexRebuild;
import dev.kelpfs.storage.repair.IndexReplay;
import dev.kelpfs.storage.repair.LoadedIndex;
import dev.kelpfs.storage.repair.TailRepair;
import dev.kelpfs.storage.repair.UnsyncedRows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens volumes by creating, checking, repairing and loading their files (docs/protocol/disk-format.md, Opening a
 * volume). Tolerates more kinds of crash leftovers than SeaweedFS does. Each instance opens one volume. Not
 * thread-safe.
 */
public final class VolumeOpener {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeOpener.class);

    private final VolumeContext context;
    private final Disk disk;
    private final VolumeFiles files;
    private ReadOnlyState readOnly = ReadOnlyState.WRITABLE;
    /** True if the index file is known to exist. */
    private boolean hasIndex;

    /** The offset of the first record that a power loss may have discarded. */
    private long unsyncedFrom = Long.MAX_VALUE;

    private VolumeOpener(VolumeContext context, VolumeFiles files) {
        this.context = context;
        this.disk = context.disk();
        this.files = files.located(disk);
    }

    /**
     * Creates a volume. If files from an earlier volume with the same name exist, they are opened with their contents
     * intact.
     *
     * @param reserveBytes space to preallocate for the data file; 0 for none
     * @throws VolumeRejectedException if files with that name exist and belong to data stored elsewhere; they are left
     *     unchanged
     */
    public static Volume create(
            VolumeContext context, VolumeFiles files, ReplicaPlacement placement, Ttl ttl, long reserveBytes)
            throws IOException {
        Disk disk = context.disk();
        CompactionLeftovers.recover(disk, files.located(disk));
        // A note file marks an interrupted deletion or incoming copy, so the existing files can be deleted.
        boolean unfinished = disk.exists(files.note());
        Optional<Volume> created;
        if (unfinished || !isUsed(disk, files.dat())) {
            // Do not delete an index and info file without checking: the volume's data may be stored elsewhere or be
            // temporarily missing.
            if (!unfinished) UnsupportedFormats.checkLeftovers(disk, files.located(disk));
            VolumeRemoval.removeAll(disk, files);
            try (DiskFile dat = disk.open(files.dat(), Open.CREATE)) {
                dat.reserve(reserveBytes);
                dat.write(Superblock.fresh(placement, ttl).encode(), 0);
                dat.sync();
            }
            disk.open(files.idx(), Open.CREATE).close();
            long now = context.clock().instant().getEpochSecond();
            long expireAt = ttl.isNone() ? 0 : now + ttl.duration().toSeconds();
            VolumeInfo info = VolumeInfo.fresh(RecordVersion.CURRENT, expireAt);
            VolumeInfoFile.write(disk, files.vif(), info);
            disk.syncDirectory(files.indexDirectory());
            created = new VolumeOpener(context, files).open(info);
        } else {
            created = open(context, files);
        }
        return created.orElseThrow(() -> new IOException(files.dat() + " disappeared during volume creation"));
    }

    /**
     * Returns a description of the existing files that prevent overwriting an unmounted volume, or empty if there are
     * only leftovers of interrupted operations.
     */
    public static Optional<String> describeFiles(Disk disk, VolumeFiles files) throws IOException {
        if (disk.exists(files.note())) return Optional.empty();
        if (isUsed(disk, files.dat()))
            return Optional.of(files.dat() + " already exists; mount it or move it elsewhere");
        try {
            UnsupportedFormats.checkLeftovers(disk, files.located(disk));
            return Optional.empty();
        } catch (VolumeRejectedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    // An interrupted creation may have left a partial or zeroed superblock.
    private static boolean isUsed(Disk disk, Path dat) throws IOException {
        if (!disk.exists(dat)) return false;
        try (DiskFile file = disk.open(dat, Open.READ)) {
            if (file.size() != Superblock.BYTES) return file.size() > Superblock.BYTES;
            ByteBuffer head = ByteBuffer.allocate(Superblock.BYTES);
            RecordReader.readFully(file, dat, head, 0, 0);
            return !head.flip().equals(ByteBuffer.allocate(Superblock.BYTES));
        }
    }

    /**
     * Opens a volume from its files.
     *
     * @return empty if there is no volume with this name
     * @throws VolumeRejectedException if it cannot be served because of its format or state
     */
    public static Optional<Volume> open(VolumeContext context, VolumeFiles files) throws IOException {
        return new VolumeOpener(context, files).open();
    }

    /**
     * Opens a volume known to consist of exactly one data file, index file and info file in the same directory. Skips
     * the checks for leftovers of interrupted operations, which speeds up starting a server with thousands of volumes.
     */
    public static Volume openPlain(VolumeContext context, VolumeFiles files) throws IOException {
        VolumeOpener opener = new VolumeOpener(context, files);
        opener.hasIndex = true;
        VolumeInfo info = opener.readInfo();
        UnsupportedFormats.checkOffsetWidth(opener.files, info);
        return opener.openFiles(info);
    }

    private Optional<Volume> open() throws IOException {
        CompactionLeftovers.recover(disk, files);
        return open(readInfo());
    }

    private Optional<Volume> open(VolumeInfo info) throws IOException {
        UnsupportedFormats.checkOffsetWidth(files, info);
        if (disk.exists(files.note())) {
            removeUnfinishedCopy();
            return Optional.empty();
        }
        boolean onlyShards = info.erasureCoded() && !isUsed(disk, files.dat());
        if (info.tierObject() == null && (onlyShards || !disk.exists(files.dat()))) {
            UnsupportedFormats.checkLeftovers(disk, files);
            return Optional.empty();
        }
        return Optional.of(openFiles(info));
    }

    private Volume openFiles(VolumeInfo info) throws IOException {
        TierObject object = info.tierObject();
        if (object != null) return TieredVolumeOpener.open(context, files, info, object);
        DiskFile dat = openDat();
        try {
            return open(dat, info);
        } catch (IOException | RuntimeException | Error e) {
            dat.close();
            throw e;
        }
    }

    private VolumeInfo readInfo() throws IOException {
        try {
            return VolumeInfoFile.read(disk, files.vif()).orElse(VolumeInfo.NONE);
        } catch (CorruptVolumeInfoException e) {
            // The corrupt info file may have marked the volume read-only, so keep the volume read-only until an
            // operator has checked it.
            markCorrupt(String.valueOf(e.getMessage()));
            return VolumeInfo.NONE;
        }
    }

    private void removeUnfinishedCopy() throws IOException {
        LOG.warn(
                "{}: found an interrupted copy or deletion ({}); deleting the remaining files",
                files.dat(),
                files.note());
        VolumeRemoval.removeAll(disk, files);
    }

    private DiskFile openDat() throws IOException {
        if (disk.isWritable(files.dat())) {
            try {
                return disk.open(files.dat(), Open.READ_WRITE);
            } catch (AccessDeniedException e) {
                LOG.debug("cannot open {} for writing", files.dat());
            }
        }
        readOnly = readOnly.with(ReadOnlyCause.UNWRITABLE, files.dat() + " is not writable by this process");
        return disk.open(files.dat(), Open.READ);
    }

    private Volume open(DiskFile dat, VolumeInfo info) throws IOException {
        Superblock superblock = Superblock.read(dat, files.dat());
        RecordVersion version = version(dat, superblock, info);
        ReplicaPlacement placement = placement(superblock, info);
        boolean writable = !readOnly.has(ReadOnlyCause.UNWRITABLE);
        long datBytes = dat.size();
        long firstRecordAt = firstRecordAt(datBytes, superblock, version);
        if (info.offsetBytes() == 0) UnsupportedFormats.checkIndexWidth(disk, files, dat);
        prepareIndex(dat, version, firstRecordAt, datBytes > firstRecordAt, writable);
        if (writable && version == RecordVersion.V3) discardLostWrites(dat, superblock.revision());
        LoadedIndex loaded = loadIndex(dat, version, firstRecordAt, datBytes, writable);
        try {
            FileGeneration generation = new FileGeneration(
                    dat,
                    loaded.file(),
                    files.dat(),
                    loaded.index(),
                    version,
                    superblock.revision(),
                    context.diskThreads());
            return load(generation, datBytes, loaded, firstRecordAt, superblock.ttl(), placement, info, writable);
        } catch (IOException | RuntimeException | Error e) {
            loaded.close();
            throw e;
        }
    }

    private void discardLostWrites(DiskFile dat, int revision) throws IOException {
        Optional<SyncPoints.Point> synced = context.syncPoints().afterCrash(files, revision);
        if (synced.isEmpty() || readOnly.has(ReadOnlyCause.CORRUPT)) return;
        try (DiskFile idx = disk.open(files.idx(), Open.READ_WRITE)) {
            new UnsyncedRows(files, dat, idx).discardLost(synced.get().rows());
        }
        unsyncedFrom = synced.get().datBytes();
    }

    /** Loads the index, rebuilding it first if it is corrupt. */
    private LoadedIndex loadIndex(
            DiskFile dat, RecordVersion version, long firstRecordAt, long datBytes, boolean writable)
            throws IOException {
        LoadedIndex loaded = LoadedIndex.load(context.disk(), context.random(), files, version, datBytes, writable);
        boolean empty;
        try {
            empty = loaded.replay().rows() == 0 && datBytes > firstRecordAt;
            IndexCheck check = loaded.replay().check(dat, files.dat(), loaded.file());
            boolean broken = empty
                    || loaded.replay().hasHoles()
                    || loaded.replay().lacksFirstRecords(firstRecordAt)
                    || check.isIndexCorrupt();
            if (!broken || !writable) {
                check.conflict()
                        .ifPresent(problem ->
                                markCorrupt(files.dat() + " and " + files.idx() + " are inconsistent: " + problem));
                return loaded;
            }
        } catch (IOException | RuntimeException | Error e) {
            loaded.close();
            throw e;
        }
        loaded.close();
        rebuildIndex(dat, version, firstRecordAt, empty ? "empty" : "corrupt");
        return LoadedIndex.load(context.disk(), context.random(), files, version, datBytes, true);
    }

    private long firstRecordAt(long datBytes, Superblock superblock, RecordVersion version) {
        long firstRecord = superblock.firstRecordAt(version);
        if (firstRecord <= datBytes) return firstRecord;
        markCorrupt(files.dat() + ": the superblock declares " + superblock.extraBytes()
                + " extra bytes, but the file is only " + datBytes + " bytes long");
        return Superblock.BYTES;
    }

    private RecordVersion version(DiskFile dat, Superblock superblock, VolumeInfo info) throws IOException {
        RecordVersion bySuperblock = superblock.version();
        if (info.version() == 0 || info.version() == bySuperblock.number()) return bySuperblock;
        markCorrupt("version mismatch: " + files.vif() + " has version " + info.version() + ", but the superblock of "
                + files.dat() + " has version " + bySuperblock.number() + "; fix the incorrect file");
        Optional<RecordVersion> byInfo = RecordVersion.of(info.version());
        if (byInfo.isEmpty()) return bySuperblock;
        return new RecordVersionDetector(dat, files.dat()).choose(byInfo.get(), bySuperblock, superblock);
    }

    private ReplicaPlacement placement(Superblock superblock, VolumeInfo info) {
        if (info.replication().isEmpty()) return superblock.placement();
        try {
            return ReplicaPlacement.parse(info.replication());
        } catch (IllegalArgumentException e) {
            markCorrupt(files.vif() + ": " + e.getMessage());
            return superblock.placement();
        }
    }

    private void prepareIndex(
            DiskFile dat, RecordVersion version, long firstRecordAt, boolean hasRecords, boolean writable)
            throws IOException {
        if (hasIndex || disk.exists(files.idx())) return;
        if (!writable) {
            throw new VolumeRejectedException(files.idx() + " is missing and " + files.dat()
                    + " is not writable; make it writable so that the index can be rebuilt");
        }
        if (hasRecords) {
            rebuildIndex(dat, version, firstRecordAt, "missing");
        } else {
            disk.open(files.idx(), Open.CREATE).close();
        }
    }

    private void rebuildIndex(DiskFile dat, RecordVersion version, long firstRecordAt, String reason)
            throws IOException {
        LOG.warn("{} is {}; rebuilding it from the data file", files.idx(), reason);
        try {
            Optional<String> corruption = IndexRebuild.run(disk, files, dat, version, firstRecordAt, unsyncedFrom);
            corruption.ifPresent(problem -> markCorrupt(files.dat() + ": " + problem));
        } catch (DiskFullException e) {
            throw new VolumeRejectedException(
                    files.idx() + " is " + reason + " and there is not enough disk space to rebuild it;"
                            + " free up space, then restart the server or mount the volume");
        }
    }

    private Volume load(
            FileGeneration generation,
            long datBytes,
            LoadedIndex loaded,
            long firstRecordAt,
            Ttl ttl,
            ReplicaPlacement placement,
            VolumeInfo info,
            boolean writable)
            throws IOException {
        IndexReplay replay = loaded.replay();
        long lastEpochNanos = check(generation, replay);
        long end = roundUp(datBytes);
        if (writable && !readOnly.has(ReadOnlyCause.CORRUPT)) {
            long from = replay.hasRecords() ? replay.end() : firstRecordAt;
            end = repairTail(generation, datBytes, replay, from, lastEpochNanos);
            lastEpochNanos = check(generation, replay);
        }
        if (info.readOnly()) {
            ReadOnlyCause cause = info.readOnlyCanDelete() ? ReadOnlyCause.MARKED_CAN_DELETE : ReadOnlyCause.MARKED;
            readOnly = readOnly.with(cause, "marked read-only in " + files.vif());
        }
        // Treat an empty info file as missing, but keep a corrupt one for inspection.
        if (info == VolumeInfo.NONE && writable && (!disk.exists(files.vif()) || disk.size(files.vif()) == 0)) {
            info = VolumeInfo.fresh(generation.version, 0);
            writeMissingInfo(info);
        }
        // A SeaweedFS vacuum sorts records by key and keeps their timestamps, but a volume that was never vacuumed is
        // in timestamp order.
        if (generation.revision == 0 && replay.isAscending()) generation.order(AppendTimes.Order.FULLY_ORDERED);
        long modified = disk.modifiedEpochSeconds(files.dat());
        long latest = AppendTimes.latest(generation, lastEpochNanos, modified);
        AppendLog log = new AppendLog(generation, end, replay.rows() * IndexRow.BYTES, latest);
        DataHashes dataHashes = new DataHashes(loaded.counters().live() == 0 ? end : 0);
        VolumeWriter writer = new VolumeWriter(
                ttl,
                context,
                loaded.counters(),
                dataHashes,
                log,
                modified,
                ttl.isNone() ? modified : lastStored(generation, replay, modified));
        boolean hasKnownEnd = !readOnly.has(ReadOnlyCause.CORRUPT) || (replay.end() == end && end == datBytes);
        return new Volume(context, files, generation, ttl, placement, info, writer, readOnly, hasKnownEnd);
    }

    /**
     * Returns when the last file was stored, in seconds since the epoch. Falls back to the data file's modification
     * time if other software has sorted the records.
     */
    private static long lastStored(FileGeneration generation, IndexReplay replay, long modified) {
        boolean isKnown = generation.version == RecordVersion.V3 && replay.isAscending() && replay.lastFileEntry() != 0;
        if (!isKnown) return modified;
        try {
            return Math.min(modified, AppendTimes.timeAt(generation, replay.lastFileEntry()) / EpochNanos.PER_SECOND);
        } catch (IOException e) {
            return modified;
        }
    }

    private void writeMissingInfo(VolumeInfo info) {
        try {
            VolumeInfoFile.write(disk, files.vif(), info);
        } catch (IOException e) {
            LOG.warn("failed to recreate missing {}: {}", files.vif(), e.getMessage());
        }
    }

    private long repairTail(
            FileGeneration generation, long datBytes, IndexReplay replay, long from, long lastEpochNanos)
            throws IOException {
        try {
            return new TailRepair(disk, files, generation.dat, generation.idx, generation.version, replay)
                    .run(from, datBytes, lastEpochNanos);
        } catch (IOException e) {
            // Serve the readable part anyway, because torn tails are common on a full disk.
            markCorrupt(files.dat() + ": failed to repair the torn tail after offset " + from + " (" + e.getMessage()
                    + "); free up space or check the disk, then restart the server");
            return roundUp(generation.dat.size());
        }
    }

    /** Verifies the last indexed record and returns its timestamp. */
    private long check(FileGeneration generation, IndexReplay replay) throws IOException {
        if (replay.reachesBeyond()) {
            markCorrupt(files.dat() + " at " + IndexEntry.offset(replay.beyondEntry()) + ": the record for key "
                    + Long.toHexString(replay.beyondKey()) + " extends past the end of the file");
        }
        if (!replay.hasRecords()) return 0;
        long offset = replay.lastOffset();
        int bodyBytes = Math.max(0, IndexEntry.bodyBytes(replay.lastEntry()));
        try {
            return RecordReader.verify(
                            generation.dat, files.dat(), generation.version, offset, replay.lastKey(), bodyBytes)
                    .appendEpochNanos();
        } catch (CorruptRecordException e) {
            markCorrupt("the last indexed record (key " + Long.toHexString(replay.lastKey()) + ") is corrupt: "
                    + e.getMessage());
            return 0;
        }
    }

    private void markCorrupt(String problem) {
        if (readOnly.has(ReadOnlyCause.CORRUPT)) return;
        LOG.error("opening {} read-only: {}", files.dat(), problem);
        readOnly = readOnly.with(ReadOnlyCause.CORRUPT, problem);
    }

    private static long roundUp(long bytes) {
        return (bytes + RecordVersion.UNIT_BYTES - 1) / RecordVersion.UNIT_BYTES * RecordVersion.UNIT_BYTES;
    }
}
