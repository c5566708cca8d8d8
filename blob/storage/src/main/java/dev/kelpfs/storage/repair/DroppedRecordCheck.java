package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that the records a vacuum is about to drop are really dead. Opening a volume compares only the last index
 * rows with their records, so a corrupt older row may hide an intact record under another key or keep a deleted needle
 * alive. An index rebuild can repair that only while the record still exists.
 *
 * <p>Rows arrive in ascending offset order. A row that matches its record's header accounts for that record's bytes;
 * unaccounted bytes are scanned for complete records. Such a record is dead if a later row or record has the same key.
 * Live rows are not checked, because copying their records verifies them. Not thread-safe.
 */
public final class DroppedRecordCheck implements AutoCloseable {
    /**
     * Maximum number of mismatches between index rows and records; with more, the index is considered unusable for a
     * vacuum.
     */
    private static final int MAX_MISMATCHES = 10_000;

    private static final int PAGE_BYTES = 4096;
    /** The largest record offset that an index row can represent. Delete markers may be stored at higher offsets. */
    private static final long LAST_OFFSET = IndexEntry.OFFSET_LIMIT_BYTES - RecordVersion.UNIT_BYTES;
    /** Sentinel entry for a key whose unindexed record is superseded by a later index row. */
    private static final long SUPERSEDED = IndexEntry.of(LAST_OFFSET, Integer.MIN_VALUE);

    private final DiskFile dat;
    private final VolumeFiles files;
    private final RecordVersion version;
    private final NeedleIndex index;
    private final long datEnd;
    private final ReadListener readListener;
    private final KeyEvidence evidence;
    private final ByteBuffer headers =
            ByteBuffer.allocateDirect(PAGE_BYTES + NeedleHeader.BYTES).limit(0);
    private long headersAt;
    private long coveredEnd;

    /**
     * The latest state of each key found in the unindexed regions of the data file: a live entry, or a deleted entry
     * with the offset of the delete marker.
     */
    private @Nullable NeedleIndex found;
    /**
     * Body lengths of the mismatched index rows in the current gap, keyed by offset. Used to distinguish empty files
     * from deletions.
     */
    private final Map<Long, Integer> rowBodyBytes = new HashMap<>();

    private final List<Mismatch> deletions = new ArrayList<>();
    private long mismatchCount;
    private @Nullable Mismatch excessMismatch;

    private record Mismatch(long keyBits, long offset, String description) {}

    /** Called with the number of bytes read. May block, or abort the check by throwing. */
    @FunctionalInterface
    public interface ReadListener {
        void read(long bytes) throws IOException;
    }

    /** Called for each record that must not be dropped. */
    @FunctionalInterface
    public interface Findings {
        /**
         * Reports a finding.
         *
         * @param keyBits the key whose content would be lost or resurrected
         * @param detail the file, the offset and a remedy
         */
        void found(long keyBits, String detail) throws IOException;
    }

    /**
     * Creates the check.
     *
     * @param datEnd the offset at which the check ends; records appended beyond it in the meantime supersede earlier
     *     ones
     */
    public DroppedRecordCheck(
            DiskFile dat,
            RecordVersion version,
            NeedleIndex index,
            VolumeFiles files,
            long firstRecordAt,
            long datEnd,
            ReadListener readListener)
            throws IOException {
        this.dat = dat;
        this.files = files;
        this.version = version;
        this.index = index;
        this.datEnd = Math.min(datEnd, dat.size());
        this.readListener = readListener;
        this.evidence = new KeyEvidence(dat, version);
        this.coveredEnd = firstRecordAt;
    }

    /** Adds the row of a live needle, whose record is verified when it is copied. */
    public void addLive(long entry) throws IOException {
        coverBytes(IndexEntry.offset(entry), version.recordBytes(IndexEntry.bodyBytes(entry)));
    }

