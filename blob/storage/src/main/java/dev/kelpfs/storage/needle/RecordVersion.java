package dev.kelpfs.storage.needle;

import java.util.Optional;

/**
 * The record format version of a volume. All versions share the header and checksum; version 1 has no metadata, and
 * version 3 adds an append timestamp to the tail.
 *
 * <p>Source: docs/protocol/disk-format.md, Needle record.
 */
public enum RecordVersion {
    V1(4),
    V2(4),
    V3(12);

    /** The version used for new volumes. */
    public static final RecordVersion CURRENT = V3;

    /** Record alignment in bytes, which is also the unit of offsets in index rows. */
    public static final int UNIT_BYTES = 8;

    private final int tailBytes;

    RecordVersion(int tailBytes) {
        this.tailBytes = tailBytes;
    }

    /** Returns the version with this number, or empty if it is unknown. */
    public static Optional<RecordVersion> of(int number) {
        return number >= 1 && number <= values().length ? Optional.of(values()[number - 1]) : Optional.empty();
    }

    /** Returns the on-disk version number. */
    public int number() {
        return ordinal() + 1;
    }

    /**
     * Returns the number of bytes between the body and the padding: the checksum, plus the append timestamp in version
     * 3.
     */
    public int tailBytes() {
        return tailBytes;
    }

    /** Returns the padding after the tail, from 1 to 8 bytes. A record that is already aligned gets 8. */
    public int paddingBytes(int bodyBytes) {
        return UNIT_BYTES - (int) (((long) NeedleHeader.BYTES + bodyBytes + tailBytes) % UNIT_BYTES);
    }

    /**
     * Returns the total length of a record with this body length. A negative body length, as in a tombstone row, counts
     * as 0.
     */
    public long recordBytes(int bodyBytes) {
        int body = Math.max(0, bodyBytes);
        return (long) NeedleHeader.BYTES + body + tailBytes + paddingBytes(body);
    }

    boolean hasMetadata() {
        return this != V1;
    }

    boolean hasTimestamp() {
        return this == V3;
    }
}
