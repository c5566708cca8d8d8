package dev.kelpfs.storage.needle;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ttl;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A needle to be stored. The data buffers are not copied and must not be modified until the append completes; their
 * positions are left unchanged. Immutable.
 */
public final class NeedleDraft {
    /** Maximum length of the name and of the MIME type; longer values are dropped. */
    public static final int MAX_TEXT_BYTES = 255;

    /** Maximum length of the pairs (custom key-value metadata), in bytes; longer values are dropped. */
    public static final int MAX_PAIRS_BYTES = 65_535;

    private static final byte[] EMPTY = {};

    private final NeedleKey key;
    private final Cookie cookie;
    private final boolean cookieAdopted;
    private final boolean ignoresTime;
    private final List<ByteBuffer> data;
    private final int dataBytes;
    private final int checksum;
    private final int flags;
    private final byte[] name;
    private final byte[] mime;
    private final byte[] pairs;
    private final long lastModifiedEpochSeconds;
    private final Ttl ttl;

    private NeedleDraft(Builder from) {
        key = from.key;
        cookie = from.cookie;
        cookieAdopted = from.cookieAdopted;
        ignoresTime = from.ignoresTime;
        data = from.data;
        long bytes = 0;
        for (ByteBuffer piece : data) bytes += piece.remaining();
        if (bytes > maxDataBytes()) {
            throw new IllegalArgumentException(
                    "record data must be at most " + maxDataBytes() + " bytes, got " + bytes);
        }
        dataBytes = (int) bytes;
        Integer known = from.checksum;
        checksum = known == null ? checksumOf(data) : known;
        name = from.name;
        mime = from.mime;
        pairs = from.pairs;
        lastModifiedEpochSeconds = from.lastModifiedEpochSeconds;
        ttl = from.ttl;
        flags = from.flags | (ttl.isNone() ? 0 : NeedleFlags.TTL);
    }

    /** Returns a builder with no data and no metadata. */
    public static Builder of(NeedleKey key, Cookie cookie) {
        return new Builder(key, cookie);
    }

    /** Returns the maximum data size per record, leaving space for the largest possible metadata. */
    public static long maxDataBytes() {
        return Integer.MAX_VALUE - 128 * 1024L;
    }

    public NeedleKey key() {
        return key;
    }

    public Cookie cookie() {
        return cookie;
    }

    /** Returns whether an overwrite adopts the stored record's cookie instead of requiring a match. */
    public boolean isCookieAdopted() {
        return cookieAdopted;
    }

    /**
     * Returns whether a stored record's metadata equals this draft's. If the data is also equal, the write can be
     * skipped.
     *
     * @param stored the bytes between the stored record's data and its checksum
     */
    public boolean hasMetadata(ByteBuffer stored) {
        ByteBuffer own = metadata();
        if (stored.remaining() != own.remaining()) return false;
        if (ignoresTime && has(NeedleFlags.LAST_MODIFIED)) {
            // Copy the stored timestamp so that it is ignored. If its position differs, the preceding flags or lengths
            // differ too, and the comparison fails.
            int at = lastModifiedAt();
            own.put(at, stored, stored.position() + at, RecordParser.LAST_MODIFIED_BYTES);
        }
        return own.equals(stored);
    }

    public List<ByteBuffer> data() {
        return data;
    }

    public int dataBytes() {
        return dataBytes;
    }

    /** Returns the CRC-32C of the data. */
    public int checksum() {
        return checksum;
    }

    /** Returns whether the data is gzip-compressed. */
    public boolean isCompressed() {
        return has(NeedleFlags.COMPRESSED);
    }

    public Ttl ttl() {
        return ttl;
    }

    public long lastModifiedEpochSeconds() {
        return lastModifiedEpochSeconds;
    }

    /** Returns the name as it will be stored, which is empty if the file is empty or the name is too long. */
    public String name() {
        return dataBytes == 0 ? "" : new String(name, StandardCharsets.UTF_8);
    }

    /** Returns the MIME type as it will be stored; see {@link #name()}. */
    public String mime() {
        return dataBytes == 0 ? "" : new String(mime, StandardCharsets.UTF_8);
    }

    /** Returns this draft with the volume's TTL applied, unless it already has a TTL. */
    public NeedleDraft inheriting(Ttl volumeTtl) {
        if (!ttl.isNone() || volumeTtl.isNone()) return this;
        Builder copy = toBuilder();
        copy.ttl = volumeTtl;
        return copy.build();
    }

    /** Returns a copy with another modification time, in seconds since the epoch, if this draft stores one. */
    public NeedleDraft modifiedAt(long epochSeconds) {
        return (flags & NeedleFlags.LAST_MODIFIED) == 0
                ? this
                : toBuilder().lastModified(epochSeconds).build();
    }

    private Builder toBuilder() {
        Builder copy = new Builder(key, cookie);
        copy.cookieAdopted = cookieAdopted;
        copy.ignoresTime = ignoresTime;
        copy.data = data;
        copy.checksum = checksum;
        copy.flags = flags;
        copy.name = name;
        copy.mime = mime;
        copy.pairs = pairs;
        copy.lastModifiedEpochSeconds = lastModifiedEpochSeconds;
        copy.ttl = ttl;
        return copy;
    }

    /**
     * Returns this draft's body length in the given record version. An empty file has body length 0, because its
     * metadata is not stored.
     */
    public int bodyBytes(RecordVersion version) {
        if (dataBytes == 0) return 0;
        if (!version.hasMetadata()) return dataBytes;
        return Integer.BYTES + dataBytes + metadataBytes();
    }

