package dev.kelpfs.s3.protocol;

import java.nio.charset.StandardCharsets;

/** The percent-encoding used in signatures and listings. */
public final class UriEncoding {
    private static final char[] HEX = "0123456789ABCDEF".toCharArray();

    private UriEncoding() {}

    /** Encodes everything but letters, digits and {@code -._~}. */
    public static String encode(String text, boolean keepsSlashes) {
        if (isPlain(text, keepsSlashes)) return text;
        StringBuilder out = new StringBuilder(text.length() + 8);
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            if (isPlain(c) || (keepsSlashes && c == '/')) out.append(c);
            else out.append('%').append(HEX[c >> 4]).append(HEX[c & 15]);
        }
        return out.toString();
    }

    /** Returns whether a character is unreserved and needs no encoding. */
    public static boolean isPlain(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '-'
                || c == '.'
                || c == '_'
                || c == '~';
    }

    private static boolean isPlain(String text, boolean keepsSlashes) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isPlain(c) && !(keepsSlashes && c == '/')) return false;
        }
        return true;
    }
}
