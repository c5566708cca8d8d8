package dev.kelpfs.master.follower;

import dev.kelpfs.http.PercentCoding;
import java.nio.charset.StandardCharsets;

/** Rewrites a request target into a valid URI that a master parses to the same path and parameters. */
final class ForwardedTarget {
    private static final String ALLOWED = "-_.~!$&'()*+,;=:@/?";

    private ForwardedTarget() {}

    /**
     * Returns the rewritten target.
     *
     * @param rawPath the path, with only valid escapes and one char per request line byte
     * @param rawQuery the query in the same form; parameters with invalid escapes are dropped, since all masters ignore
     *     them
     */
    static String of(String rawPath, String rawQuery) {
        StringBuilder out = new StringBuilder(rawPath.length() + rawQuery.length() + 16);
        if (!rawPath.startsWith("/")) out.append('/');
        append(rawPath, out);
        char before = '?';
        for (String part : rawQuery.split("&")) {
            if (part.isEmpty() || PercentCoding.decodeQueryPart(part).isEmpty()) continue;
            append(part, out.append(before));
            before = '&';
        }
        return out.toString();
    }

    private static void append(String raw, StringBuilder out) {
        out.append(PercentCoding.encode(raw.getBytes(StandardCharsets.ISO_8859_1), "%" + ALLOWED));
    }
}
