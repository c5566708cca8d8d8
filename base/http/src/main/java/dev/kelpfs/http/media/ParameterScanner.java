package dev.kelpfs.http.media;

import java.util.Locale;

/** Iterates over {@code ; name=value} pairs. */
final class ParameterScanner {
    private final String text;
    private int at;
    private String name = "";
    private String value = "";

    /**
     * Creates a scanner.
     *
     * @param start the index of the first semicolon, or the length of the text
     */
    ParameterScanner(String text, int start) {
        this.text = text;
        this.at = start;
    }

    /**
     * Advances to the next pair.
     *
     * @return false at the end; a trailing semicolon is tolerated
     */
    boolean next() throws MediaType.MalformedException {
        skipWhitespace();
        if (at == text.length()) return false;
        if (text.charAt(at) != ';') throw malformed();
        at++;
        skipWhitespace();
        if (at == text.length()) return false;
        name = token().toLowerCase(Locale.ROOT);
        skipWhitespace();
        if (at == text.length() || text.charAt(at) != '=') throw malformed();
        at++;
        skipWhitespace();
        value = at < text.length() && text.charAt(at) == '"' ? quoted() : token();
        return true;
    }

    String name() {
        return name;
    }

    String value() {
        return value;
    }

    private String token() throws MediaType.MalformedException {
        int start = at;
        while (at < text.length() && Tokens.isTokenChar(text.charAt(at))) at++;
        if (at == start) throw malformed();
        return text.substring(start, at);
    }

    /**
     * Parses a quoted string. A backslash is treated as an escape only before a quote or another backslash, because
     * some browsers send Windows paths unescaped ({@code "C:\dir\a.txt"}).
     */
    private String quoted() throws MediaType.MalformedException {
        int start = ++at;
        while (at < text.length() && isPlain(text.charAt(at))) at++;
        if (at < text.length() && text.charAt(at) == '"') return text.substring(start, at++);
        StringBuilder out = new StringBuilder(text.substring(start, at));
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"') {
                at++;
                return out.toString();
            }
            if (c == '\r' || c == '\n') throw malformed();
            boolean escapes = c == '\\' && at + 1 < text.length() && isQuotedSpecial(text.charAt(at + 1));
            out.append(escapes ? text.charAt(++at) : c);
        }
        throw malformed();
    }

    private static boolean isPlain(char c) {
        return c != '"' && c != '\\' && c != '\r' && c != '\n';
    }

    private static boolean isQuotedSpecial(char c) {
        return c == '"' || c == '\\';
    }

    private void skipWhitespace() {
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) at++;
    }

    private MediaType.MalformedException malformed() {
        return new MediaType.MalformedException(
                "expected ; name=value at position " + at + " of the header value \"" + text + "\"");
    }
}
