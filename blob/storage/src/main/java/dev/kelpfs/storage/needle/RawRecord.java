package dev.kelpfs.storage.needle;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * A complete, verified record from one replica, to be sent to another. This is a view of the buffer it was created
 * from, which must not be modified while the view is in use.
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
     * Verifies the lengths and checksum of the record in a buffer's remaining bytes. The padding may be missing.
     *
     * @param version the record version of the source volume
     * @param bodyBytes the expected body length
     * @param source the origin of the bytes; used only in error messages, as is {@code offset}
     * @throws CorruptRecordException if verification fails
     */
    public static RawRecord of(ByteBuffer buffer, RecordVersion version, int bodyBytes, Path source, long offset)
            throws CorruptRecordException {
        ByteBuffer bytes = buffer.slice().order(ByteOrder.BIG_ENDIAN);
        if (bodyBytes < 0) throw new CorruptRecordException(source, offset, "invalid body length " + bodyBytes);
        if (bytes.limit() < NeedleHeader.BYTES) {
            throw new CorruptRecordException(
                    source,
                    offset,
                    "record is too short: got " + bytes.limit() + " bytes, expected at least "
                            + version.recordBytes(bodyBytes));
        }
        long keyBits = NeedleHeader.keyBits(bytes, 0);
        return new RawRecord(
                bytes, version, bodyBytes, NeedleRecord.parse(bytes, version, keyBits, bodyBytes, source, offset));
    }

    public RecordVersion version() {
        return version;
    }

    /** Returns the body length, which is 0 for an empty file or a deletion. */
    public int bodyBytes() {
        return bodyBytes;
    }

    /** Returns all fields except the data, with the key as stored in the record. */
    public NeedleMetadata metadata() {
        return record.metadata();
    }

    /** Returns the data as stored, in a new slice. */
    public ByteBuffer data() {
        return record.data();
    }

    /** Returns all bytes as stored in the file, in a new slice. */
    public ByteBuffer bytes() {
        return bytes.slice();
    }

    /** Returns the body as stored, in a new slice. */
    public ByteBuffer body() {
        return bytes.slice(NeedleHeader.BYTES, bodyBytes);
    }
}
