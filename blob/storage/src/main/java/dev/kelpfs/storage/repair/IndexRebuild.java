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
 * Writes a new index file from the data file when the old one is missing, empty or incomplete. Whatever remains of the
 * old index supplies what the data file cannot: whether an unmarked bodiless record is a live empty file or a deletion
 * (assumed to be a deletion if there is no old index), deletions that have no marker, and the key of a record with a
 * corrupt header ({@link PreviousIndex}).
 */
public final class IndexRebuild implements RecordWalk.Visitor, AutoCloseable {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final long PROGRESS_INTERVAL_BYTES = 1 << 20;

    private final DiskFile out;
    private final ScanObserver observer;
    private final RecordVersion version;
    private final long datBytes;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    /**
     * The old rows of bodiless records (empty files and deletions), by offset. Kept off-heap, because a volume can have
     * many millions of them.
     */
    private final NeedleIndex knownBodiless;

    private final boolean fromScratch;

    /** The offset from which incomplete records are the start of a torn tail, rather than corruption. */
    private final long unsyncedFrom;

    private boolean isInTornTail;

    private final Map<Long, Long> markerless = new LinkedHashMap<>();
    private final List<PreviousIndex.Gap> gaps = new ArrayList<>();
    private long written;
    private long lastKnownOffset;
    private final RebuildReport report = new RebuildReport();
    private long reportedAt;

    private IndexRebuild(
            DiskFile out,
            RecordVersion version,
            long datBytes,
            boolean fromScratch,
            long unsyncedFrom,
            ScanObserver observer) {
        this.unsyncedFrom = unsyncedFrom;
        this.fromScratch = fromScratch;
        this.out = out;
        this.version = version;
        this.datBytes = datBytes;
        this.observer = observer;
        this.knownBodiless = new NeedleIndex(datBytes);
    }

    /**
     * Rebuilds the index file and durably installs it.
     *
     * @param unsyncedFrom the offset of the first record that may not have been synced before a crash, or {@link
     *     Long#MAX_VALUE}. The index ends before the first incomplete record after it
     * @return a description of the corruption found, or empty if there is none
     */
    public static Optional<String> run(
            Disk disk, VolumeFiles files, DiskFile dat, RecordVersion version, long firstRecordAt, long unsyncedFrom)
            throws IOException {
        RebuildReport report = stage(disk, files, dat, version, firstRecordAt, unsyncedFrom, _ -> {});
        install(disk, files);
        return report.firstCorruption();
    }

    /**
     * Durably writes the new index file under a temporary name, leaving the current one unchanged.
     *
     * @throws IOException on a disk error or a full disk, in which case the new file is deleted
     */
    static RebuildReport stage(
            Disk disk,
            VolumeFiles files,
            DiskFile dat,
            RecordVersion version,
            long firstRecordAt,
            long unsyncedFrom,
            ScanObserver observer)
            throws IOException {
        Path staged = files.stagedIdx();
        disk.delete(staged);
        // A power loss can leave a new volume's index empty. Such an index is still valid: no deletion was ever
        // acknowledged.
        boolean known = disk.exists(files.idx());
        try (DiskFile out = disk.open(staged, Open.CREATE_NEW);
                IndexRebuild rebuild = new IndexRebuild(
                        out, version, dat.size(), !known, known ? unsyncedFrom : Long.MAX_VALUE, observer)) {
            if (known) rebuild.readOldRows(disk, files.idx());
            new RecordWalk(dat, files.dat(), version, rebuild.datBytes, rebuild::isIndexedBodiless)
                    .walk(firstRecordAt, 0, true, rebuild);
            for (Map.Entry<Long, Long> row : rebuild.markerless.entrySet()) rebuild.row(row.getKey(), row.getValue());
            rebuild.flush();
            if (known && dat.size() < IndexEntry.OFFSET_LIMIT_BYTES) rebuild.compareWithOldRows(disk, files.idx(), dat);
            out.sync();
            observer.processed(rebuild.datBytes);
            return rebuild.report;
        } catch (IOException | RuntimeException | Error e) {
            deleteAfter(e, disk, staged);
            throw e;
        }
    }