    /** Adds an index row that does not belong to a live needle. The row's offset must not be 0. */
    public void addDead(long keyBits, long entry) throws IOException {
        long offset = IndexEntry.offset(entry);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        NeedleHeader header = header(offset);
        boolean deletion = bodyBytes == IndexEntry.DELETED_BODY_BYTES;
        if (header != null
                && header.key().bits() == keyBits
                && header.bodyBytes() >= 0
                && (deletion || header.bodyBytes() == bodyBytes)) {
            coverBytes(offset, version.recordBytes(header.bodyBytes()));
            return;
        }
        // An index row has a limited offset range, so the offsets of delete markers beyond that limit wrap around to 0.
        NeedleHeader beyondLimit = deletion ? header(offset + IndexEntry.OFFSET_LIMIT_BYTES) : null;
        if (beyondLimit != null && beyondLimit.key().bits() == keyBits && beyondLimit.bodyBytes() == 0) return;
        if (header != null && mismatchCount < MAX_MISMATCHES && isKeyCorrupt(keyBits, entry, header)) {
            coverBytes(offset, version.recordBytes(header.bodyBytes()));
            return;
        }
        String actual = header == null ? "is past the end of the file" : "has key " + header.key();
        Mismatch mismatch = new Mismatch(
                keyBits,
                offset,
                files.dat() + " at offset " + offset + " " + actual + ", but the index has "
                        + (deletion ? "a deletion of key " : "key ") + Long.toHexString(keyBits) + " there");
        if (mismatchCount++ == MAX_MISMATCHES) excessMismatch = mismatch;
        if (mismatchCount > MAX_MISMATCHES) return;
        rowBodyBytes.put(offset, bodyBytes);
        if (deletion) deletions.add(mismatch);
    }

    /**
     * Returns whether the record header's key is corrupt and the index row is correct, judging by other records with
     * either key.
     */
    private boolean isKeyCorrupt(long keyBits, long entry, NeedleHeader header) throws IOException {
        KeyMismatch mismatch = IndexCheck.mismatch(keyBits, entry, header);
        if (!evidence.isSimilar(entry, mismatch.headerEntry) || header.key().bits() == keyBits) return false;
        mismatch.loadOtherRecords(index.find(keyBits), index.find(header.key().bits()));
        return mismatch.verdict(evidence) == KeyMismatch.Verdict.ROW;
    }

    /**
     * Checks the rest of the file and reports the findings.
     *
     * @param idx the index file
     * @param rows the number of its rows that were passed to this check
     */
    public void finish(DiskFile idx, long rows, Findings findings) throws IOException {
        coverBytes(datEnd, 0);
        if (found != null) {
            markSuperseded(found, idx, rows);
            List<Mismatch> contradictions = new ArrayList<>();
            found.forEach((keyBits, entry) -> checkContradiction(keyBits, entry, contradictions));
            for (Mismatch each : contradictions) report(each, findings);
        }
        for (Mismatch each : deletions) {
            boolean hasOtherMarker = found != null && isMarker(found.find(each.keyBits()));
            if (!IndexEntry.isLive(index.find(each.keyBits())) && !hasOtherMarker) report(each, findings);
        }
        if (excessMismatch != null) report(excessMismatch, findings);
    }

    private void report(Mismatch mismatch, Findings findings) throws IOException {
        findings.found(
                mismatch.keyBits(),
                mismatch.description() + "; either " + files.idx()
                        + " or the record is corrupt. Stop the server, then run weed fix to rebuild the index from the"
                        + " records, or weed compact -dropUnreadable to trust the index");
    }

    private void markSuperseded(NeedleIndex records, DiskFile idx, long rows) throws IOException {
        IndexFile.walk(idx, 0, rows, (_, keyBits, entry) -> {
            long record = records.find(keyBits);
            if (IndexEntry.isLive(record) && IndexEntry.offset(entry) > IndexEntry.offset(record))
                records.put(keyBits, SUPERSEDED);
        });
    }

