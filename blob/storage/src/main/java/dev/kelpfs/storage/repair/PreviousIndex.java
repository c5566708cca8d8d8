package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.RowCursor;
import dev.kelpfs.storage.index.RowsByOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares an index built from record headers with the old index, row by row in data file order. The key in a header
 * has no checksum; if it is corrupt, the original key loses its row and another key would return the wrong content. Not
 * thread-safe.
 */
final class PreviousIndex {
    private static final Logger LOG = LoggerFactory.getLogger(PreviousIndex.class);
    private static final int CHUNK_BYTES = 64 * 1024;

    private final DiskFile newIndex;
    private final KeyEvidence evidence;
    private final List<Gap> gaps;
    private final List<KeyMismatch> mismatches = new ArrayList<>();
    private final RowCursor cursor;

    /** The data file offset being compared, and the comparison state for that offset. */
    private long offset;

    private @Nullable KeyMismatch mismatch;
    private boolean confirmed;
    /** End of the part of the current gap that the old rows account for. */
    private long knownTo;

    /** A region of the data file that contains no valid record. */
    record Gap(long from, long to) {}

    /**
     * Creates the comparison.
     *
     * @param newIndex the complete new index file, with rows in offset order
     */
    PreviousIndex(DiskFile newIndex, KeyEvidence evidence, List<Gap> gaps) throws IOException {
        this.newIndex = newIndex;
        this.evidence = evidence;
        this.gaps = gaps;
        this.cursor = new RowCursor(newIndex);
    }

    /** Corrects the new index wherever the old index is right, and reports unreadable records. */
    void correct(DiskFile old, RebuildReport report) throws IOException {
        cursor.next();
        RowsByOffset.walk(old, old.size() / IndexRow.BYTES, (_, keyBits, entry) -> compare(keyBits, entry));
        finishOffset();
        if (mismatches.size() > KeyMismatch.MAX_EXAMINED) {
            LOG.warn(
                    "ignoring the old index: it differs from the data file in more than {} places and may belong"
                            + " to another volume",
                    KeyMismatch.MAX_EXAMINED);
            return;
        }
        KeyMismatch.loadOtherRecords(mismatches, newIndex);
        // Work backwards, so that insertions do not shift the remaining positions.
        for (KeyMismatch each : mismatches.reversed()) correct(each, report);
    }

    private void compare(long keyBits, long entry) throws IOException {
        if (mismatches.size() > KeyMismatch.MAX_EXAMINED || keyBits == 0) return;
        if (IndexEntry.offset(entry) != offset) finishOffset();
        offset = IndexEntry.offset(entry);
        // Rows without an offset are at the end of the new index.
        while (hasOffset() && IndexEntry.offset(cursor.entry()) < offset) cursor.next();
        if (!hasOffset() || IndexEntry.offset(cursor.entry()) != offset) {
            if (isLost(entry)) mismatches.add(new KeyMismatch(keyBits, entry, 0, entry, cursor.number()));
            return;
        }
        KeyMismatch current = new KeyMismatch(keyBits, entry, cursor.keyBits(), cursor.entry(), cursor.number());
        if (cursor.keyBits() == keyBits) confirmed = true;
        else if (current.wasUndecided()) mismatches.add(current);
        else if (evidence.isSimilar(entry, cursor.entry())) mismatch = current;
    }

    private boolean hasOffset() {
        return cursor.isOnRow() && IndexEntry.offset(cursor.entry()) != 0;
    }

    // If another row matches the header, the mismatched row has a corrupt offset and belongs to a different record.
    private void finishOffset() {
        if (mismatch != null && !confirmed) mismatches.add(mismatch);
        mismatch = null;
        confirmed = false;
    }

    /** Returns whether the row describes a record in a gap in the data file. */
    private boolean isLost(long entry) {
        long end = offset + evidence.recordBytes(entry);
        for (Gap gap : gaps) {
            if ((offset != gap.from() && (offset != knownTo || offset < gap.from())) || end > gap.to()) continue;
            knownTo = end;
            return true;
        }
        return false;
    }

    private void correct(KeyMismatch each, RebuildReport report) throws IOException {
        KeyMismatch.Verdict verdict = each.verdict(evidence);
        boolean needed = !each.isSuperseded();
        switch (verdict) {
            case HEADER -> {
                return;
            }
            case ROW -> {
                boolean empty = IndexEntry.bodyBytes(each.rowEntry) == 0;
                // When searching for the next valid record, the scan skips bodiless records, so this one may be intact.
                boolean intact = each.headerKey == 0 && empty && evidence.isLiveEmpty(each.offset(), each.rowKey);
                // An unmarked empty record cannot be verified, and a partially written row looks like the row of an
                // empty file.
                boolean unverified = each.headerKey == 0 && empty && !intact;
                if (each.headerKey == 0) insert(each.position, report);
                write(each.position, each.rowKey, unverified ? each.unreadable() : each.headerEntry);
                // A deletion can be restored from the index row alone.
                needed &= !each.isDeletion() && !intact;
            }
            case EITHER -> {}
            case NEITHER -> write(each.position, each.headerKey, each.unreadable());
        }
        if (needed && verdict != KeyMismatch.Verdict.ROW) {
            insert(each.position + 1, report);
            write(each.position + 1, each.rowKey, each.unreadable());
        }
        needed |= verdict == KeyMismatch.Verdict.NEITHER && !each.isHeaderSuperseded();
        if (needed) report.countCorruption(each.describe(verdict));
    }

    private void write(long position, long keyBits, long entry) throws IOException {
        ByteBuffer row = ByteBuffer.allocate(IndexRow.BYTES);
        IndexRow.encode(row, keyBits, entry);
        newIndex.write(row.flip(), position * IndexRow.BYTES);
    }

    /** Makes space for a row by shifting all subsequent rows by one. */
    private void insert(long position, RebuildReport report) throws IOException {
        long start = position * IndexRow.BYTES;
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, newIndex.size()));
        for (long end = newIndex.size(); end > start; end -= chunk.limit()) {
            chunk.clear().limit((int) Math.min(chunk.capacity(), end - start));
            long from = end - chunk.limit();
            if (!newIndex.fill(chunk, from)) throw new IOException("the new index was unexpectedly truncated");
            newIndex.write(chunk.flip(), from + IndexRow.BYTES);
        }
        report.row();
    }
}
