package dev.kelpfs.storage.index;

import java.nio.ByteBuffer;

/**
 * A 16-byte index file row: key u64, offset u32 in 8-byte units, body length i32. A tombstone row has body length -1
 * and points to the delete marker in the data file.
 */
public final class IndexRow {
    public static final int BYTES = 16;

    private static final int ENTRY_AT = Long.BYTES;

    private IndexRow() {}

    /** Appends a row to a big-endian buffer. */
    public static void encode(ByteBuffer out, long keyBits, long entry) {
        out.putLong(keyBits).putLong(entry);
    }

    /** Returns the key of the row that starts at {@code at}. */
    public static long keyBits(ByteBuffer in, int at) {
        return in.getLong(at);
    }

    /** Returns the offset and body length of the row that starts at {@code at}; see {@link IndexEntry}. */
    public static long entry(ByteBuffer in, int at) {
        return in.getLong(at + ENTRY_AT);
    }
}
