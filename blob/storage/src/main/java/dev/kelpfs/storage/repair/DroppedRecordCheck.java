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
 * Checks that the records that a vacuum is about to drop are really dead. Opening a volume compares only the last rows
 * of the index with their records. So a damaged older row may hide an intact record under another key, or keep a
 * deleted needle alive. A rebuild of the index repairs that, as long as the record still exists.
 *
 * <p>The rows come in ascending order of their offsets. A row that matches the header of its record accounts for the
 * record's bytes; bytes that no row accounts for are searched for whole records. Such a record is dead if a row or
 * another record of its key is after it. Live rows are not checked, because copying their records verifies them. Used
 * by one thread.
 */
public final class DroppedRecordCheck implements AutoCloseable {
    /** Most rows that do not match their records; with more the index is useless for a vacuum. */
    private static final int MAX_MISFITS = 10_000;
    private static final int PAGE_BYTES = 4096;
    /** Largest offset of a record that a row can express. Markers of deletions may be after it. */
    private static final long LAST_OFFSET = IndexEntry.OFFSET_LIMIT_BYTES - RecordVersion.UNIT_BYTES;
    /** Entry of a key that has a row after its record. */
    private static final long SUPERSEDED = IndexEntry.of(LAST_OFFSET, Integer.MIN_VALUE);

    private final DiskFile dat;
    private final VolumeFiles files;
    private final RecordVersion version;
    private final NeedleIndex index;
    private final long datEnd;
    private final Reading reading;
    private final KeyEvidence evidence;
    private final ByteBuffer headers = ByteBuffer.allocateDirect(PAGE_BYTES + NeedleHeader.BYTES).limit(0);
    private long headersAt;
    private long coveredEnd;

    /**
     * The last state of each key according to the bytes without a row: a live entry, or a deleted one with the offset
     * of the marker.
     */
    private @Nullable NeedleIndex found;
    /**
     * Body lengths, by offset, in those rows of this gap that do not match; they distinguish an empty file from a
     * deletion.
     */
    private final Map<Long, Integer> rowBodyBytes = new HashMap<>();
    private final List<Mismatch> deletions = new ArrayList<>();
    private long misfits;
    private @Nullable Mismatch excessMisfit;

    private record Mismatch(long keyBits, long offset, String what) {}

    /** Called with the number of bytes read; may wait, and may end the check by throwing. */
    @FunctionalInterface
    public interface Reading {
        void read(long bytes) throws IOException;
    }

    /** Called for each record that must not be dropped. */
    @FunctionalInterface
    public interface Findings {
        /**
         * @param keyBits the key that would lose its content, or whose deleted content would reappear
         * @param detail names file, offset and what can be done
         */
        void found(long keyBits, String detail) throws IOException;
    }

    /** @param datEnd where the check ends; records appended after it meanwhile supersede earlier ones */
    public DroppedRecordCheck(
            DiskFile dat, RecordVersion version, NeedleIndex index, VolumeFiles files, long firstRecordAt, long datEnd, Reading reading)
            throws IOException {
        this.dat = dat;
        this.files = files;
        this.version = version;
        this.index = index;
        this.datEnd = Math.min(datEnd, dat.size());
        this.reading = reading;
        this.evidence = new KeyEvidence(dat, version);
        this.coveredEnd = firstRecordAt;
    }

    /** Adds the row of a live needle, whose record is verified by the copy. */
    public void addLive(long entry) throws IOException {
        coverBytes(IndexEntry.offset(entry), version.recordBytes(IndexEntry.bodyBytes(entry)));
    }

    /** Takes any other row. Its offset must not be 0. */
    public void addDead(long keyBits, long entry) throws IOException {
        long offset = IndexEntry.offset(entry);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        NeedleHeader header = header(offset);
        boolean deletion = bodyBytes == IndexEntry.DELETED_BODY_BYTES;
        if (header != null && header.key().bits() == keyBits && header.bodyBytes() >= 0
                && (deletion || header.bodyBytes() == bodyBytes)) {
            coverBytes(offset, version.recordBytes(header.bodyBytes()));
            return;
        }
        // Offsets of markers wrap around to 0 past the largest offset that a row can express.
        NeedleHeader beyondLimit = deletion ? header(offset + IndexEntry.OFFSET_LIMIT_BYTES) : null;
        if (beyondLimit != null && beyondLimit.key().bits() == keyBits && beyondLimit.bodyBytes() == 0) return;
        if (header != null && misfits < MAX_MISFITS && isKeyDamaged(keyBits, entry, header)) {
            coverBytes(offset, version.recordBytes(header.bodyBytes()));
            return;
        }
        String actual = header == null ? "is past the end of the file" : "has key " + header.key();
        Mismatch misfit = new Mismatch(keyBits, offset, files.dat() + " at offset " + offset + " " + actual + ", but the index has " + (deletion ? "a deletion of key " : "key ") + Long.toHexString(keyBits) + " there");
        if (misfits++ == MAX_MISFITS) excessMisfit = misfit;
        if (misfits > MAX_MISFITS) return;
        rowBodyBytes.put(offset, bodyBytes);
        if (deletion) deletions.add(misfit);
    }

