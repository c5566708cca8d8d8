package dev.kelpfs.s3.protocol;

import dev.kelpfs.http.PercentCoding;
import java.nio.charset.StandardCharsets;

/** The percent-encoding used in signatures and listings. */
public final class UriEncoding {

    private UriEncoding() {}

    /** Encodes everything but letters, digits and {@code -._~}. */
    public static String encode(String text, boolean keepsSlashes) {
        if (isPlain(text, keepsSlashes)) return text;
        return PercentCoding.encode(text.getBytes(StandardCharsets.UTF_8), keepsSlashes ? "-._~/" : "-._~");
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