    /** Returns the bytes between the data and the checksum in a non-empty version 2 or 3 record. */
    public ByteBuffer metadata() {
        ByteBuffer bytes = ByteBuffer.allocate(metadataBytes());
        putMetadata(bytes);
        return bytes.flip();
    }

    int flags() {
        return flags;
    }

    /** Returns the number of bytes from the flags to the end of the body. */
    int metadataBytes() {
        int bytes = lastModifiedAt();
        if (has(NeedleFlags.LAST_MODIFIED)) bytes += RecordParser.LAST_MODIFIED_BYTES;
        if (has(NeedleFlags.TTL)) bytes += RecordParser.TTL_BYTES;
        if (has(NeedleFlags.PAIRS)) bytes += Short.BYTES + pairs.length;
        return bytes;
    }

    private int lastModifiedAt() {
        int bytes = 1;
        if (has(NeedleFlags.NAME)) bytes += 1 + name.length;
        if (has(NeedleFlags.MIME)) bytes += 1 + mime.length;
        return bytes;
    }

    void putMetadata(ByteBuffer out) {
        out.put((byte) flags);
        if (has(NeedleFlags.NAME)) out.put((byte) name.length).put(name);
        if (has(NeedleFlags.MIME)) out.put((byte) mime.length).put(mime);
        if (has(NeedleFlags.LAST_MODIFIED)) {
            out.put((byte) (lastModifiedEpochSeconds >>> 32)).putInt((int) lastModifiedEpochSeconds);
        }
        if (has(NeedleFlags.TTL)) out.put((byte) ttl.count()).put((byte) ttl.unitCode());
        if (has(NeedleFlags.PAIRS)) out.putShort((short) pairs.length).put(pairs);
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    private static int checksumOf(List<ByteBuffer> data) {
        CRC32C crc = new CRC32C();
        for (ByteBuffer piece : data) crc.update(piece.duplicate());
        return (int) crc.getValue();
    }

    /** Builds a draft. Not thread-safe. */
    public static final class Builder {
        private final NeedleKey key;
        private final Cookie cookie;
        private boolean cookieAdopted;
        private boolean ignoresTime;
        private List<ByteBuffer> data = List.of();
        private @Nullable Integer checksum;
        private int flags;
        private byte[] name = EMPTY;
        private byte[] mime = EMPTY;
        private byte[] pairs = EMPTY;
        private long lastModifiedEpochSeconds;
        private Ttl ttl = Ttl.NONE;

        private Builder(NeedleKey key, Cookie cookie) {
            this.key = key;
            this.cookie = cookie;
        }

        /** Sets the data to the concatenation of the buffers' remaining bytes. */
        public Builder data(List<ByteBuffer> buffers) {
            data = List.copyOf(buffers);
            return this;
        }

        public Builder data(ByteBuffer buffer) {
            data = List.of(buffer);
            return this;
        }

        /** Sets a precomputed CRC-32C of the data; otherwise {@link #build} computes it. */
        public Builder checksum(int crc32c) {
            checksum = crc32c;
            return this;
        }

        /** Sets the name, which may be empty. A name longer than 255 UTF-8 bytes is dropped. */
        public Builder name(String text) {
            name = text(text, NeedleFlags.NAME);
            return this;
        }

        /** Sets the MIME type, which may be empty. A value longer than 255 UTF-8 bytes is dropped. */
        public Builder mime(String text) {
            mime = text(text, NeedleFlags.MIME);
            return this;
        }

        /** Sets the pairs (custom key-value metadata) as a JSON object. A value longer than 65,535 bytes is dropped. */
        public Builder pairs(byte[] json) {
            boolean fits = json.length <= MAX_PAIRS_BYTES;
            pairs = fits ? json.clone() : EMPTY;
            flag(NeedleFlags.PAIRS, fits);
            return this;
        }

        /** Sets the modification time in seconds since the epoch. Only the low 40 bits are stored. */
        public Builder lastModified(long epochSeconds) {
            lastModifiedEpochSeconds = epochSeconds & 0xff_ffff_ffffL;
            flag(NeedleFlags.LAST_MODIFIED, true);
            return this;
        }

        public Builder ttl(Ttl value) {
            ttl = value;
            return this;
        }

        /** Sets whether the data is gzip-compressed. */
        public Builder compressed(boolean enabled) {
            flag(NeedleFlags.COMPRESSED, enabled);
            return this;
        }

        /** Sets whether the data is a chunk manifest. */
        public Builder manifest(boolean enabled) {
            flag(NeedleFlags.MANIFEST, enabled);
            return this;
        }

        /** Makes an overwrite reuse the stored record's cookie, for replicated writes that arrive without a cookie. */
        public Builder adoptingStoredCookie() {
            cookieAdopted = true;
            return this;
        }

        /**
         * Skips the write if the existing record differs only in its modification time. This makes retries of uploads
         * without a timestamp idempotent.
         */
        public Builder keepingStoredTime() {
            ignoresTime = true;
            return this;
        }

        /**
         * Builds the draft.
         *
         * @throws IllegalArgumentException if the data is too large for a record
         */
        public NeedleDraft build() {
            return new NeedleDraft(this);
        }

        private byte[] text(String text, int flag) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            boolean fits = bytes.length <= MAX_TEXT_BYTES;
            flag(flag, fits);
            return fits ? bytes : EMPTY;
        }

        private void flag(int bit, boolean on) {
            flags = on ? flags | bit : flags & ~bit;
        }
    }
}
