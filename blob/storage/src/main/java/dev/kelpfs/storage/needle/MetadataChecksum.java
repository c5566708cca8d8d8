package dev.kelpfs.storage.needle;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The checksum of a record's cookie, data length and metadata, which Kelp stores in the padding of version 3 records.
 * SeaweedFS ignores the padding, and never sets its first bit, so that bit tells whether a checksum is present.
 *
 * <p>The padding can be as short as one byte, so the CRC-32C is folded to fit. Folding preserves its parity, and the
 * polynomial is a multiple of x + 1, so every length detects any odd number of flipped bits.
 *
 * <p>Source: docs/protocol/disk-format.md, Metadata checksum.
 */
final class MetadataChecksum {
    private MetadataChecksum() {}

    /** Returns the unfolded checksum of a record whose metadata is {@code bytes} bytes at {@code at}. */
    static int of(int cookieBits, int dataBytes, ByteBuffer buffer, int at, int bytes) {
        CRC32C crc = new CRC32C();
        long head = ((long) cookieBits << Integer.SIZE) | dataBytes;
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) crc.update((int) (head >>> shift));
        crc.update(buffer.slice(at, bytes));
        return (int) crc.getValue();
    }

    /** Writes a padding that holds the checksum. */
    static void put(ByteBuffer out, int checksum, int paddingBytes) {
        long padding = padding(checksum, paddingBytes);
        for (int i = 0; i < paddingBytes; i++) out.put(byteOf(padding, i));
    }

    /** Returns whether the padding at {@code at} holds a different checksum. A truncated padding holds none. */
    static boolean contradicts(ByteBuffer buffer, int at, int checksum, int paddingBytes) {
        if (buffer.limit() < at + paddingBytes || buffer.get(at) >= 0) return false;
        long padding = padding(checksum, paddingBytes);
        for (int i = 0; i < Math.min(paddingBytes, Integer.BYTES); i++) {
            if (buffer.get(at + i) != byteOf(padding, i)) return true;
        }
        return false;
    }

    /** Returns the padding in the most significant bytes. */
    private static long padding(int checksum, int paddingBytes) {
        int bits = Math.min(paddingBytes, Integer.BYTES) * Byte.SIZE - 1;
        long folded = 0;
        for (long rest = Integer.toUnsignedLong(checksum); rest != 0; rest >>>= bits)
            folded ^= rest & ((1L << bits) - 1);
        return Long.MIN_VALUE | (folded << (Long.SIZE - 1 - bits));
    }

    private static byte byteOf(long padding, int index) {
        return (byte) (padding >>> (Long.SIZE - Byte.SIZE * (index + 1)));
    }
}
