package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.files.ReadOnlyDat;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Reads a volume's live and dead records, for tools that list or copy them. Never modifies the disk: a volume that a
 * server would have to repair first is rejected. The volume must not be written to during the scan. Not thread-safe.
 */
public final class VolumeScan implements AutoCloseable {
    private static final int BATCH_ROWS = 16 * 1024;

    private final VolumeFiles files;
    private final ReadOnlyDat dat;
    private final LoadedIndex loaded;
    private final Optional<String> conflict;

    private VolumeScan(VolumeFiles files, ReadOnlyDat dat, LoadedIndex loaded, Optional<String> conflict) {
        this.files = files;
        this.dat = dat;
        this.loaded = loaded;
        this.conflict = conflict;
    }

    /**
     * Opens a volume for reading and loads its index into memory.
     *
     * @throws VolumeRejectedException if the volume does not exist, its format is unsupported, or its index file is
     *     missing or corrupt; the message includes a remedy
     */
    public static VolumeScan open(Disk disk, RandomGenerator random, VolumeFiles location) throws IOException {
        VolumeFiles files = location.located(disk);
        ReadOnlyDat dat = ReadOnlyDat.open(disk, files);
        LoadedIndex loaded = null;
        try {
            requireIndexFile(disk, files.idx());
            loaded = LoadedIndex.load(
                    disk, random, files, dat.version(), dat.file().size(), false);
            return new VolumeScan(files, dat, loaded, checkIndex(files, dat, loaded));
        } catch (IOException | RuntimeException e) {
            if (loaded != null) loaded.close();
            dat.close();
            throw e;
        }
    }

    private static void requireIndexFile(Disk disk, Path idx) throws VolumeRejectedException {
        if (!disk.exists(idx))
            throw new VolumeRejectedException(idx + " is missing; run weed fix to rebuild it from the data file");
    }

    /** Rejects a corrupt index, and returns any conflict between the index and data files. */
    private static Optional<String> checkIndex(VolumeFiles files, ReadOnlyDat dat, LoadedIndex loaded)
            throws IOException {
        IndexReplay replay = loaded.replay();
        boolean lost =
                replay.rows() == 0 && dat.file().size() > dat.superblock().firstRecordAt();
        boolean torn = loaded.file().size() % IndexRow.BYTES != 0;
        IndexCheck check = replay.check(dat.file(), files.dat(), loaded.file());
        boolean holes =
                replay.hasHoles() || replay.lacksFirstRecords(dat.superblock().firstRecordAt());
        if (lost || torn || holes || check.isIndexCorrupt()) {
            throw new VolumeRejectedException(
                    files.idx() + " is corrupt; run weed fix to rebuild it from the data file");
        }
        return check.conflict();
    }

    /** Called for each record. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Visits a record.
         *
         * @return false to stop the scan
         */
        boolean record(ScannedRecord record) throws IOException;
    }

    public VolumeName name() {
        return files.name();
    }

    public RecordVersion version() {
        return dat.version();
    }

    /** Returns the number of rows in the index file, an upper bound on the records visited. */
    public long rows() {
        return loaded.replay().rows();
    }

    /** Returns human-readable warnings about problems that may make a scan incomplete. */
    public List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>();
        conflict.ifPresent(warnings::add);
        long from = loaded.replay().hasRecords()
                ? loaded.replay().end()
                : dat.superblock().firstRecordAt();
        long bytes = dat.file().size() - from;
        if (bytes > 0) {
            warnings.add(bytes + " bytes of " + files.dat() + " starting at offset " + from
                    + " are not indexed; run weed fix to index the complete records among them");
        }
        return warnings;
    }

    /**
     * Visits all live and dead needle records in index file order, which is data file order unless a vacuum or tool has
     * sorted it. Delete markers are skipped.
     */
    public void walk(Visitor visitor) throws IOException {
        boolean[] ended = {false};
        for (long first = 0; first < rows() && !ended[0]; first += BATCH_ROWS) {
            IndexFile.walk(loaded.file(), first, Math.min(rows(), first + BATCH_ROWS), (_, keyBits, entry) -> {
                if (ended[0] || !IndexEntry.isLive(entry)) return;
                long now = loaded.index().find(keyBits);
                boolean live = IndexEntry.isLive(now) && IndexEntry.offset(now) == IndexEntry.offset(entry);
                ended[0] = !visitor.record(new ScannedRecord(dat, files.dat(), keyBits, entry, live));
            });
        }
    }

    @Override
    public void close() throws IOException {
        try {
            loaded.close();
        } finally {
            dat.close();
        }
    }
}
