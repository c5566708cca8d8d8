package dev.kelpfs.http.media;

/** Token syntax from RFC 9110, 5.6.2. */
final class Tokens {
    /** Lookup table of the ASCII characters allowed in a token. */
    private static final boolean[] IN_TOKEN = new boolean[0x80];

    static {
        for (char c = '0'; c <= '9'; c++) IN_TOKEN[c] = true;
        for (char c = 'A'; c <= 'Z'; c++) IN_TOKEN[c] = true;
        for (char c = 'a'; c <= 'z'; c++) IN_TOKEN[c] = true;
        for (char c : "!#$%&'*+-.^_`|~".toCharArray()) IN_TOKEN[c] = true;
    }

    private Tokens() {}

    static boolean isTokenChar(char c) {
        return c < IN_TOKEN.length && IN_TOKEN[c];
    }

    /** Returns whether the characters from {@code from} (inclusive) to {@code end} (exclusive) form a token. */
    static boolean isToken(String text, int from, int end) {
        for (int i = from; i < end; i++) {
            if (!isTokenChar(text.charAt(i))) return false;
        }
        return from < end;
    }
}
