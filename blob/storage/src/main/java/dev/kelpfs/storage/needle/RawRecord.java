package dev.kelpfs.storage.needle;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * A whole record as stored in one copy of a volume, verified, to be sent to another copy. A view on the buffer it was
 * made from, which must not change while this is in use.
 *
 * <p>Source: docs/protocol/disk-format.md, Appending a raw record.
 */
public final class RawRecord {
    private final ByteBuffer bytes;
    private final RecordVersion version;
    private final int bodyBytes;
    private final NeedleRecord record;

    private RawRecord(ByteBuffer bytes, RecordVersion version, int bodyBytes, NeedleRecord record) {
        this.bytes = bytes;
        this.version = version;
        this.bodyBytes = bodyBytes;
        this.record = record;
    }

    /**
     * Verifies the lengths and the checksum of the record in the remaining bytes of a buffer. Its padding may be
     * missing.
     *
     * @param version of the volume that it comes from
     * @param bodyBytes the expected body length
     * @param source where the bytes come from, and {@code offset} in it, for the message only
     * @throws DamagedRecordException if the bytes are not such a record
     */
    public static RawRecord of(ByteBuffer buffer, RecordVersion version, int bodyBytes, Path source, long offset)
            throws DamagedRecordException {
        ByteBuffer bytes = buffer.slice().order(ByteOrder.BIG_ENDIAN);
        if (bodyBytes < 0) throw new DamagedRecordException(source, offset, "invalid body length " + bodyBytes);
        if (bytes.limit() < NeedleHeader.BYTES) {
            throw new DamagedRecordException(source, offset, "record is too short: got " + bytes.limit() + " bytes, expected at least " + version.recordBytes(bodyBytes));
        }
        long keyBits = NeedleHeader.keyBits(bytes, 0);
        return new RawRecord(bytes, version, bodyBytes, NeedleRecord.parse(bytes, version, keyBits, bodyBytes, source, offset));
    }

    public RecordVersion version() {
        return version;
    }

    /** Length of the body; 0 for an empty file and for a deletion. */
    public int bodyBytes() {
        return bodyBytes;
    }

    /** Everything but the data; its key is the one in the record. */
    public NeedleMetadata metadata() {
        return record.metadata();
    }

    /** The data as stored; each call returns a new slice. */
    public ByteBuffer data() {
        return record.data();
    }

    /** All bytes as stored in the file; each call returns a new slice. */
    public ByteBuffer bytes() {
        return bytes.slice();
    }

    /** The body as stored; each call returns a new slice. */
    public ByteBuffer body() {
        return bytes.slice(NeedleHeader.BYTES, bodyBytes);
    }
}
