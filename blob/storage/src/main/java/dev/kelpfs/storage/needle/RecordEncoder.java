package dev.kelpfs.storage.needle;

import dev.kelpfs.core.Cookie;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes a draft as the buffers of a single gathering write: prefix, data and suffix. The prefix and suffix share one
 * direct buffer that the next call reuses, so only the holder of the volume's write lock may use an encoder.
 */
public final class RecordEncoder {
    private static final int INITIAL_BUFFER_BYTES = 1024;

    /**
     * Magic value written into the padding of a live empty file, to distinguish it from a delete marker, which is
     * otherwise identical. A marker's padding is zero (or arbitrary bytes, as written by SeaweedFS in versions 1 and
     * 2). Readers ignore padding.
     */
    public static final int LIVE_EMPTY_MARK = 0x4b454c50;

    /**
     * The cookie that SeaweedFS uses for delete markers added during a vacuum commit. Kelp uses it for all delete
     * markers in versions 1 and 2, which have no timestamp to reveal a torn write, so that a torn marker is never
     * mistaken for a live empty file.
     */
    public static final Cookie MARKER_COOKIE = new Cookie(0x12345678);

    /** Placeholder checksum in the delete marker of an empty file; never verified. */
    private static final int DELETION_MARK = 0x676f6e65;

    private final RecordVersion version;
    private ByteBuffer scratch = ByteBuffer.allocateDirect(INITIAL_BUFFER_BYTES);

    public RecordEncoder(RecordVersion version) {
        this.version = version;
    }

    /**
     * Encodes the draft as a complete record. {@code cookie} differs from the draft's cookie if an overwrite reuses the
     * stored cookie.
     */
    public ByteBuffer[] encode(NeedleDraft draft, Cookie cookie, long appendEpochNanos) {
        int bodyBytes = draft.bodyBytes(version);
        if (bodyBytes == 0) return new ByteBuffer[] {empty(draft, cookie, appendEpochNanos)};
        int suffixBytes =
                version.tailBytes() + RecordVersion.UNIT_BYTES + (version.hasMetadata() ? draft.metadataBytes() : 0);
        ByteBuffer out = buffer(NeedleRecord.DATA_AT + suffixBytes);
        header(out, draft.key().bits(), cookie, bodyBytes);
        if (version.hasMetadata()) out.putInt(draft.dataBytes());
        int split = out.position();
        if (version.hasMetadata()) draft.putMetadata(out);
        int metadataChecksum =
                MetadataChecksum.of(cookie.bits(), draft.dataBytes(), out, split, out.position() - split);
        tail(out, draft.checksum(), appendEpochNanos);
        padding(out, bodyBytes, metadataChecksum);
        return pieces(draft.data(), out.slice(0, split), out.slice(split, out.position() - split));
    }

    /**
     * Encodes a record from another replica with a new key and timestamp, leaving its body unchanged. A record without
     * a body becomes an empty file.
     */
    public ByteBuffer[] encode(RawRecord record, long keyBits, long appendEpochNanos) {
        if (record.version() != version) {
            throw new IllegalArgumentException(
                    "record version " + record.version() + " does not match volume version " + version);
        }
        Cookie cookie = record.metadata().cookie();
        int bodyBytes = record.bodyBytes();
        if (bodyBytes == 0) return new ByteBuffer[] {bodiless(keyBits, cookie, 0, appendEpochNanos, LIVE_EMPTY_MARK)};
        ByteBuffer out = buffer(NeedleHeader.BYTES + version.tailBytes() + RecordVersion.UNIT_BYTES);
        header(out, keyBits, cookie, bodyBytes);
        tail(out, record.metadata().checksum(), appendEpochNanos);
        padding(out, bodyBytes, record.metadata().metadataChecksum());
        int split = NeedleHeader.BYTES;
        return new ByteBuffer[] {out.slice(0, split), record.body(), out.slice(split, out.position() - split)};
    }

    /**
     * Encodes a delete marker: a record without a body that carries the deleted needle's checksum and cookie. A zero
     * checksum is replaced with a placeholder, because only a non-zero checksum distinguishes a marker from an empty
     * file written by SeaweedFS. Versions 1 and 2 use {@link #MARKER_COOKIE} as the cookie instead.
     */
    public ByteBuffer encodeMarker(long keyBits, Cookie cookie, int checksum, long appendEpochNanos) {
        Cookie markerCookie = version.hasTimestamp() ? cookie : MARKER_COOKIE;
        return bodiless(keyBits, markerCookie, checksum == 0 ? DELETION_MARK : checksum, appendEpochNanos, 0);
    }

    /** Returns whether a marker with this checksum could be the deletion of an empty file. */
    public static boolean mayDeleteEmpty(int checksum) {
        return checksum == 0 || checksum == DELETION_MARK;
    }

    /**
     * Encodes the bytes after a live record's body: checksum, timestamp and padding. Used when copying a record whose
     * header and body are unchanged.
     *
     * @param record the record's metadata, with the plain (non-legacy) checksum
     */
    public ByteBuffer encodeTail(int bodyBytes, NeedleMetadata record) {
        ByteBuffer out = buffer(version.tailBytes() + RecordVersion.UNIT_BYTES);
        tail(out, bodyBytes == 0 ? 0 : record.checksum(), record.appendEpochNanos());
        if (bodyBytes == 0) {
            out.putInt(LIVE_EMPTY_MARK);
        } else {
            padding(out, bodyBytes, record.metadataChecksum());
        }
        return out.flip();
    }

    private ByteBuffer empty(NeedleDraft draft, Cookie cookie, long appendEpochNanos) {
        return bodiless(draft.key().bits(), cookie, 0, appendEpochNanos, LIVE_EMPTY_MARK);
    }

    private ByteBuffer bodiless(long keyBits, Cookie cookie, int checksum, long appendEpochNanos, int padding) {
        ByteBuffer out = buffer((int) version.recordBytes(0));
        header(out, keyBits, cookie, 0);
        tail(out, checksum, appendEpochNanos);
        return out.putInt(padding).flip();
    }

    private static void header(ByteBuffer out, long keyBits, Cookie cookie, int bodyBytes) {
        out.putInt(cookie.bits()).putLong(keyBits).putInt(bodyBytes);
    }

    private void tail(ByteBuffer out, int checksum, long appendEpochNanos) {
        out.putInt(checksum);
        if (version.hasTimestamp()) out.putLong(appendEpochNanos);
    }

    // In versions 1 and 2, SeaweedFS pads with arbitrary bytes, which could not be told from a checksum.
    private void padding(ByteBuffer out, int bodyBytes, int metadataChecksum) {
        int bytes = version.paddingBytes(bodyBytes);
        if (version == RecordVersion.V3) MetadataChecksum.put(out, metadataChecksum, bytes);
        else out.put(new byte[bytes]);
    }

    private static ByteBuffer[] pieces(List<ByteBuffer> data, ByteBuffer prefix, ByteBuffer suffix) {
        ByteBuffer[] pieces = new ByteBuffer[data.size() + 2];
        pieces[0] = prefix;
        for (int i = 0; i < data.size(); i++) pieces[i + 1] = data.get(i).duplicate();
        pieces[pieces.length - 1] = suffix;
        return pieces;
    }

    private ByteBuffer buffer(int bytes) {
        if (scratch.capacity() < bytes) scratch = ByteBuffer.allocateDirect(bytes);
        return scratch.clear();
    }
}
