package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares index rows with their record headers.
 *
 * <p>A row is corrupt if it is not contiguous with its neighbors and does not match its record, or if its length
 * differs from that of a valid record with the same key. Any other contiguous row that does not match its record is a
 * conflict. If the row and the record have different keys, other records of those keys usually show which is correct
 * ({@link KeyMismatch}). The volume becomes read-only if anything is unreadable.
 */
public final class IndexCheck {
    private final DiskFile dat;
    private final Path path;
    private final RecordVersion version;
    private final NeedleIndex index;
    private final ByteBuffer start;
    private boolean indexCorrupt;
    private Optional<String> conflict = Optional.empty();
    private final List<KeyMismatch> mismatches = new ArrayList<>();

    IndexCheck(DiskFile dat, Path path, RecordVersion version, NeedleIndex index) {
        this.dat = dat;
        this.path = path;
        this.version = version;
        this.index = index;
        this.start = ByteBuffer.allocate((int) version.recordBytes(0));
    }

    /**
     * Returns an index entry that makes reads of the record fail, by specifying a body length that implies the wrong
     * record size. See {@link RecordReader#isPossibleLength}.
     */
    static long unreadable(long offset, int bodyBytes) {
        boolean tiny = bodyBytes >= 0 && bodyBytes <= RecordVersion.UNIT_BYTES;
        return IndexEntry.of(offset, tiny ? bodyBytes + RecordVersion.UNIT_BYTES : 1);
    }

    /** Returns whether the index file must be rebuilt. */
    public boolean isIndexCorrupt() {
        return indexCorrupt;
    }

    /** Returns a human-readable description of the conflict found, if any. */
    public Optional<String> conflict() {
        return conflict;
    }

    void compare(RowSamples rows) throws IOException {
        for (int i = 0; i < rows.count() && !indexCorrupt; i++)
            compare(rows.keyBits(i), rows.entry(i), rows.contiguous(i));
    }

    private void compare(long keyBits, long entry, boolean contiguous) throws IOException {
        long offset = IndexEntry.offset(entry);
        start.clear();
        dat.fill(start, offset);
        // Skip rows that point past the end of the data file; they are tracked separately.
        if (start.position() < NeedleHeader.BYTES + version.tailBytes()) return;
        NeedleHeader header = NeedleHeader.decode(start, 0);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        if (header.key().bits() == keyBits && header.bodyBytes() == Math.max(0, bodyBytes)) {
            if (bodyBytes == 0 && !mayBeLive(contiguous)) indexCorrupt = true;
        } else if (mismatch(keyBits, entry, header).wasUndecided()
                && header.key().bits() != keyBits) {
            recordConflict(keyBits, entry, header, offset);
        } else if (contiguous && !isValidWithOtherLength(keyBits, bodyBytes, header, offset)) {
            recordConflict(keyBits, entry, header, offset);
        } else {
            indexCorrupt = true;
        }
    }

    // A row whose length field lost its last byte still looks contiguous if the padded record size is unchanged. The
    // checksum's position depends on the length, so verifying the record shows which length is correct.
    private boolean isValidWithOtherLength(long keyBits, int bodyBytes, NeedleHeader header, long offset)
            throws IOException {
        if (bodyBytes < 0 || header.key().bits() != keyBits || header.bodyBytes() <= 0) return false;
        try {
            RecordReader.verify(dat, path, version, offset, keyBits, header.bodyBytes());
            return true;
        } catch (CorruptRecordException e) {
            return false;
        }
    }

    // A partially written tombstone row looks like the row of an empty file. So does a row that lost its length field,
    // but in that case the record does not end where the next record starts.
    private boolean mayBeLive(boolean contiguous) {
        return switch (EmptyRecord.of(start.flip(), version)) {
            case LIVE_EMPTY -> true;
            case EITHER -> contiguous || version == RecordVersion.V3;
            case DELETION, TORN -> false;
        };
    }

