package dev.kelpfs.storage.needle;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A verified on-disk record. This is a view of the buffer it was parsed from, which must not be modified while the view
 * is in use.
 *
 * <pre>
 *   header 16: cookie u32, key u64, body length i32
 *   body, version 1: data
 *   body, versions 2 and 3 (only if there is data):
 *       data length u32, data, flags u8,
 *       [name length u8, name] [mime length u8, mime] [last modified 5 bytes] [ttl 2] [pairs length u16, pairs]
 *   tail: checksum u32, [append time in nanoseconds u64: version 3], padding of 1 to 8 bytes to a multiple of 8
 *   padding, version 3: optionally a checksum of the cookie and metadata
 * </pre>
 */
public final class NeedleRecord {
    /** Offset of the data in versions 2 and 3, after the header and data length. */
    public static final int DATA_AT = NeedleHeader.BYTES + Integer.BYTES;

    private final ByteBuffer buffer;
    private final int dataAt;
    private final NeedleMetadata metadata;

    private NeedleRecord(ByteBuffer buffer, int dataAt, NeedleMetadata metadata) {
        this.buffer = buffer;
        this.dataAt = dataAt;
        this.metadata = metadata;
    }

    /**
     * Parses the record at position 0 of the buffer and verifies its header, lengths and checksums. The buffer must be
     * big-endian and hold at least the header, body and tail. Any further bytes must be the padding.
     *
     * @param keyBits the expected key, from the index
     * @param bodyBytes the expected body length, from the index
     * @param file used only in error messages, as is {@code offset}
     * @throws CorruptRecordException if the header or lengths do not match, or the checksum fails
     */
    public static NeedleRecord parse(
            ByteBuffer buffer, RecordVersion version, long keyBits, int bodyBytes, Path file, long offset)
            throws CorruptRecordException {
        RecordParser parser = new RecordParser(buffer, version, file, offset);
        parser.header(keyBits, bodyBytes);
        NeedleMetadata.Fields fields = parser.fields();
        int tailAt = NeedleHeader.BYTES + bodyBytes;
        if (buffer.limit() < tailAt + version.tailBytes())
            throw parser.corruption("unexpected end of file inside the record");
        if (bodyBytes == 0) {
            parser.tail(tailAt);
            return new NeedleRecord(buffer, NeedleHeader.BYTES, new NeedleMetadata(buffer, fields));
        }
        int dataAt = parser.data(bodyBytes);
        if (version.hasMetadata()) parser.metadata(dataAt + fields.dataBytes, tailAt);
        parser.tail(tailAt);
        int plain = NeedleChecksum.of(buffer, dataAt, fields.dataBytes);
        if (!NeedleChecksum.matches(fields.checksum, plain)) {
            throw parser.corruption("checksum of key " + Long.toHexString(keyBits) + " is "
                    + NeedleChecksum.etag(fields.checksum) + ", expected " + NeedleChecksum.etag(plain));
        }
        parser.verifyMetadata(dataAt + fields.dataBytes, tailAt, bodyBytes);
        fields.checksum = plain;
        return new NeedleRecord(buffer, dataAt, new NeedleMetadata(buffer, fields));
    }

    /**
     * Parses everything except the data of a large record. The data is not verified.
     *
     * @param head the first {@link #DATA_AT} bytes of the record
     * @param rest the bytes after the data, from the flags to the end of the padding
     * @throws CorruptRecordException if the header or lengths do not match
     */
    public static NeedleMetadata parseMetadata(
            ByteBuffer head,
            ByteBuffer rest,
            RecordVersion version,
            long keyBits,
            int bodyBytes,
            Path file,
            long offset)
            throws CorruptRecordException {
        RecordParser headParser = new RecordParser(head, version, file, offset);
        headParser.header(keyBits, bodyBytes);
        headParser.data(bodyBytes);
        NeedleMetadata.Fields fields = headParser.fields();
        int metadataBytes = version.hasMetadata() ? bodyBytes - Integer.BYTES - fields.dataBytes : 0;
        RecordParser restParser = new RecordParser(rest, version, file, offset, fields);
        if (rest.limit() < metadataBytes + version.tailBytes())
            throw restParser.corruption("unexpected end of file inside the record");
        if (version.hasMetadata()) restParser.metadata(0, metadataBytes);
        restParser.tail(metadataBytes);
        restParser.verifyMetadata(0, metadataBytes, bodyBytes);
        return new NeedleMetadata(rest, fields);
    }

    /** Returns the data as stored, in a new slice with its own position. */
    public ByteBuffer data() {
        return buffer.slice(dataAt, metadata.dataBytes());
    }

    /** Returns the position of the data in the buffer. */
    public int dataAt() {
        return dataAt;
    }

    public int dataBytes() {
        return metadata.dataBytes();
    }

    public NeedleMetadata metadata() {
        return metadata;
    }
}
