package dev.kelpfs.storage.index;

import dev.kelpfs.storage.needle.RecordVersion;

/**
 * A record's offset and body length, packed into one {@code long} as in an index row: the offset in 8-byte units in the
 * upper half and the body length in the lower half. Offset 0 means that the needle does not exist. A deleted needle
 * keeps its offset and has its body length negated (-1 if it was empty).
 */
public final class IndexEntry {
    /** The entry for a needle that does not exist. */
    public static final long ABSENT = 0;

    /** The body length in a tombstone row. */
    public static final int DELETED_BODY_BYTES = -1;

    /** Exclusive upper bound on the offsets that an index row can represent. */
    public static final long OFFSET_LIMIT_BYTES = (1L << 32) * RecordVersion.UNIT_BYTES;

    private IndexEntry() {}

    /**
     * Packs an entry.
     *
     * @param offset a multiple of 8; wraps around above 32 GiB
     */
    public static long of(long offset, int bodyBytes) {
        return (offset / RecordVersion.UNIT_BYTES) << 32 | Integer.toUnsignedLong(bodyBytes);
    }

    /** Returns the offset in bytes. */
    public static long offset(long entry) {
        return (entry >>> 32) * RecordVersion.UNIT_BYTES;
    }

    /** Returns the body length, which is negative for a deleted needle. */
    public static int bodyBytes(long entry) {
        return (int) entry;
    }

    /** Returns whether the entry refers to a record that has not been deleted. */
    public static boolean isLive(long entry) {
        return entry >>> 32 != 0 && (int) entry >= 0;
    }

    /** Returns the entry that marks a live needle as deleted. */
    public static long deleted(long liveEntry) {
        int body = bodyBytes(liveEntry);
        int negated = body == 0 ? DELETED_BODY_BYTES : -body;
        return (liveEntry & ~0xffff_ffffL) | Integer.toUnsignedLong(negated);
    }
}
