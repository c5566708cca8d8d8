package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.repair.KeyEvidence.Match;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A record whose header and index row have different keys, so one of the two keys is corrupt. Other records with these
 * keys usually show which is correct. Not thread-safe.
 */
final class KeyMismatch {
    /**
     * Maximum number of mismatches examined individually. A higher count suggests that the index belongs to a different
     * data file.
     */
    static final int MAX_EXAMINED = 64;

    /** Number of low key bits that may vary within an assign batch. Keys in a batch are adjacent and share a cookie. */
    private static final int BATCH_BITS = 16;

    /** The decision on which key is correct. */
    enum Verdict {
        /** The row's key is correct: the record belongs to it but is unreadable. */
        ROW,
        /** The header's key is correct: the record is valid, and the row must be replaced. */
        HEADER,
        /**
         * The correct key is unknown, but the header's key has no other record, so a read cannot return the wrong
         * content.
         */
        EITHER,
        /** The correct key is unknown, and a read of either key could return another file's content. */
        NEITHER
    }

    final long rowKey;
    final long rowEntry;
    /** The key in the header, or 0 if the header is lost. */
    final long headerKey;
    /** The index entry derived from the record header. */
    final long headerEntry;
    /** The row's position in an index built from the headers. */
    final long position;

    private long otherRowKeyEntry;
    private long otherHeaderKeyEntry;
    private boolean rowKeySuperseded;
    private boolean headerKeySuperseded;

    KeyMismatch(long rowKey, long rowEntry, long headerKey, long headerEntry, long position) {
        this.rowKey = rowKey;
        this.rowEntry = rowEntry;
        this.headerKey = headerKey;
        this.headerEntry = headerEntry;
        this.position = position;
    }

    long offset() {
        return IndexEntry.offset(headerEntry);
    }

    boolean isDeletion() {
        return IndexEntry.bodyBytes(headerEntry) == IndexEntry.DELETED_BODY_BYTES;
    }

    /** Returns an entry that points to the record but makes reads fail. */
    long unreadable() {
        return IndexCheck.unreadable(offset(), Math.max(0, IndexEntry.bodyBytes(headerEntry)));
    }

    /**
     * Returns whether an earlier index rebuild marked this row unreadable because it could not determine the correct
     * key.
     */
    boolean wasUndecided() {
        return rowEntry == unreadable();
    }

    /** Returns whether the row's key was overwritten or deleted after this record, making the record obsolete. */
    boolean isSuperseded() {
        return rowKeySuperseded;
    }

    /** Returns whether the header's key was overwritten or deleted after this record. */
    boolean isHeaderSuperseded() {
        return headerKeySuperseded;
    }

    /** Sets the two keys' entries directly from an index, as an alternative to the static {@link #loadOtherRecords}. */
    void loadOtherRecords(long rowKeyEntry, long headerKeyEntry) {
        otherRowKeyEntry = rowKeyEntry;
        otherHeaderKeyEntry = headerKeyEntry;
    }

    /** Finds other records for both keys of each mismatch, in a single pass over an index file. */
    static void loadOtherRecords(List<KeyMismatch> mismatches, DiskFile idx) throws IOException {
        if (mismatches.isEmpty()) return;
        Map<Long, List<KeyMismatch>> byKey = new HashMap<>();
        for (KeyMismatch each : mismatches) {
            byKey.computeIfAbsent(each.rowKey, _ -> new ArrayList<>()).add(each);
            byKey.computeIfAbsent(each.headerKey, _ -> new ArrayList<>()).add(each);
        }
        IndexFile.walk(idx, 0, idx.size() / IndexRow.BYTES, (_, keyBits, entry) -> {
            List<KeyMismatch> matching = byKey.get(keyBits);
            if (matching != null && IndexEntry.offset(entry) != 0)
                matching.forEach(each -> each.addOtherRecord(keyBits, entry));
        });
    }

    private void addOtherRecord(long keyBits, long entry) {
        if (IndexEntry.offset(entry) == offset()) return;
        boolean isLater = IndexEntry.offset(entry) > offset();
        if (keyBits == rowKey) {
            rowKeySuperseded |= isLater;
            otherRowKeyEntry = nearerRecord(otherRowKeyEntry, entry);
        } else {
            headerKeySuperseded |= isLater;
            otherHeaderKeyEntry = nearerRecord(otherHeaderKeyEntry, entry);
        }
    }

    /**
     * Chooses the better record to compare against: the last live record before the mismatch, or else the first live
     * record after it.
     */
    private long nearerRecord(long known, long entry) {
        long offset = IndexEntry.offset(entry);
        if (!IndexEntry.isLive(entry) || (isDeletion() && offset > offset())) return known;
        long knownOffset = IndexEntry.offset(known);
        if (knownOffset == 0) return entry;
        boolean before = offset < offset();
        if (before != knownOffset < offset()) return before ? entry : known;
        return before == offset > knownOffset ? entry : known;
    }

    Verdict verdict(KeyEvidence evidence) throws IOException {
        if (headerKey == 0) return Verdict.ROW;
        if (rowKey == 0) return Verdict.HEADER;
        Match header = evidence.compare(offset(), isDeletion(), headerKey, otherHeaderKeyEntry);
        if (header == Match.NO) return Verdict.ROW;
        Match row = evidence.compare(offset(), isDeletion(), rowKey, otherRowKeyEntry);
        if (row == Match.NO) return Verdict.HEADER;
        // A deletion requires an earlier record with the same key, so the evidence is always decisive for deletions.
        boolean decisive = isDeletion() || (rowKey ^ headerKey) >>> BATCH_BITS != 0;
        if (decisive && row != header) return row == Match.YES ? Verdict.ROW : Verdict.HEADER;
        if (isDeletion() && row == Match.UNKNOWN) return Verdict.ROW;
        return header == Match.UNKNOWN ? Verdict.EITHER : Verdict.NEITHER;
    }

    /** Returns a human-readable description of the problem, its location and a remedy. */
    String describe(Verdict verdict) {
        String row = Long.toHexString(rowKey);
        String header = Long.toHexString(headerKey);
        String lost = switch (verdict) {
            case ROW, HEADER -> "key " + row + " is unreadable";
            case EITHER ->
                "key " + row
                        + " is unreadable, and if it is the correct key, its content is stored under the other one";
            case NEITHER -> "both keys are unreadable";
        };
        return "the record at offset " + offset() + " has " + (headerKey == 0 ? "no key" : "key " + header)
                + ", but the index has key " + row + "; " + lost
                + "; weed compact -dropUnreadable drops only the unreadable records";
    }
}
