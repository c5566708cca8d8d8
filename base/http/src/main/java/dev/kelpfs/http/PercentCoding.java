package dev.kelpfs.http;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** UTF-8 percent-encoding for paths and query components. Invalid UTF-8 decodes to U+FFFD. */
public final class PercentCoding {
    private static final char[] HEX = "0123456789ABCDEF".toCharArray();
    private static final String PLAIN_IN_PATH = "-_.~$&+,/:;=@";

    private PercentCoding() {}

    /**
     * Percent-decodes a path, leaving {@code +} as is. Returns empty if a {@code %} is not followed by two hex digits.
     */
    public static Optional<String> decodePath(String raw) {
        return decode(raw, false, StandardCharsets.UTF_8);
    }

    /**
     * Percent-decodes a parameter name or value from a query or form, treating {@code +} as a space. Returns empty for
     * an invalid escape.
     */
    public static Optional<String> decodeQueryPart(String raw) {
        return decode(raw, true, StandardCharsets.UTF_8);
    }

    /** Encodes a path so that it round-trips through {@link #decodePath}. Slashes are not escaped. */
    public static String encodePath(String path) {
        return encode(path.getBytes(StandardCharsets.UTF_8), PLAIN_IN_PATH);
    }

    /** Escapes every byte except ASCII letters, digits and the characters in {@code punctuation}. */
    public static String encode(byte[] bytes, String punctuation) {
        StringBuilder out = new StringBuilder(bytes.length + 8);
        for (byte b : bytes) {
            char c = (char) (b & 0xff);
            boolean plain = (c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= '0' && c <= '9')
                    || punctuation.indexOf(c) >= 0;
            if (plain) out.append(c);
            else out.append('%').append(HEX[c >> 4]).append(HEX[c & 15]);
        }
        return out.toString();
    }

    /** Decodes text whose bytes are in the given charset, or returns empty if an escape is malformed. */
    public static Optional<String> decode(String raw, boolean plusIsSpace, Charset charset) {
        if (isPlain(raw, plusIsSpace)) return Optional.of(raw);
        byte[] bytes = new byte[raw.length()];
        int length = 0;
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c == '%') {
                int high = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 1), 16) : -1;
                int low = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 2), 16) : -1;
                if (high < 0 || low < 0) return Optional.empty();
                bytes[length++] = (byte) (high << 4 | low);
                i += 2;
            } else {
                // The request line arrives as one char per byte, so bytes above 0x7f pass through unchanged.
                bytes[length++] = plusIsSpace && c == '+' ? (byte) ' ' : (byte) c;
            }
        }
        return Optional.of(new String(bytes, 0, length, charset));
    }

    private static boolean isPlain(String raw, boolean plusIsSpace) {
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c == '%' || c >= 0x80 || (plusIsSpace && c == '+')) return false;
        }
        return true;
    }
}