    private void checkContradiction(long keyBits, long record, List<Mismatch> contradictions) {
        if (record == SUPERSEDED || contradictions.size() > MAX_MISMATCHES) return;
        long now = index.find(keyBits);
        long offset = IndexEntry.offset(record);
        String key = Long.toHexString(keyBits);
        // The index entry of a deleted needle keeps the offset of the needle's last data record.
        boolean later = now != IndexEntry.ABSENT && IndexEntry.offset(now) >= offset;
        if (IndexEntry.isLive(record)) {
            if (later) return;
            contradictions.add(new Mismatch(
                    keyBits,
                    offset,
                    files.dat() + " at offset " + offset + ": found a complete record for key " + key
                            + " that was never overwritten or deleted, but no index row points to it"));
        } else if (IndexEntry.isLive(now) && !later) {
            contradictions.add(new Mismatch(
                    keyBits,
                    offset,
                    files.dat() + " at offset " + offset + ": key " + key
                            + " is deleted in the data file but not in the index"));
        }
    }

    private static boolean isMarker(long entry) {
        return entry != IndexEntry.ABSENT && entry != SUPERSEDED && !IndexEntry.isLive(entry);
    }

    private void coverBytes(long from, long bytes) throws IOException {
        if (from > coveredEnd) search(coveredEnd, from);
        rowBodyBytes.clear();
        coveredEnd = Math.max(coveredEnd, from + bytes);
    }

    private void search(long from, long to) throws IOException {
        // Scan the same way an index rebuild does, so that nothing a rebuild would find is lost.
        new RecordWalk(dat, files.dat(), version, Math.min(to, datEnd), _ -> true)
                .walk(from, 0, true, new RecordWalk.Visitor() {
                    @Override
                    public void record(RecordWalk.Found record) throws IOException {
                        readListener.read(record.end(version) - record.offset());
                        addUnindexedRecord(record);
                    }

                    @Override
                    public void corrupt(RecordWalk.Found record) throws IOException {
                        readListener.read(record.end(version) - record.offset());
                    }

                    @Override
                    public void gap(long start, long gapEnd) throws IOException {
                        readListener.read(gapEnd - start);
                    }
                });
    }

    private void addUnindexedRecord(RecordWalk.Found record) {
        if (found == null) found = new NeedleIndex(record.keyBits());
        long offset = Math.min(record.offset(), LAST_OFFSET);
        long marker = IndexEntry.of(offset, IndexEntry.DELETED_BODY_BYTES);
        switch (record.kind()) {
            case DATA, LIVE_EMPTY -> found.put(record.keyBits(), IndexEntry.of(offset, record.bodyBytes()));
            case DELETION -> found.put(record.keyBits(), marker);
            case DELETION_OR_EMPTY -> {
                Integer bodyInRow = rowBodyBytes.get(record.offset());
                if (bodyInRow != null) found.put(record.keyBits(), bodyInRow == 0 ? IndexEntry.of(offset, 0) : marker);
                // A record without an index entry was never acknowledged. It may be a tombstone, so the key's earlier
                // record can be dropped.
                else if (IndexEntry.isLive(found.find(record.keyBits()))) found.put(record.keyBits(), SUPERSEDED);
            }
        }
    }

    /** Returns the header at an offset, or null if it extends past the end of the file. */
    private @Nullable NeedleHeader header(long offset) throws IOException {
        if (offset + NeedleHeader.BYTES > datEnd) return null;
        if (offset < headersAt || offset + NeedleHeader.BYTES > headersAt + headers.limit()) {
            // Read to the end of the page, which costs no more than a smaller read and may include the next header.
            long end = Math.min(datEnd, (offset + NeedleHeader.BYTES + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES);
            headersAt = offset;
            headers.clear().limit((int) (end - offset));
            RecordReader.readFully(dat, files.dat(), headers, offset, offset);
            headers.flip();
            readListener.read(headers.limit());
        }
        return NeedleHeader.decode(headers, (int) (offset - headersAt));
    }

    @Override
    public void close() {
        if (found != null) found.close();
    }
}
