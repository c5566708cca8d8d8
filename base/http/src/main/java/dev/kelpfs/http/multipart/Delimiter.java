package dev.kelpfs.http.multipart;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The delimiter that ends a part (CRLF, two dashes and the boundary), with a fast search for it. */
final class Delimiter {
    private static final int BYTE_VALUES = 256;
    private static final int LINE_END = 2;

    private final byte[] bytes;

    /** For each byte value, how far the search may advance if it finds that value where the delimiter would end. */
    private final byte[] skips = new byte[BYTE_VALUES];

    Delimiter(Boundary boundary) {
        bytes = ("\r\n--" + boundary.text()).getBytes(StandardCharsets.US_ASCII);
        Arrays.fill(skips, (byte) Math.min(bytes.length, Byte.MAX_VALUE));
        for (int i = 0; i < bytes.length - 1; i++)
            skips[bytes[i] & 0xff] = (byte) Math.min(bytes.length - 1 - i, Byte.MAX_VALUE);
    }

    int length() {
        return bytes.length;
    }

    /** Returns the length without the leading CRLF, which is absent at the very start of a body. */
    int lengthAtStart() {
        return bytes.length - LINE_END;
    }

    /**
     * Returns whether the available bytes at {@code at} match the delimiter without its leading CRLF. A partial match
     * counts.
     */
    boolean matchesAtStart(ByteBuffer window, int at, int limit) {
        return matches(window, at, limit, LINE_END);
    }

    /**
     * Returns the index of the first complete delimiter in {@code [from, limit)}, or -1. Horspool's algorithm reads about
     * one byte per delimiter length.
     */
    int find(ByteBuffer window, int from, int limit) {
        int last = bytes.length - 1;
        for (int end = from + last; end < limit; ) {
            byte found = window.get(end);
            if (found == bytes[last] && matches(window, end - last, limit, 0)) return end - last;
            end += skips[found & 0xff];
        }
        return -1;
    }

    /**
     * Returns the index at which a partial delimiter extending to {@code limit} may start, or {@code limit} if there is
     * none.
     */
    int possibleStart(ByteBuffer window, int from, int limit) {
        int earliest = Math.max(from, limit - bytes.length + 1);
        for (int at = earliest; at < limit; at++) {
            if (matches(window, at, limit, 0)) return at;
        }
        return limit;
    }

    /** Compares the delimiter, minus its first {@code skipped} bytes, up to the end of the window. */
    private boolean matches(ByteBuffer window, int at, int limit, int skipped) {
        int count = Math.min(bytes.length - skipped, limit - at);
        for (int i = 0; i < count; i++) {
            if (window.get(at + i) != bytes[skipped + i]) return false;
        }
        return true;
    }
}
