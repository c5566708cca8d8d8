package dev.kelpfs.storage.needle;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ttl;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * All fields of a record except its data. This is a view of the buffer it was parsed from, which must not be modified
 * while the view is in use. Otherwise immutable.
 */
public final class NeedleMetadata {
    private static final long NANOS_PER_MINUTE = 60_000_000_000L;

    private final ByteBuffer buffer;
    private final Fields fields;

    NeedleMetadata(ByteBuffer buffer, Fields fields) {
        this.buffer = buffer;
        this.fields = fields;
    }

    /**
     * Parsed fields and their absolute positions in the buffer. Populated during parsing and not modified afterwards.
     */
    static final class Fields implements Cloneable {
        int cookie;
        long key;
        int dataBytes;
        int flags;
        int nameAt;
        int nameBytes;
        int mimeAt;
        int mimeBytes;
        int pairsAt;
        int pairsBytes;
        long lastModifiedEpochSeconds;
        Ttl ttl = Ttl.NONE;
        int checksum;
        int metadataChecksum;
        long appendEpochNanos;

        Fields copy() {
            try {
                return (Fields) clone();
            } catch (CloneNotSupportedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Returns the metadata of a record of which only the key and the cookie are known. */
    public static NeedleMetadata of(NeedleHeader header) {
        Fields fields = new Fields();
        fields.key = header.key().bits();
        fields.cookie = header.cookie().bits();
        return new NeedleMetadata(ByteBuffer.allocate(0), fields);
    }

    public NeedleKey key() {
        return new NeedleKey(fields.key);
    }

    public Cookie cookie() {
        return new Cookie(fields.cookie);
    }

    /** Returns whether the record has this cookie. */
    public boolean hasCookie(Cookie cookie) {
        return fields.cookie == cookie.bits();
    }

    /** Returns the length of the data as stored. */
    public int dataBytes() {
        return fields.dataBytes;
    }

    /** Returns the flags byte; see {@link NeedleFlags}. */
    public int flags() {
        return fields.flags;
    }

    /** Returns whether the data is gzip-compressed. */
    public boolean isCompressed() {
        return (fields.flags & NeedleFlags.COMPRESSED) != 0;
    }

    /** Returns whether the data is a chunk manifest. */
    public boolean isManifest() {
        return (fields.flags & NeedleFlags.MANIFEST) != 0;
    }

    /** Returns the file name, or an empty string if there is none. */
    public String name() {
        return text(fields.nameAt, fields.nameBytes);
    }

    /** Returns the MIME type, or an empty string if there is none. */
    public String mime() {
        return text(fields.mimeAt, fields.mimeBytes);
    }

    /**
     * Returns the pairs (custom key-value metadata) as a UTF-8 JSON object with string values, or an empty buffer if
     * there are none.
     */
    public ByteBuffer pairs() {
        return buffer.slice(fields.pairsAt, fields.pairsBytes);
    }

    /** Returns the modification time in seconds since the epoch, or 0 if it was not stored. */
    public long lastModifiedEpochSeconds() {
        return fields.lastModifiedEpochSeconds;
    }

    public Ttl ttl() {
        return fields.ttl;
    }

    /** Returns the CRC-32C of the data as stored. */
    public int checksum() {
        return fields.checksum;
    }

    /** Returns a copy with the given plain checksum, replacing a stored value that may be in the legacy form. */
    public NeedleMetadata withChecksum(int plain) {
        Fields copy = fields.copy();
        copy.checksum = plain;
        return new NeedleMetadata(buffer, copy);
    }

    /** Returns a copy with the two flags that determine how the data is interpreted. */
    public NeedleMetadata withContentFlags(boolean compressed, boolean manifest) {
        Fields copy = fields.copy();
        copy.flags &= ~(NeedleFlags.COMPRESSED | NeedleFlags.MANIFEST);
        copy.flags |= (compressed ? NeedleFlags.COMPRESSED : 0) | (manifest ? NeedleFlags.MANIFEST : 0);
        return new NeedleMetadata(buffer, copy);
    }

    /** Returns the {@link MetadataChecksum} of the fields as they were read, whether or not the record stores it. */
    int metadataChecksum() {
        return fields.metadataChecksum;
    }

    /** Returns the unquoted ETag. */
    public String etag() {
        return NeedleChecksum.etag(fields.checksum);
    }

    /** Returns the append time in nanoseconds since the epoch, or 0 in versions 1 and 2. */
    public long appendEpochNanos() {
        return fields.appendEpochNanos;
    }

    /** Returns whether the record's own TTL has expired (docs/protocol/disk-format.md, TTL). */
    public boolean isExpired(long nowEpochNanos) {
        return (fields.flags & NeedleFlags.LAST_MODIFIED) != 0
                && !fields.ttl.isNone()
                && nowEpochNanos >= ttlStartEpochNanos(nowEpochNanos) + fields.ttl.minutes() * NANOS_PER_MINUTE;
    }

    /** Returns the time from which the record's TTL runs; see {@link TtlStart}. The record must have a modification time. */
    public long ttlStartEpochNanos(long nowEpochNanos) {
        return TtlStart.of(fields.appendEpochNanos, lastModifiedEpochSeconds(), nowEpochNanos);
    }

    private String text(int at, int bytes) {
        if (bytes == 0) return "";
        byte[] copy = new byte[bytes];
        buffer.get(at, copy);
        return new String(copy, StandardCharsets.UTF_8);
    }
}
