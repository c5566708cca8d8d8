package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether a record belongs to a key, without trusting its header, by checking it against another record of
 * that key. Relies on two facts: an overwrite requires the file's cookie, and a deletion keeps the deleted needle's
 * checksum. Not thread-safe.
 */
final class KeyEvidence {
    /** The outcome of checking whether a record belongs to a key. */
    enum Match {
        YES,
        NO,
        /** There is no other record to compare with. */
        UNKNOWN
    }

    private final DiskFile dat;
    private final RecordVersion version;
    private final ByteBuffer start = ByteBuffer.allocate(NeedleHeader.BYTES + Integer.BYTES);

    KeyEvidence(DiskFile dat, RecordVersion version) {
        this.dat = dat;
        this.version = version;
    }

    /**
     * Checks a record against another record of the key.
     *
     * @param offset the offset of the record in question
     * @param deletion whether it is a delete marker
     * @param other the live or deleted entry of another record with the key, or {@link IndexEntry#ABSENT}
     */
    Match compare(long offset, boolean deletion, long keyBits, long other) throws IOException {
        long otherOffset = IndexEntry.offset(other);
        // A deletion always follows the record it deletes.
        if (otherOffset == 0 || otherOffset == offset || (deletion && otherOffset > offset)) return Match.UNKNOWN;
        NeedleHeader content = header(otherOffset);
        if (content == null || content.key().bits() != keyBits || content.bodyBytes() < 0) return Match.UNKNOWN;
        NeedleHeader ownHeader = header(offset);
        if (ownHeader == null) return Match.UNKNOWN;
        if (!deletion) return match(ownHeader.cookie().equals(content.cookie()));
        // Some delete markers are written without reading the deleted record, so their cookie is arbitrary.
        int checksum = start.getInt(NeedleHeader.BYTES);
        if (checksum == 0) return Match.YES;
        if (content.bodyBytes() == 0) return match(RecordEncoder.mayDeleteEmpty(checksum));
        return match(deletes(checksum, otherOffset, content.bodyBytes()));
    }

    private static Match match(boolean yes) {
        return yes ? Match.YES : Match.NO;
    }

    // A vacuum converts the checksums of copied records to the plain form, but leaves the checksums in delete markers
    // unchanged.
    private boolean deletes(int checksum, long contentOffset, int bodyBytes) throws IOException {
        start.clear().limit(Integer.BYTES);
        if (!isFilled(contentOffset + NeedleHeader.BYTES + bodyBytes)) return false;
        int stored = start.getInt(0);
        return NeedleChecksum.matches(checksum, stored) || NeedleChecksum.matches(stored, checksum);
    }

    /** Reads the header at an offset, plus four more bytes, into the buffer. Returns null if the file is too short. */
    private @Nullable NeedleHeader header(long offset) throws IOException {
        start.clear();
        return isFilled(offset) ? NeedleHeader.decode(start, 0) : null;
    }

    private boolean isFilled(long offset) throws IOException {
        if (!dat.fill(start, offset + start.position())) return false;
        return true;
    }

    /** Returns whether the record at the offset is explicitly marked as a live empty file with this key. */
    boolean isLiveEmpty(long offset, long keyBits) throws IOException {
        ByteBuffer record = ByteBuffer.allocate((int) version.recordBytes(0));
        if (!dat.fill(record, offset)) return false;
        NeedleHeader header = NeedleHeader.decode(record.flip(), 0);
        return header.key().bits() == keyBits
                && header.bodyBytes() == 0
                && EmptyRecord.of(record, version) == EmptyRecord.LIVE_EMPTY;
    }

    long recordBytes(long entry) {
        return version.recordBytes(IndexEntry.bodyBytes(entry));
    }

    /** Returns whether two index entries have the same record size and are either both deletions or both not. */
    boolean isSimilar(long entry, long other) {
        boolean deletion = IndexEntry.bodyBytes(entry) == IndexEntry.DELETED_BODY_BYTES;
        return deletion == (IndexEntry.bodyBytes(other) == IndexEntry.DELETED_BODY_BYTES)
                && recordBytes(entry) == recordBytes(other);
    }
}
