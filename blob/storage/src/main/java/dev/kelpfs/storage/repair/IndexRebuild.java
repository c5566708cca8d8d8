package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a new index file from the data file if the old one is missing, empty or has lost parts. The rest of the old
 * one is used for what the data file does not show: whether a record without body and without a mark is a live empty
 * file or a deletion (without an old file it counts as a deletion), deletions that have no marker, and the key of a
 * record whose header is damaged ({@link PreviousIndex}).
 */
public final class IndexRebuild implements RecordWalk.Visitor, AutoCloseable {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final long OBSERVED_BYTES = 1 << 20;

    private final DiskFile out;
    private final ScanObserver observer;
    private final RecordVersion version;
    private final long datBytes;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    /**
     * The old rows of records without body, by offset: empty files and deletions. A volume can have many millions of them, and the heap of
     * a server has no room for that.
     */
    private final NeedleIndex knownBodiless;
    private final boolean fromScratch;
    private final Map<Long, Long> markerless = new LinkedHashMap<>();
    private final List<PreviousIndex.Gap> gaps = new ArrayList<>();
    private long written;
    private long lastKnownOffset;
    private final RebuildReport report = new RebuildReport();
    private long reportedAt;

    private IndexRebuild(
            DiskFile out, RecordVersion version, long datBytes, boolean fromScratch, ScanObserver observer) {
        this.fromScratch = fromScratch;
        this.out = out;
        this.version = version;
        this.datBytes = datBytes;
        this.observer = observer;
        this.knownBodiless = new NeedleIndex(datBytes);
    }

    /**
     * Rebuilds the index file and puts it in place, durably.
     *
     * @return the damage that was found, for people; empty if there is none
     */
    public static Optional<String> run(
            Disk disk, VolumeFiles files, DiskFile dat, RecordVersion version, long firstRecordAt) throws IOException {
        RebuildReport report = stage(disk, files, dat, version, firstRecordAt, _ -> {});
        install(disk, files);
        return report.firstDamage();
    }

    /**
     * Writes the new index file, durably, under a temporary name; the current one is not changed.
     *
     * @throws IOException if the disk failed or is full; the new file is removed then
     */
    static RebuildReport stage(
            Disk disk, VolumeFiles files, DiskFile dat, RecordVersion version, long firstRecordAt, ScanObserver observer)
            throws IOException {
        Path staged = files.stagedIdx();
        disk.delete(staged);
        // A power loss can leave the index of a new volume empty. No deletion was acknowledged there.
        boolean known = disk.exists(files.idx());
        try (DiskFile out = disk.open(staged, Open.CREATE_NEW);
                IndexRebuild rebuild = new IndexRebuild(out, version, dat.size(), !known, observer)) {
            if (known) rebuild.readOldRows(disk, files.idx());
            new RecordWalk(dat, files.dat(), version, rebuild.datBytes, rebuild::isNamedBodiless)
                    .walk(firstRecordAt, 0, true, rebuild);
            for (Map.Entry<Long, Long> row : rebuild.markerless.entrySet()) rebuild.row(row.getKey(), row.getValue());
            rebuild.flush();
            if (known && dat.size() < IndexEntry.OFFSET_LIMIT_BYTES) rebuild.compareWithOldRows(disk, files.idx(), dat);
            out.sync();
            observer.processed(rebuild.datBytes);
            return rebuild.report;
        } catch (IOException | RuntimeException | Error failed) {
            deleteAfter(failed, disk, staged);
            throw failed;
        }
    }

    // An incomplete index is useless, and a full disk needs the space.
    private static void deleteAfter(Throwable failed, Disk disk, Path staged) {
        try {
            disk.delete(staged);
        } catch (IOException suppressed) {
            failed.addSuppressed(suppressed);
        }
    }

    private void compareWithOldRows(Disk disk, Path idx, DiskFile dat) throws IOException {
        try (DiskFile old = disk.open(idx, Open.READ)) {
            new PreviousIndex(out, new KeyEvidence(dat, version), gaps).correct(old, report);
        }
    }

    /**
     * Replaces the current index file by the new one, durably, and removes the caches that were derived from the old
     * one.
     */
    static void install(Disk disk, VolumeFiles files) throws IOException {
        disk.rename(files.stagedIdx(), files.idx());
        disk.syncDirectory(files.indexDirectory());
        for (Path cache : files.indexCaches()) disk.deleteTree(cache);
    }

