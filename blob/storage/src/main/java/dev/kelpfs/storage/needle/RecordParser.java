package dev.kelpfs.storage.needle;

import dev.kelpfs.core.Ttl;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Parses the fields of one record, checking every length against the end of the body. */
final class RecordParser {
    static final int LAST_MODIFIED_BYTES = 5;
    static final int TTL_BYTES = 2;

    private final ByteBuffer buffer;
    private final RecordVersion version;
    private final Path file;
    private final long offset;
    private final NeedleMetadata.Fields fields;

    RecordParser(ByteBuffer buffer, RecordVersion version, Path file, long offset) {
        this(buffer, version, file, offset, new NeedleMetadata.Fields());
    }

    RecordParser(ByteBuffer buffer, RecordVersion version, Path file, long offset, NeedleMetadata.Fields fields) {
        this.buffer = buffer;
        this.version = version;
        this.file = file;
        this.offset = offset;
        this.fields = fields;
    }

    NeedleMetadata.Fields fields() {
        return fields;
    }

    void header(long keyBits, int bodyBytes) throws CorruptRecordException {
        if (bodyBytes < 0) throw new IllegalArgumentException("negative body length " + bodyBytes);
        if (buffer.limit() < NeedleHeader.BYTES) throw corruption("unexpected end of file inside the header");
        fields.cookie = NeedleHeader.cookieBits(buffer, 0);
        fields.key = NeedleHeader.keyBits(buffer, 0);
        int found = NeedleHeader.bodyBytes(buffer, 0);
        if (fields.key != keyBits) {
            throw corruption("found key " + Long.toHexString(fields.key) + ", expected " + Long.toHexString(keyBits));
        }
        if (found != bodyBytes) {
            throw corruption("size mismatch for key " + Long.toHexString(keyBits) + ": body has " + found
                    + " bytes, expected " + bodyBytes);
        }
    }

    /** Reads the data length and returns the position of the data. */
    int data(int bodyBytes) throws CorruptRecordException {
        if (!version.hasMetadata()) {
            fields.dataBytes = bodyBytes;
            return NeedleHeader.BYTES;
        }
        if (bodyBytes < Integer.BYTES || buffer.limit() < NeedleRecord.DATA_AT) {
            throw corruption("a body of " + bodyBytes + " bytes is too short to hold the data length");
        }
        int dataBytes = buffer.getInt(NeedleHeader.BYTES);
        // Reject a zero data length. No writer produces one, but zeros left by a power loss would otherwise pass the
        // checksum.
        if (dataBytes <= 0 || dataBytes > bodyBytes - Integer.BYTES) {
            throw corruption("data length " + Integer.toUnsignedString(dataBytes) + " does not fit in a body of "
                    + bodyBytes + " bytes");
        }
        fields.dataBytes = dataBytes;
        return NeedleRecord.DATA_AT;
    }

    /**
     * Reads the flags and the fields they indicate. A field that would start at the end of the body is treated as
     * absent.
     */
    void metadata(int from, int end) throws CorruptRecordException {
        int at = from;
        if (at < end) fields.flags = buffer.get(at++) & 0xff;
        int flags = fields.flags;
        if ((flags & NeedleFlags.NAME) != 0 && at < end) {
            fields.nameBytes = buffer.get(at++) & 0xff;
            fields.nameAt = at;
            at = checkBounds(at + fields.nameBytes, end, "name");
        }
        if ((flags & NeedleFlags.MIME) != 0 && at < end) {
            fields.mimeBytes = buffer.get(at++) & 0xff;
            fields.mimeAt = at;
            at = checkBounds(at + fields.mimeBytes, end, "MIME type");
        }
        if ((flags & NeedleFlags.LAST_MODIFIED) != 0 && at < end) {
            int after = checkBounds(at + LAST_MODIFIED_BYTES, end, "modification time");
            fields.lastModifiedEpochSeconds =
                    (buffer.get(at) & 0xffL) << 32 | Integer.toUnsignedLong(buffer.getInt(at + 1));
            at = after;
        }
        if ((flags & NeedleFlags.TTL) != 0 && at < end) {
            int after = checkBounds(at + TTL_BYTES, end, "TTL");
            fields.ttl = Ttl.fromBytes(buffer.get(at), buffer.get(at + 1));
            at = after;
        }
        if ((flags & NeedleFlags.PAIRS) != 0 && at < end) {
            int start = checkBounds(at + Short.BYTES, end, "pairs");
            fields.pairsBytes = buffer.getShort(at) & 0xffff;
            fields.pairsAt = start;
            checkBounds(start + fields.pairsBytes, end, "pairs");
        }
    }

    void tail(int at) {
        fields.checksum = buffer.getInt(at);
        if (version.hasTimestamp()) fields.appendEpochNanos = buffer.getLong(at + Integer.BYTES);
    }

    /** Verifies the metadata between {@code from} and the tail, if the padding holds its checksum. */
    void verifyMetadata(int from, int tailAt, int bodyBytes) throws CorruptRecordException {
        if (version != RecordVersion.V3) return;
        fields.metadataChecksum = MetadataChecksum.of(fields.cookie, fields.dataBytes, buffer, from, tailAt - from);
        if (MetadataChecksum.contradicts(
                buffer, tailAt + version.tailBytes(), fields.metadataChecksum, version.paddingBytes(bodyBytes)))
            throw corruption("metadata of key " + Long.toHexString(fields.key) + " fails its checksum");
    }

    CorruptRecordException corruption(String problem) {
        return new CorruptRecordException(file, offset, problem);
    }

    private int checkBounds(int at, int end, String field) throws CorruptRecordException {
        if (at > end)
            throw corruption(
                    field + " field of key " + Long.toHexString(fields.key) + " extends past the end of the body");
        return at;
    }
}
