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
 * Checks a record against another record of the same key, to tell whether it belongs to that key, without trusting the
 * key in its header. It uses two facts: overwriting a file requires its cookie, and a deletion keeps the checksum of
 * the deleted needle. Used by one thread.
 */
final class KeyEvidence {
    /** Whether the record belongs to the key. */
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
     * @param offset of the record in question
     * @param deletion whether it is a delete marker
     * @param other entry of another record with the key, live or deleted, or {@link IndexEntry#ABSENT}
     */
    Match compare(long offset, boolean deletion, long keyBits, long other) throws IOException {
        long otherOffset = IndexEntry.offset(other);
        // A deletion is after the record that it deletes.
        if (otherOffset == 0 || otherOffset == offset || (deletion && otherOffset > offset)) return Match.UNKNOWN;
        NeedleHeader content = header(otherOffset);
        if (content == null || content.key().bits() != keyBits || content.bodyBytes() < 0) return Match.UNKNOWN;
        NeedleHeader ownHeader = header(offset);
        if (ownHeader == null) return Match.UNKNOWN;
        if (!deletion) return match(ownHeader.cookie().equals(content.cookie()));
        // Some markers are written without reading the deleted record, and with any cookie.
        int checksum = start.getInt(NeedleHeader.BYTES);
        if (checksum == 0) return Match.YES;
        if (content.bodyBytes() == 0) return match(RecordEncoder.mayDeleteEmpty(checksum));
        return match(deletes(checksum, otherOffset, content.bodyBytes()));
    }

    private static Match match(boolean yes) {
        return yes ? Match.YES : Match.NO;
    }

    // A vacuum converts the checksums of the records that it copies to the plain form, but not those of markers.
    private boolean deletes(int checksum, long contentOffset, int bodyBytes) throws IOException {
        start.clear().limit(Integer.BYTES);
        if (!isFilled(contentOffset + NeedleHeader.BYTES + bodyBytes)) return false;
        int stored = start.getInt(0);
        return NeedleChecksum.matches(checksum, stored) || NeedleChecksum.matches(stored, checksum);
    }

    /** The header at an offset, with four more bytes in the buffer; null if the file ends before. */
    private @Nullable NeedleHeader header(long offset) throws IOException {
        start.clear();
        return isFilled(offset) ? NeedleHeader.decode(start, 0) : null;
    }

    private boolean isFilled(long offset) throws IOException {
        while (start.hasRemaining()) {
            if (dat.read(start, offset + start.position()) < 0) return false;
        }
        return true;
    }

    /** True if a live empty file of the key is there, marked as such. */
    boolean isLiveEmpty(long offset, long keyBits) throws IOException {
        ByteBuffer record = ByteBuffer.allocate((int) version.recordBytes(0));
        while (record.hasRemaining()) {
            if (dat.read(record, offset + record.position()) < 0) return false;
        }
        NeedleHeader header = NeedleHeader.decode(record.flip(), 0);
        return header.key().bits() == keyBits && header.bodyBytes() == 0
                && EmptyRecord.of(record, version) == EmptyRecord.LIVE_EMPTY;
    }

    long recordBytes(long entry) {
        return version.recordBytes(IndexEntry.bodyBytes(entry));
    }

    /** True if two rows have the same record size and are both deletions or both not. */
    boolean isSimilar(long entry, long other) {
        boolean deletion = IndexEntry.bodyBytes(entry) == IndexEntry.DELETED_BODY_BYTES;
        return deletion == (IndexEntry.bodyBytes(other) == IndexEntry.DELETED_BODY_BYTES)
                && recordBytes(entry) == recordBytes(other);
    }
}
