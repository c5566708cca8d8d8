package dev.kelpfs.storage.volume;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The existing record of a key that is about to be overwritten or deleted. Used under the write lock. If
 * {@code mayBlock} is false, only cached data is read and the result may be {@link Verdict#WOULD_BLOCK}.
 */
final class PriorRecord {
    private static final int PIECE_BYTES = 64 * 1024;

    enum Verdict {
        YES,
        NO,
        WOULD_BLOCK
    }

    private final ByteBuffer scratch = ByteBuffer.allocateDirect(NeedleHeader.BYTES + Integer.BYTES);

    // State of the most recently loaded record.
    private FileGeneration generation;
    private long offset;
    private int bodyBytes;
    private Cookie cookie = new Cookie(0);
    private int dataBytes;
    private int checksum;

    PriorRecord(FileGeneration generation) {
        this.generation = generation;
    }

    /**
     * Loads the record of a live or deleted entry.
     *
     * @return false if the read would block
     * @throws CorruptRecordException if the entry's offset holds a different record
     */
    boolean load(FileGeneration from, long keyBits, long entry, boolean mayBlock) throws IOException {
        generation = from;
        offset = IndexEntry.offset(entry);
        int body = IndexEntry.bodyBytes(entry);
        bodyBytes = body == IndexEntry.DELETED_BODY_BYTES ? 0 : Math.abs(body);
        int headBytes = NeedleHeader.BYTES + (bodyBytes == 0 ? 0 : Integer.BYTES);
        if (!fill(scratch.clear().limit(headBytes), offset, mayBlock)) return false;
        NeedleHeader header = NeedleHeader.decode(scratch, 0);
        // In version 1, a deleted one-byte needle looks like a deleted empty one.
        if (body == IndexEntry.DELETED_BODY_BYTES && header.bodyBytes() == 1) bodyBytes = 1;
        if (RecordReader.isPossibleLength(from.version, bodyBytes, header.bodyBytes())) bodyBytes = header.bodyBytes();
        if (header.key().bits() != keyBits || header.bodyBytes() != bodyBytes) {
            throw new CorruptRecordException(
                    generation.datPath,
                    offset,
                    "found key " + header.key() + " with " + header.bodyBytes() + " bytes, expected key "
                            + Long.toHexString(keyBits) + " with " + bodyBytes);
        }
        cookie = header.cookie();
        int head = RecordReader.headBytes(generation.version);
        dataBytes = head == NeedleHeader.BYTES || bodyBytes == 0 ? bodyBytes : scratch.getInt(NeedleHeader.BYTES);
        if (!fill(scratch.clear().limit(Integer.BYTES), offset + NeedleHeader.BYTES + bodyBytes, mayBlock))
            return false;
        checksum = scratch.getInt(0);
        return true;
    }

    Cookie cookie() {
        return cookie;
    }

    /** Returns the checksum as stored, in plain or legacy form. */
    int checksum() {
        return checksum;
    }

    /** Compares the record's cookie, data and metadata with the draft. Applies only to records with data. */
    Verdict compareTo(NeedleDraft draft, boolean mayBlock) throws IOException {
        if (!cookie.equals(draft.cookie())
                || dataBytes != draft.dataBytes()
                || bodyBytes != draft.bodyBytes(generation.version)) {
            return Verdict.NO;
        }
        if (!NeedleChecksum.matches(checksum, draft.checksum())) return Verdict.NO;
        ByteBuffer piece = ByteBuffer.allocateDirect(Math.min(dataBytes, PIECE_BYTES));
        long at = offset + RecordReader.headBytes(generation.version);
        for (ByteBuffer source : draft.data()) {
            for (int from = source.position(); from < source.limit(); from += piece.limit()) {
                piece.clear().limit(Math.min(piece.capacity(), source.limit() - from));
                if (!fill(piece, at, mayBlock)) return Verdict.WOULD_BLOCK;
                if (!piece.flip().equals(source.slice(from, piece.limit()))) return Verdict.NO;
                at += piece.limit();
            }
        }
        // Version 1 records have no metadata to compare.
        if (generation.version == RecordVersion.V1) return Verdict.YES;
        ByteBuffer metadata = ByteBuffer.allocateDirect((int) (offset + NeedleHeader.BYTES + bodyBytes - at));
        if (!fill(metadata, at, mayBlock)) return Verdict.WOULD_BLOCK;
        return draft.hasMetadata(metadata.flip()) ? Verdict.YES : Verdict.NO;
    }

    /** Returns whether the cookie and body match those of a record of the same size from another replica. May block. */
    boolean matches(RawRecord record) throws IOException {
        if (!cookie.equals(record.metadata().cookie()) || bodyBytes != record.bodyBytes()) return false;
        ByteBuffer expected = record.body();
        ByteBuffer piece = ByteBuffer.allocateDirect(Math.min(bodyBytes, PIECE_BYTES));
        for (int at = 0; at < bodyBytes; at += piece.limit()) {
            fill(
                    piece.clear().limit(Math.min(piece.capacity(), bodyBytes - at)),
                    offset + NeedleHeader.BYTES + at,
                    true);
            if (!piece.flip().equals(expected.slice(at, piece.limit()))) return false;
        }
        return NeedleChecksum.matches(checksum, record.metadata().checksum());
    }

    private boolean fill(ByteBuffer target, long from, boolean mayBlock) throws IOException {
        if (mayBlock) {
            RecordReader.readFully(generation.dat, generation.datPath, target, from, offset);
            return true;
        }
        int bytesRead = generation.dat.readNow(target, from);
        return bytesRead != DiskFile.WOULD_BLOCK && !target.hasRemaining();
    }
}
