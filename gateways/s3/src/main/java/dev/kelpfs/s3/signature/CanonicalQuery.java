package dev.kelpfs.s3.signature;

import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.UriEncoding;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the canonical query string that clients sign: re-encoded, sorted and without the signature itself. Stateless.
 * Source: docs/protocol/s3.md, Signatures.
 */
final class CanonicalQuery {
    private static final String SIGNATURE = "X-Amz-Signature";
    /** Uppercase hex digits, as required in canonical percent-encoding. */
    private static final String HEX = "0123456789ABCDEF";

    private static final int ESCAPE = 3;

    private CanonicalQuery() {}

    /**
     * Returns the canonical form of a query.
     *
     * @param parameters the parsed form of the same query
     */
    static String of(String rawQuery, QueryParameters parameters) {
        String sent = asSent(rawQuery);
        return sent == null ? build(parameters) : sent;
    }

    static String build(QueryParameters parameters) {
        return build(parameters, true);
    }

    /**
     * Like {@link #build(QueryParameters)}, but keeps the values of a repeated parameter in their original order, which
     * is how MinIO clients sign them.
     */
    static String withValuesInOrder(QueryParameters parameters) {
        return build(parameters, false);
    }

    private static String build(QueryParameters parameters, boolean sortsValues) {
        // Sort by name, then by value: "select" comes before "select-type", even though '=' comes after '-'.
        Map<String, List<String>> sorted = new TreeMap<>();
        for (String name : parameters.names()) {
            if (name.equals(SIGNATURE)) continue;
            Stream<String> values = parameters.all(name).stream().map(value -> UriEncoding.encode(value, false));
            sorted.put(UriEncoding.encode(name, false), (sortsValues ? values.sorted() : values).toList());
        }
        StringBuilder query = new StringBuilder();
        sorted.forEach((name, values) -> {
            for (String value : values)
                query.append(query.isEmpty() ? "" : "&")
                        .append(name)
                        .append('=')
                        .append(value);
        });
        return query.toString();
    }

    /**
     * Returns the received query without its signature if it is already canonical, or null otherwise. This fast path
     * nearly always applies and is ten times cheaper than rebuilding the query.
     */
    static @Nullable String asSent(String rawQuery) {
        if (rawQuery.isEmpty()) return rawQuery;
        int signature = -1;
        int afterSignature = -1;
        int lastName = 0;
        int lastEquals = 0;
        for (int start = 0; start <= rawQuery.length(); ) {
            int equals = encodedUntil(rawQuery, start);
            if (equals == start || equals == rawQuery.length() || rawQuery.charAt(equals) != '=') return null;
            int end = encodedUntil(rawQuery, equals + 1);
            if (end < rawQuery.length() && rawQuery.charAt(end) != '&') return null;
            if (equals - start == SIGNATURE.length() && rawQuery.startsWith(SIGNATURE, start)) {
                if (signature >= 0) return null;
                signature = start;
                afterSignature = end;
            } else {
                if (lastEquals > 0 && !isAfter(rawQuery, lastName, lastEquals, start, equals)) return null;
                lastName = start;
                lastEquals = equals;
            }
            start = end + 1;
        }
        if (signature < 0) return rawQuery;
        if (afterSignature == rawQuery.length()) return rawQuery.substring(0, Math.max(0, signature - 1));
        return rawQuery.substring(0, signature) + rawQuery.substring(afterSignature + 1);
    }

    /** Returns whether the second name sorts after the first. */
    private static boolean isAfter(String text, int first, int firstEnd, int second, int secondEnd) {
        int common = Math.min(firstEnd - first, secondEnd - second);
        for (int i = 0; i < common; i++) {
            int order = text.charAt(first + i) - text.charAt(second + i);
            if (order != 0) return order < 0;
        }
        return firstEnd - first < secondEnd - second;
    }

    /**
     * Returns the end of the run of canonically encoded characters that starts at a position. Non-ASCII escapes end the
     * run.
     */
    private static int encodedUntil(String text, int from) {
        int at = from;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (UriEncoding.isPlain(c)) {
                at++;
            } else if (c == '%' && at + ESCAPE <= text.length()) {
                int high = HEX.indexOf(text.charAt(at + 1));
                int low = HEX.indexOf(text.charAt(at + 2));
                if (high < 0 || high >= 8 || low < 0 || UriEncoding.isPlain((char) (high << 4 | low))) return at;
                at += ESCAPE;
            } else {
                return at;
            }
        }
        return at;
    }
}
