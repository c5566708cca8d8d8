package dev.kelpfs.core.json;

/**
 * JSON encoding primitives. Strings are escaped as in Go's {@code encoding/json}, including {@code <}, {@code >} and
 * {@code &}, so that responses match SeaweedFS byte for byte.
 */
public final class JsonText {
    private static final char[] HEX = "0123456789abcdef".toCharArray();
    private static final String INDENT = "  ";

    private JsonText() {}

    /** Returns the text as a quoted JSON string. */
    public static String quote(String text) {
        return appendQuoted(new StringBuilder(text.length() + 2), text).toString();
    }

    /** Joins already encoded values into a JSON array. */
    public static String array(Iterable<String> values) {
        return "[" + String.join(",", values) + "]";
    }

    /** Like {@link #array}, but returns {@code null} if there are no values, as Go does for a nil slice. */
    public static String arrayOrNull(Iterable<String> values) {
        return values.iterator().hasNext() ? array(values) : "null";
    }

    /**
     * Pretty-prints JSON with two-space indentation. Empty objects and arrays stay on one line.
     *
     * @param compact well-formed JSON with no whitespace outside strings
     */
    public static String indented(String compact) {
        StringBuilder out = new StringBuilder(compact.length() * 2);
        int depth = 0;
        boolean inString = false;
        for (int i = 0; i < compact.length(); i++) {
            char c = compact.charAt(i);
            if (inString) {
                out.append(c);
                if (c == '\\') out.append(compact.charAt(++i));
                else if (c == '"') inString = false;
                continue;
            }
            switch (c) {
                case '{', '[' -> {
                    out.append(c);
                    char next = compact.charAt(i + 1);
                    if (next == '}' || next == ']') out.append(compact.charAt(++i));
                    else newLine(out, ++depth);
                }
                case '}', ']' -> newLine(out, --depth).append(c);
                case ',' -> newLine(out.append(c), depth);
                case ':' -> out.append(": ");
                default -> {
                    inString = c == '"';
                    out.append(c);
                }
            }
        }
        return out.toString();
    }

    private static StringBuilder newLine(StringBuilder out, int depth) {
        return out.append('\n').append(INDENT.repeat(depth));
    }

    /** Appends the text as a JSON string, copying runs of unescaped characters in bulk. */
    static StringBuilder appendQuoted(StringBuilder out, String text) {
        out.append('"');
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isPlain(c)) continue;
            out.append(text, copied, i);
            copied = i + 1;
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default ->
                    out.append("\\u")
                            .append(HEX[c >> 12])
                            .append(HEX[c >> 8 & 15])
                            .append(HEX[c >> 4 & 15])
                            .append(HEX[c & 15]);
            }
        }
        return out.append(text, copied, text.length()).append('"');
    }

    private static boolean isPlain(char c) {
        return c >= ' ' && c != '"' && c != '\\' && c != '<' && c != '>' && c != '&' && c != '\u2028' && c != '\u2029';
    }
}
