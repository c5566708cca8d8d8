package dev.kelpfs.core;

/**
 * The random part of a file id, which makes ids unguessable. It is stored in the needle and must match on read,
 * overwrite and delete.
 *
 * @param bits 32 random bits
 */
public record Cookie(int bits) {
    private static final char[] HEX = "0123456789abcdef".toCharArray();

    /** Returns eight lower-case hex digits. */
    @Override
    public String toString() {
        char[] digits = new char[8];
        for (int i = 0; i < 8; i++) digits[i] = HEX[(bits >>> (28 - 4 * i)) & 15];
        return new String(digits);
    }
}