    // Delete the incomplete index: it is useless, and the disk may be full.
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

    /** Durably replaces the current index file with the new one and deletes the caches derived from the old one. */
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
                if (empty || (deletion && !isKnownEmpty(IndexEntry.offset(entry))))
                    knownBodiless.put(IndexEntry.offset(entry), entry);
            });
        }
    }

    private boolean isIndexedBodiless(long offset) {
        return fromScratch || knownBodiless.find(offset) != IndexEntry.ABSENT;
    }

    private boolean isKnownEmpty(long offset) {
        return IndexEntry.isLive(knownBodiless.find(offset));
    }

    @Override
    public void record(RecordWalk.Found found) throws IOException {
        if (isInTornTail) return;
        long offset = found.offset();
        reportProgress(offset);
        boolean ambiguous = found.kind() == RecordWalk.Kind.DELETION_OR_EMPTY;
        if (ambiguous && !isIndexedBodiless(offset)) {
            handleAmbiguousRecord(found);
            return;
        }
        if (ambiguous && fromScratch) report.countGuess();
        row(
                found.keyBits(),
                IndexEntry.of(
                        offset,
                        switch (found.kind()) {
                            case DATA, LIVE_EMPTY -> found.bodyBytes();
                            case DELETION -> IndexEntry.DELETED_BODY_BYTES;
                            case DELETION_OR_EMPTY -> isKnownEmpty(offset) ? 0 : IndexEntry.DELETED_BODY_BYTES;
                        }));
    }

    // A record after the last indexed one was never acknowledged, so ignore it. An earlier record has lost its index
    // row and may be a deletion or an empty file; either way, the key's previous content must not reappear.
    private void handleAmbiguousRecord(RecordWalk.Found found) throws IOException {
        if (found.offset() > lastKnownOffset) return;
        row(found.keyBits(), IndexCheck.unreadable(found.offset(), found.bodyBytes()));
        report.countCorruption("the record for key " + Long.toHexString(found.keyBits()) + " at offset "
                + found.offset() + " has lost its index row and could be an empty file or a deletion");
    }

    // Index the corrupt record so that reads fail. Otherwise, older content for the key would reappear.
    @Override
    public void corrupt(RecordWalk.Found found) throws IOException {
        if (reachesTornTail(found.offset())) return;
        boolean tornTail = found.end(version) >= datBytes && found.offset() > lastKnownOffset;
        if (tornTail) {
            report.tornTail(datBytes - found.offset());
            return;
        }
        row(found.keyBits(), IndexEntry.of(found.offset(), found.bodyBytes()));
        report.countCorruption("the record for key " + Long.toHexString(found.keyBits()) + " at offset "
                + found.offset() + " failed verification");
    }

    @Override
    public void gap(long from, long to) {
        if (reachesTornTail(from)) return;
        // A gap at the end of the file is a torn tail, which is truncated later.
        if (to >= datBytes) {
            report.tornTail(to - from);
            return;
        }
        report.countCorruption("no valid record between offsets " + from + " and " + to);
        if (gaps.size() < KeyMismatch.MAX_EXAMINED) gaps.add(new PreviousIndex.Gap(from, to));
    }

    private boolean reachesTornTail(long incompleteAt) {
        isInTornTail |= incompleteAt >= unsyncedFrom && incompleteAt > lastKnownOffset;
        return isInTornTail;
    }

    private void reportProgress(long offset) {
        if (offset - reportedAt < PROGRESS_INTERVAL_BYTES) return;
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

    /**
     * Receives the progress of a data file scan. Called on the scanning thread about once per MiB and at the end; must not
     * block.
     */
    @FunctionalInterface
    public interface ScanObserver {
        /**
         * Reports progress.
         *
         * @param datBytes number of bytes processed so far
         */
        void processed(long datBytes);
    }
}
