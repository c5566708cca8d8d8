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
 * A needle to be stored. The data buffers are not copied and must not change until the append has ended; their
 * positions are not moved. Immutable and safe to share.
 */
public final class NeedleDraft {
    /** Longest name and MIME type that fit into a record; longer ones are not stored. */
    public static final int MAX_TEXT_BYTES = 255;

    /** Longest pairs that fit into a record; longer ones are not stored. */
    public static final int MAX_PAIRS_BYTES = 65_535;

    private static final byte[] NOTHING = {};

    private final NeedleKey key;
    private final Cookie cookie;
    private final boolean cookieAdopted;
    private final boolean anyTime;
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
        anyTime = from.anyTime;
        data = from.data;
        long bytes = 0;
        for (ByteBuffer piece : data) bytes += piece.remaining();
        if (bytes > maxDataBytes()) {
            throw new IllegalArgumentException("record data must be at most " + maxDataBytes() + " bytes, got " + bytes);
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

    /** Starts a draft with no data and no metadata. */
    public static Builder of(NeedleKey key, Cookie cookie) {
        return new Builder(key, cookie);
    }

    /** Most data that fit into one record, whatever its metadata. */
    public static long maxDataBytes() {
        return Integer.MAX_VALUE - 128 * 1024L;
    }

    public NeedleKey key() {
        return key;
    }

    public Cookie cookie() {
        return cookie;
    }

    /** True if an overwrite uses the cookie of the stored record instead of requiring the same one. */
    public boolean isCookieAdopted() {
        return cookieAdopted;
    }

    /**
     * Whether an existing record with the same data has the metadata of this draft too, so that nothing has to be written.
     *
     * @param stored the bytes between data and checksum of that record
     */
    public boolean hasMetadata(ByteBuffer stored) {
        ByteBuffer own = metadata();
        if (stored.remaining() != own.remaining()) return false;
        if (anyTime && has(NeedleFlags.LAST_MODIFIED)) {
            // Flags and lengths before the time are compared below, so it is at the same place in both or they differ anyway.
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

    /** CRC-32C of the data. */
    public int checksum() {
        return checksum;
    }

    /** True if the data is gzip. */
    public boolean isCompressed() {
        return has(NeedleFlags.COMPRESSED);
    }

    public Ttl ttl() {
        return ttl;
    }

    public long lastModifiedEpochSeconds() {
        return lastModifiedEpochSeconds;
    }

    /** The name as it is stored: none for an empty file, and none that is too long. */
    public String name() {
        return dataBytes == 0 ? "" : new String(name, StandardCharsets.UTF_8);
    }

    /** The MIME type as it is stored, as for {@link #name()}. */
    public String mime() {
        return dataBytes == 0 ? "" : new String(mime, StandardCharsets.UTF_8);
    }

    /** This draft for a volume with a time to live: if the draft has none, it gets the volume's. */
    public NeedleDraft inheriting(Ttl volumeTtl) {
        if (!ttl.isNone() || volumeTtl.isNone()) return this;
        Builder copy = new Builder(key, cookie);
        copy.cookieAdopted = cookieAdopted;
        copy.anyTime = anyTime;
        copy.data = data;
        copy.checksum = checksum;
        copy.flags = flags;
        copy.name = name;
        copy.mime = mime;
        copy.pairs = pairs;
        copy.lastModifiedEpochSeconds = lastModifiedEpochSeconds;
        copy.ttl = volumeTtl;
        return copy.build();
    }

    /**
     * Length of the body of this draft in a record of this version; 0 for empty data, whose metadata are not stored.
     */
    public int bodyBytes(RecordVersion version) {
        if (dataBytes == 0) return 0;
        if (!version.hasMetadata()) return dataBytes;
        return Integer.BYTES + dataBytes + metadataBytes();
    }

    /** The bytes between data and checksum in a record of version 2 or 3 with data. */
    public ByteBuffer metadata() {
        ByteBuffer bytes = ByteBuffer.allocate(metadataBytes());
        putMetadata(bytes);
        return bytes.flip();
    }

    int flags() {
        return flags;
    }

    /** Bytes from the flags to the end of the body. */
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

    /** Builds a draft; used by one thread. */
    public static final class Builder {
        private final NeedleKey key;
        private final Cookie cookie;
        private boolean cookieAdopted;
        private boolean anyTime;
        private List<ByteBuffer> data = List.of();
        private @Nullable Integer checksum;
        private int flags;
        private byte[] name = NOTHING;
        private byte[] mime = NOTHING;
        private byte[] pairs = NOTHING;
        private long lastModifiedEpochSeconds;
        private Ttl ttl = Ttl.NONE;

        private Builder(NeedleKey key, Cookie cookie) {
            this.key = key;
            this.cookie = cookie;
        }

        /** The data: the remaining bytes of the buffers, one after another. */
        public Builder data(List<ByteBuffer> buffers) {
            data = List.copyOf(buffers);
            return this;
        }

        public Builder data(ByteBuffer buffer) {
            data = List.of(buffer);
            return this;
        }

        /** CRC-32C of the data, if the caller has computed it; otherwise {@link #build} does. */
        public Builder checksum(int crc32c) {
            checksum = crc32c;
            return this;
        }

        /** Stores the name, also an empty one; a name of more than 255 bytes in UTF-8 is not stored. */
        public Builder name(String text) {
            name = text(text, NeedleFlags.NAME);
            return this;
        }

        /** Stores the MIME type, also an empty one; one of more than 255 bytes in UTF-8 is not stored. */
        public Builder mime(String text) {
            mime = text(text, NeedleFlags.MIME);
            return this;
        }

        /** Stores one JSON object; one of more than 65,535 bytes is not stored. */
        public Builder pairs(byte[] json) {
            boolean fits = json.length <= MAX_PAIRS_BYTES;
            pairs = fits ? json.clone() : NOTHING;
            flag(NeedleFlags.PAIRS, fits);
            return this;
        }

        /** Seconds since the epoch, of which 40 bits are stored. */
        public Builder lastModified(long epochSeconds) {
            lastModifiedEpochSeconds = epochSeconds & 0xff_ffff_ffffL;
            flag(NeedleFlags.LAST_MODIFIED, true);
            return this;
        }

        public Builder ttl(Ttl value) {
            ttl = value;
            return this;
        }

        /** The data is compressed with gzip. */
        public Builder compressed(boolean yes) {
            flag(NeedleFlags.COMPRESSED, yes);
            return this;
        }

        /** The data is a list of chunks. */
        public Builder manifest(boolean yes) {
            flag(NeedleFlags.MANIFEST, yes);
            return this;
        }

        /** An overwrite uses the stored cookie (for copies that another server sends without one). */
        public Builder adoptingStoredCookie() {
            cookieAdopted = true;
            return this;
        }

        /**
         * An existing record that differs from this one only in its modification time counts as unchanged and keeps its time.
         * For uploads that name no time: sent again, they change nothing.
         */
        public Builder keepingStoredTime() {
            anyTime = true;
            return this;
        }

        /** @throws IllegalArgumentException if the data are too long for a record */
        public NeedleDraft build() {
            return new NeedleDraft(this);
        }

        private byte[] text(String text, int flag) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            boolean fits = bytes.length <= MAX_TEXT_BYTES;
            flag(flag, fits);
            return fits ? bytes : NOTHING;
        }

        private void flag(int bit, boolean on) {
            flags = on ? flags | bit : flags & ~bit;
        }
    }
}