    static KeyMismatch mismatch(long keyBits, long entry, NeedleHeader header) {
        boolean deletion = IndexEntry.bodyBytes(entry) == IndexEntry.DELETED_BODY_BYTES && header.bodyBytes() == 0;
        int bodyBytes = deletion ? IndexEntry.DELETED_BODY_BYTES : header.bodyBytes();
        long headerEntry = IndexEntry.of(IndexEntry.offset(entry), bodyBytes);
        return new KeyMismatch(keyBits, entry, header.key().bits(), headerEntry, 0);
    }

    private void recordConflict(long keyBits, long entry, NeedleHeader header, long offset) {
        boolean known = mismatches.stream().anyMatch(each -> each.rowKey == keyBits && each.offset() == offset);
        if (known) return;
        boolean sameSize = version.recordBytes(header.bodyBytes()) == version.recordBytes(IndexEntry.bodyBytes(entry));
        KeyMismatch mismatch = mismatch(keyBits, entry, header);
        boolean isKeyMismatch = header.key().bits() != keyBits && (sameSize || mismatch.wasUndecided());
        if (isKeyMismatch && mismatches.size() < KeyMismatch.MAX_EXAMINED) {
            mismatches.add(mismatch);
            return;
        }
        markUnreadable(mismatch);
        String lost = header.key().bits() == keyBits ? "the key is unreadable" : "both keys are unreadable";
        addConflict("the record at offset " + offset + " has key " + header.key() + " and " + header.bodyBytes()
                + " bytes, but the index has key " + Long.toHexString(keyBits) + " and " + IndexEntry.bodyBytes(entry)
                + " bytes; " + lost);
    }

    private void addConflict(String problem) {
        if (conflict.isEmpty()) conflict = Optional.of(problem);
    }

    /** Resolves the key mismatches collected by {@link #compare}. Call once, after all comparisons. */
    void decide(DiskFile idx) throws IOException {
        if (indexCorrupt) return;
        KeyMismatch.loadOtherRecords(mismatches, idx);
        KeyEvidence evidence = new KeyEvidence(dat, version);
        for (KeyMismatch each : mismatches) decide(each, each.verdict(evidence));
    }

    private void decide(KeyMismatch each, KeyMismatch.Verdict verdict) {
        boolean needed = isLatestForRowKey(each);
        switch (verdict) {
            case ROW -> {
                // The content was deleted or overwritten anyway, so nothing is lost.
                if (each.isDeletion() || !needed) return;
                index.put(each.rowKey, each.unreadable());
            }
            case HEADER, EITHER -> {
                if (needed) index.put(each.rowKey, each.unreadable());
                if (isLatestForHeaderKey(each)) index.put(each.headerKey, each.headerEntry);
                // The record is intact, so rebuilding the index is enough to restore the correct row.
                if (!each.wasUndecided() && (verdict == KeyMismatch.Verdict.HEADER || !needed)) indexCorrupt = true;
            }
            case NEITHER -> {
                if (!needed && !isLatestForHeaderKey(each)) return;
                markUnreadable(each);
            }
        }
        addConflict(each.describe(verdict));
    }

    private void markUnreadable(KeyMismatch each) {
        if (isLatestForRowKey(each)) index.put(each.rowKey, each.unreadable());
        if (each.headerKey != 0 && each.headerKey != each.rowKey && isLatestForHeaderKey(each))
            index.put(each.headerKey, each.unreadable());
    }

    /** Returns whether the mismatched row is the latest index row for its key. */
    private boolean isLatestForRowKey(KeyMismatch each) {
        long now = index.find(each.rowKey);
        return IndexEntry.isLive(each.rowEntry) == IndexEntry.isLive(now)
                && (!IndexEntry.isLive(now) || IndexEntry.offset(now) == each.offset());
    }

    /** Returns whether the index has no later record for the header's key. */
    private boolean isLatestForHeaderKey(KeyMismatch each) {
        return !each.isHeaderSuperseded() && IndexEntry.offset(index.find(each.headerKey)) < each.offset();
    }
}
