package dev.kelpfs.content;

import java.nio.charset.StandardCharsets;

/**
 * Converts header values between UTF-8, which clients and SeaweedFS send, and the one-char-per-byte form that the
 * {@code http} module uses. ASCII text is returned without copying.
 */
public final class HeaderText {
    private HeaderText() {}

    /** Decodes a received header value. */
    public static String fromWire(String latin1) {
        if (isAscii(latin1)) return latin1;
        return new String(latin1.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Encodes text as a header value. */
    public static String toWire(String text) {
        if (isAscii(text)) return text;
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0x7f) return false;
        }
        return true;
    }
}