    private void readOldRows(Disk disk, Path idx) throws IOException {
        try (DiskFile old = disk.open(idx, Open.READ)) {
            IndexFile.walk(old, 0, (_, keyBits, entry) -> {
                if (IndexEntry.offset(entry) == 0) {
                    boolean deletion = keyBits != 0 && IndexEntry.bodyBytes(entry) == IndexEntry.DELETED_BODY_BYTES;
                    if (deletion) markerless.put(keyBits, entry);
                    return;
                }
                markerless.remove(keyBits);
                lastKnownOffset = Math.max(lastKnownOffset, IndexEntry.offset(entry));
                boolean empty = IndexEntry.bodyBytes(entry) == 0;
                boolean deletion = IndexEntry.bodyBytes(entry) == IndexEntry.DELETED_BODY_BYTES;
                if (empty || (deletion && !isKnownEmpty(IndexEntry.offset(entry)))) knownBodiless.put(IndexEntry.offset(entry), entry);
            });
        }
    }

    private boolean isNamedBodiless(long offset) {
        return fromScratch || knownBodiless.find(offset) != IndexEntry.ABSENT;
    }

    private boolean isKnownEmpty(long offset) {
        return IndexEntry.isLive(knownBodiless.find(offset));
    }

    @Override
    public void record(RecordWalk.Found found) throws IOException {
        long offset = found.offset();
        reportProgress(offset);
        boolean ambiguous = found.kind() == RecordWalk.Kind.DELETION_OR_EMPTY;
        if (ambiguous && !isNamedBodiless(offset)) {
            unknown(found);
            return;
        }
        if (ambiguous && fromScratch) report.countGuess();
        row(found.keyBits(), IndexEntry.of(offset, switch (found.kind()) {
            case DATA, LIVE_EMPTY -> found.bodyBytes();
            case DELETION -> IndexEntry.DELETED_BODY_BYTES;
            case DELETION_OR_EMPTY -> isKnownEmpty(offset) ? 0 : IndexEntry.DELETED_BODY_BYTES;
        }));
    }

    // A record after the last row was never acknowledged. Before it, the row of this record is lost, and the record
    // may be a deletion or an empty file: in both cases the earlier content of the key must not reappear.
    private void unknown(RecordWalk.Found found) throws IOException {
        if (found.offset() > lastKnownOffset) return;
        row(found.keyBits(), IndexCheck.unreadable(found.offset(), found.bodyBytes()));
        report.countDamage("the record for key " + Long.toHexString(found.keyBits()) + " at offset " + found.offset() + " has lost its index row and could be an empty file or a deletion");
    }

    // The record keeps its row, so that reading it fails. Without a row an older content of the key would reappear.
    @Override
    public void damaged(RecordWalk.Found found) throws IOException {
        boolean tornTail = found.end(version) >= datBytes && found.offset() > lastKnownOffset;
        if (tornTail) {
            report.tornTail(datBytes - found.offset());
            return;
        }
        row(found.keyBits(), IndexEntry.of(found.offset(), found.bodyBytes()));
        report.countDamage("the record for key " + Long.toHexString(found.keyBits()) + " at offset " + found.offset() + " failed verification");
    }

    @Override
    public void gap(long from, long to) {
        // A gap at the end of the file is a torn tail, which is cut off later.
        if (to >= datBytes) {
            report.tornTail(to - from);
            return;
        }
        report.countDamage("no valid record between offsets " + from + " and " + to);
        if (gaps.size() < KeyMismatch.MAX_EXAMINED) gaps.add(new PreviousIndex.Gap(from, to));
    }

    private void reportProgress(long offset) {
        if (offset - reportedAt < OBSERVED_BYTES) return;
        reportedAt = offset;
        observer.processed(offset);
    }

    private void row(long keyBits, long entry) throws IOException {
        if (chunk.remaining() < IndexRow.BYTES) flush();
        IndexRow.encode(chunk, keyBits, entry);
        report.row();
    }

    private void flush() throws IOException {
        int bytes = chunk.flip().remaining();
        out.write(chunk, written);
        written += bytes;
        chunk.clear();
    }

    @Override
    public void close() {
        knownBodiless.close();
    }
}