    /**
     * True if other records of the two keys show that the row is right and the key in the record's header is damaged.
     */
    private boolean isKeyDamaged(long keyBits, long entry, NeedleHeader header) throws IOException {
        KeyMismatch mismatch = IndexCheck.mismatch(keyBits, entry, header);
        if (!evidence.isSimilar(entry, mismatch.headerEntry) || header.key().bits() == keyBits) return false;
        mismatch.loadOtherRecords(index.find(keyBits), index.find(header.key().bits()));
        return mismatch.verdict(evidence) == KeyMismatch.Verdict.ROW;
    }

    /**
     * Checks the rest of the file and reports the findings.
     *
     * @param idx the index file
     * @param rows how many of its rows were passed to this check
     */
    public void finish(DiskFile idx, long rows, Findings findings) throws IOException {
        coverBytes(datEnd, 0);
        if (found != null) {
            markSuperseded(found, idx, rows);
            List<Mismatch> contradictions = new ArrayList<>();
            found.forEach((keyBits, entry) -> contradiction(keyBits, entry, contradictions));
            for (Mismatch each : contradictions) report(each, findings);
        }
        for (Mismatch each : deletions) {
            boolean hasOtherMarker = found != null && isMarker(found.find(each.keyBits()));
            if (!IndexEntry.isLive(index.find(each.keyBits())) && !hasOtherMarker) report(each, findings);
        }
        if (excessMisfit != null) report(excessMisfit, findings);
    }

    private void report(Mismatch misfit, Findings findings) throws IOException {
        findings.found(misfit.keyBits(), misfit.what() + "; either " + files.idx() + " or the record is corrupt. Stop the server, then run weed fix to rebuild the index from the" + " records, or weed compact -dropUnreadable to trust the index");
    }

    private void markSuperseded(NeedleIndex records, DiskFile idx, long rows) throws IOException {
        IndexFile.walk(idx, 0, rows, (_, keyBits, entry) -> {
            long record = records.find(keyBits);
            if (IndexEntry.isLive(record) && IndexEntry.offset(entry) > IndexEntry.offset(record)) records.put(keyBits, SUPERSEDED);
        });
    }

    private void contradiction(long keyBits, long record, List<Mismatch> contradictions) {
        if (record == SUPERSEDED || contradictions.size() > MAX_MISFITS) return;
        long now = index.find(keyBits);
        long offset = IndexEntry.offset(record);
        String key = Long.toHexString(keyBits);
        // A deleted entry keeps the offset of its last content.
        boolean later = now != IndexEntry.ABSENT && IndexEntry.offset(now) >= offset;
        if (IndexEntry.isLive(record)) {
            if (later) return;
            contradictions.add(new Mismatch(keyBits, offset,
                    files.dat() + " at offset " + offset + ": found a complete record for key " + key + " that was never overwritten or deleted, but no index row points to it"));
        } else if (IndexEntry.isLive(now) && !later) {
            contradictions.add(new Mismatch(keyBits, offset,
                    files.dat() + " at offset " + offset + ": key " + key + " is deleted in the data file but not in the index"));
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
        // Searches as a rebuild of the index does, because nothing that a rebuild would find may be lost.
        new RecordWalk(dat, files.dat(), version, Math.min(to, datEnd), _ -> true).walk(from, 0, true, new RecordWalk.Visitor() {
            @Override
            public void record(RecordWalk.Found record) throws IOException {
                reading.read(record.end(version) - record.offset());
                note(record);
            }

            @Override
            public void damaged(RecordWalk.Found record) throws IOException {
                reading.read(record.end(version) - record.offset());
            }

            @Override
            public void gap(long start, long gapEnd) throws IOException {
                reading.read(gapEnd - start);
            }
        });
    }

    private void note(RecordWalk.Found record) {
        if (found == null) found = new NeedleIndex(record.keyBits());
        long offset = Math.min(record.offset(), LAST_OFFSET);
        long marker = IndexEntry.of(offset, IndexEntry.DELETED_BODY_BYTES);
        switch (record.kind()) {
            case DATA, LIVE_EMPTY -> found.put(record.keyBits(), IndexEntry.of(offset, record.bodyBytes()));
            case DELETION -> found.put(record.keyBits(), marker);
            case DELETION_OR_EMPTY -> {
                Integer bodyInRow = rowBodyBytes.get(record.offset());
                if (bodyInRow != null) found.put(record.keyBits(), bodyInRow == 0 ? IndexEntry.of(offset, 0) : marker);
                // A record without a row was never acknowledged. If it is a deletion, the needle that it deleted need
                // not be kept.
                else if (IndexEntry.isLive(found.find(record.keyBits()))) found.put(record.keyBits(), SUPERSEDED);
            }
        }
    }

    /** The header at an offset; null if the file ends before it does. */
    private @Nullable NeedleHeader header(long offset) throws IOException {
        if (offset + NeedleHeader.BYTES > datEnd) return null;
        if (offset < headersAt || offset + NeedleHeader.BYTES > headersAt + headers.limit()) {
            // Reads to the end of the page, which is as fast as a smaller read and may include the next header.
            long end = Math.min(datEnd, (offset + NeedleHeader.BYTES + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES);
            headersAt = offset;
            headers.clear().limit((int) (end - offset));
            RecordReader.readFully(dat, files.dat(), headers, offset, offset);
            headers.flip();
            reading.read(headers.limit());
        }
        return NeedleHeader.decode(headers, (int) (offset - headersAt));
    }

    @Override
    public void close() {
        if (found != null) found.close();
    }
}
