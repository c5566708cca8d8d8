package dev.kelpfs.storage.needle;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.NeedleKey;
import java.nio.ByteBuffer;

/**
 * The first 16 bytes of every record: cookie u32, key u64, body length i32.
 *
 * @param bodyBytes the raw value, which is negative only in corrupt files
 */
public record NeedleHeader(Cookie cookie, NeedleKey key, int bodyBytes) {
    public static final int BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;

    private static final int KEY_AT = Integer.BYTES;
    private static final int BODY_BYTES_AT = KEY_AT + Long.BYTES;

    /** Decodes the header at {@code at} in a big-endian buffer. Any 16 bytes decode successfully. */
    public static NeedleHeader decode(ByteBuffer in, int at) {
        return new NeedleHeader(new Cookie(cookieBits(in, at)), new NeedleKey(keyBits(in, at)), bodyBytes(in, at));
    }

    static int cookieBits(ByteBuffer in, int at) {
        return in.getInt(at);
    }

    static long keyBits(ByteBuffer in, int at) {
        return in.getLong(at + KEY_AT);
    }

    /** Returns just the body length from the header at {@code at} in a big-endian buffer. */
    public static int bodyBytes(ByteBuffer in, int at) {
        return in.getInt(at + BODY_BYTES_AT);
    }
}
