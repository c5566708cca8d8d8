package dev.kelpfs.http.multipart;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The delimiter that ends a part (CRLF, two dashes and the boundary), with a fast search for it. */
final class Delimiter {
    private static final long EVERY_BYTE = 0x0101010101010101L;
    private static final long EVERY_HIGH_BIT = 0x8080808080808080L;
    private static final long EIGHT_CARRIAGE_RETURNS = EVERY_BYTE * '\r';
    private static final int LINE_END = 2;

    private final byte[] bytes;

    Delimiter(Boundary boundary) {
        bytes = ("\r\n--" + boundary.text()).getBytes(StandardCharsets.US_ASCII);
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

    /** Returns the index of the first complete delimiter in {@code [from, limit)}, or -1. */
    int find(ByteBuffer window, int from, int limit) {
        int last = limit - bytes.length;
        for (int at = carriageReturn(window, from, limit);
                at >= 0 && at <= last;
                at = carriageReturn(window, at + 1, limit)) {
            if (matches(window, at, limit, 0)) return at;
        }
        return -1;
    }

    /**
     * Returns the index at which a partial delimiter extending to {@code limit} may start, or {@code limit} if there is
     * none.
     */
    int possibleStart(ByteBuffer window, int from, int limit) {
        int earliest = Math.max(from, limit - bytes.length + 1);
        for (int at = carriageReturn(window, earliest, limit); at >= 0; at = carriageReturn(window, at + 1, limit)) {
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

    /**
     * Finds the next CR, scanning eight bytes at a time with the SWAR zero-byte test
     * {@code (x - 0x01...) & ~x & 0x80...}.
     */
    private static int carriageReturn(ByteBuffer window, int from, int limit) {
        int at = from;
        for (int wide = limit - Long.BYTES; at <= wide; at += Long.BYTES) {
            long x = window.getLong(at) ^ EIGHT_CARRIAGE_RETURNS;
            if (((x - EVERY_BYTE) & ~x & EVERY_HIGH_BIT) != 0) break;
        }
        for (; at < limit; at++) {
            if (window.get(at) == '\r') return at;
        }
        return -1;
    }
}
