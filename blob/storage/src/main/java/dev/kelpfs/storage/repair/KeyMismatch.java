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
 * A record whose header and index row have different keys, so one of the two is damaged. Other records of these keys
 * mostly show which. Used by one thread.
 */
final class KeyMismatch {
    /** Most mismatches that are examined one by one; with more the index may belong to other data. */
    static final int MAX_EXAMINED = 64;

    /** Keys that one client was assigned together have the same cookie and are adjacent. */
    private static final int BATCH_BITS = 16;

    /** Which of the two keys is right. */
    enum Verdict {
        /** The row's key: the record belongs to it and cannot be read. */
        ROW,
        /** The header's key: the record is valid, and the row must be replaced. */
        HEADER,
        /** Unknown, and the header's key has no other content that could be meant. */
        EITHER,
        /** Unknown, and under either key a read could return the content of another file. */
        NEITHER
    }

    final long rowKey;
    final long rowEntry;
    /** 0 if the header is lost. */
    final long headerKey;
    /** The entry that a row made from the header would have. */
    final long headerEntry;
    /** Position of its row in an index that is built from the headers. */
    final long place;

    private long otherOfRowKey;
    private long otherOfHeaderKey;
    private boolean rowKeySuperseded;
    private boolean headerKeySuperseded;

    KeyMismatch(long rowKey, long rowEntry, long headerKey, long headerEntry, long place) {
        this.rowKey = rowKey;
        this.rowEntry = rowEntry;
        this.headerKey = headerKey;
        this.headerEntry = headerEntry;
        this.place = place;
    }

    long offset() {
        return IndexEntry.offset(headerEntry);
    }

    boolean isDeletion() {
        return IndexEntry.bodyBytes(headerEntry) == IndexEntry.DELETED_BODY_BYTES;
    }

    /** An entry that points to the record but makes reading it fail. */
    long unreadable() {
        return IndexCheck.unreadable(offset(), Math.max(0, IndexEntry.bodyBytes(headerEntry)));
    }

    /** True if an earlier rebuild of the index wrote this row because it could not decide. */
    boolean wasUndecided() {
        return rowEntry == unreadable();
    }

    /** True if the row's key was stored again or deleted after the record, so that the record is not needed. */
    boolean isSuperseded() {
        return rowKeySuperseded;
    }

    /** True if the header's key was stored again or deleted after the record. */
    boolean isHeaderSuperseded() {
        return headerKeySuperseded;
    }

    /** Sets the entries that an index has for the two keys, instead of calling the other {@link #loadOtherRecords}. */
    void loadOtherRecords(long entryOfRowKey, long entryOfHeaderKey) {
        otherOfRowKey = entryOfRowKey;
        otherOfHeaderKey = entryOfHeaderKey;
    }

    /** Finds other records of the two keys of each mismatch, in one pass over an index file. */
    static void loadOtherRecords(List<KeyMismatch> mismatches, DiskFile idx) throws IOException {
        if (mismatches.isEmpty()) return;
        Map<Long, List<KeyMismatch>> byKey = new HashMap<>();
        for (KeyMismatch each : mismatches) {
            byKey.computeIfAbsent(each.rowKey, _ -> new ArrayList<>()).add(each);
            byKey.computeIfAbsent(each.headerKey, _ -> new ArrayList<>()).add(each);
        }
        IndexFile.walk(idx, 0, idx.size() / IndexRow.BYTES, (_, keyBits, entry) -> {
            List<KeyMismatch> ofKey = byKey.get(keyBits);
            if (ofKey != null && IndexEntry.offset(entry) != 0) ofKey.forEach(each -> each.addOtherRecord(keyBits, entry));
        });
    }

    private void addOtherRecord(long keyBits, long entry) {
        if (IndexEntry.offset(entry) == offset()) return;
        boolean isLater = IndexEntry.offset(entry) > offset();
        if (keyBits == rowKey) {
            rowKeySuperseded |= isLater;
            otherOfRowKey = nearerRecord(otherOfRowKey, entry);
        } else {
            headerKeySuperseded |= isLater;
            otherOfHeaderKey = nearerRecord(otherOfHeaderKey, entry);
        }
    }

    /** Returns the last content before the record, or the first one after it if there is none. */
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
        Match header = evidence.compare(offset(), isDeletion(), headerKey, otherOfHeaderKey);
        if (header == Match.NO) return Verdict.ROW;
        Match row = evidence.compare(offset(), isDeletion(), rowKey, otherOfRowKey);
        if (row == Match.NO) return Verdict.HEADER;
        // A deletion must have something to delete.
        boolean decisive = isDeletion() || (rowKey ^ headerKey) >>> BATCH_BITS != 0;
        if (decisive && row != header) return row == Match.YES ? Verdict.ROW : Verdict.HEADER;
        if (isDeletion() && row == Match.UNKNOWN) return Verdict.ROW;
        return header == Match.UNKNOWN ? Verdict.EITHER : Verdict.NEITHER;
    }

    /** Describes for people what is wrong, where, and what to do. */
    String describe(Verdict verdict) {
        String row = Long.toHexString(rowKey);
        String header = Long.toHexString(headerKey);
        String lost = switch (verdict) {
            case ROW, HEADER -> "key " + row + " is unreadable";
            case EITHER -> "key " + row + " is unreadable, and if it is the correct key, its content is stored under the other one";
            case NEITHER -> "both keys are unreadable";
        };
        return "the record at offset " + offset() + " has " + (headerKey == 0 ? "no key" : "key " + header) + ", but the index has key " + row + "; " + lost + "; weed compact -dropUnreadable drops only the unreadable records";
    }
}
