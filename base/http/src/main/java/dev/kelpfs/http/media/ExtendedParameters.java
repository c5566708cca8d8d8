package dev.kelpfs.http.media;

import dev.kelpfs.http.PercentCoding;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Decodes RFC 2231 and RFC 8187 parameters: {@code name*=utf-8''...} and {@code name*0=...; name*1*=...}. */
final class ExtendedParameters {
    private static final int MAX_PIECES = 100;

    private ExtendedParameters() {}

    /** Returns whether {@link #decode} would change the parameter. */
    static boolean isEncoded(String name, String value) {
        return name.indexOf('*') >= 0 || !isAscii(value);
    }

    /** Returns the decoded parameters under their plain names, omitting pieces that cannot be decoded. */
    static Map<String, String> decode(Map<String, String> raw) {
        Map<String, String> decoded = new LinkedHashMap<>();
        raw.forEach((name, value) -> {
            if (name.indexOf('*') < 0) decoded.put(name, bytesAsText(value));
        });
        raw.forEach((name, value) -> {
            int asterisk = name.indexOf('*');
            if (asterisk <= 0) return;
            String plain = name.substring(0, asterisk);
            String rest = name.substring(asterisk + 1);
            if (rest.isEmpty()) decodeSingle(value).ifPresent(text -> decoded.put(plain, text));
            else if (rest.equals("0") || rest.equals("0*")) decoded.put(plain, join(plain, raw));
        });
        return decoded;
    }

    private static Optional<String> decodeSingle(String value) {
        String[] parts = value.split("'", 3);
        if (parts.length != 3) return Optional.empty();
        boolean latin = parts[0].equalsIgnoreCase("iso-8859-1");
        boolean isSupportedCharset =
                latin || parts[0].equalsIgnoreCase("utf-8") || parts[0].equalsIgnoreCase("us-ascii");
        return isSupportedCharset ? unescape(parts[2], latin) : Optional.empty();
    }

    private static String join(String name, Map<String, String> raw) {
        StringBuilder joined = new StringBuilder();
        boolean latin = false;
        for (int i = 0; i < MAX_PIECES; i++) {
            String plain = raw.get(name + "*" + i);
            String escaped = raw.get(name + "*" + i + "*");
            if (plain != null) {
                joined.append(bytesAsText(plain));
            } else if (escaped != null) {
                String text = escaped;
                if (i == 0 && text.split("'", 3).length == 3) {
                    latin = text.regionMatches(true, 0, "iso-8859-1'", 0, 11);
                    text = text.split("'", 3)[2];
                }
                joined.append(unescape(text, latin).orElse(text));
            } else {
                break;
            }
        }
        return joined.toString();
    }

    private static Optional<String> unescape(String text, boolean latin) {
        return PercentCoding.decode(text, false, latin ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
    }

    /**
     * Reinterprets a value as UTF-8. Headers are decoded as ISO-8859-1, but in practice clients send file names in
     * UTF-8.
     */
    private static String bytesAsText(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c >= 0x80 && c <= 0xff)
                return new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        }
        return value;
    }

    private static boolean isAscii(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) >= 0x80) return false;
        }
        return true;
    }
}
