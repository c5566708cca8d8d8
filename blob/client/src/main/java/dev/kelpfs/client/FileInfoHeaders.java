package dev.kelpfs.client;

import java.net.URLDecoder;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Parses file metadata from response headers. Stateless. Source: docs/protocol/volume-server.md, Reading a file. */
final class FileInfoHeaders {
    private static final String PLAIN_NAME = "filename=";
    private static final String EXTENDED_NAME = "filename*=utf-8''";

    private FileInfoHeaders() {}

    static FileInfo info(HttpHeaders headers, OptionalLong bytes) {
        Map<String, String> all = new TreeMap<>();
        headers.map().forEach((name, values) -> all.put(name.toLowerCase(Locale.ROOT), values.get(0)));
        return new FileInfo(
                bytes,
                all.getOrDefault("content-type", ""),
                name(all.getOrDefault("content-disposition", "")),
                all.getOrDefault("etag", "").replace("\"", ""),
                modified(all.getOrDefault("last-modified", "")),
                all,
                all.getOrDefault("x-file-store", "").equals("chunked"));
    }

    /** Returns the body length, or empty if the body is compressed in transit or uses chunked encoding. */
    static OptionalLong bodyBytes(HttpHeaders headers) {
        if (headers.firstValue("Content-Encoding").isPresent()) return OptionalLong.empty();
        try {
            return headers.firstValueAsLong("Content-Length");
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /** Returns the total file length from a header such as {@code Content-Range: bytes 0-9/100}. */
    static OptionalLong totalBytes(HttpHeaders headers) {
        String range = headers.firstValue("Content-Range").orElse("");
        return number(range.substring(range.lastIndexOf('/') + 1));
    }

    /** Returns the file offset of a partial response, or 0 for a full response. */
    static long offset(HttpHeaders headers) {
        String range = headers.firstValue("Content-Range").orElse("");
        int space = range.indexOf(' ');
        int dash = range.indexOf('-');
        return space < 0 || dash < space
                ? 0
                : number(range.substring(space + 1, dash)).orElse(0);
    }

    private static OptionalLong number(String text) {
        try {
            return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    private static Optional<Instant> modified(String text) {
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    static String name(String disposition) {
        int extended = disposition.toLowerCase(Locale.ROOT).indexOf(EXTENDED_NAME);
        if (extended >= 0) return decoded(upToSemicolon(disposition.substring(extended + EXTENDED_NAME.length())));
        int plain = disposition.toLowerCase(Locale.ROOT).indexOf(PLAIN_NAME);
        if (plain < 0) return "";
        String value = disposition.substring(plain + PLAIN_NAME.length()).strip();
        return utf8(value.startsWith("\"") ? unquoted(value) : upToSemicolon(value));
    }

    private static String upToSemicolon(String text) {
        int end = text.indexOf(';');
        return (end < 0 ? text : text.substring(0, end)).strip();
    }

    private static String unquoted(String value) {
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < value.length() && value.charAt(i) != '"'; i++) {
            if (value.charAt(i) == '\\' && i + 1 < value.length()) i++;
            text.append(value.charAt(i));
        }
        return text.toString();
    }

    /** Decodes percent-escapes, leaving plus signs unchanged. */
    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /** Reinterprets a value as UTF-8, because the HTTP client maps each header byte to one char. */
    private static String utf8(String latin) {
        if (latin.chars().allMatch(c -> c < 0x80) || latin.chars().anyMatch(c -> c > 0xff)) return latin;
        return new String(latin.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
