package dev.kelpfs.core;

/**
 * A wildcard pattern in which {@code *} matches any sequence of characters and {@code ?} matches one. Immutable.
 * Matching takes at most (pattern length) × (text length) steps even on hostile input, whereas a regular expression can
 * take time exponential in the number of stars.
 */
public record WildcardPattern(String pattern) {
    private static final int NONE = -1;

    /** Returns whether the entire text matches. */
    public boolean matches(String text) {
        int at = 0;
        int star = NONE;
        int starredUpTo = 0;
        int in = 0;
        while (in < text.length()) {
            char wanted = at < pattern.length() ? pattern.charAt(at) : 0;
            if (at < pattern.length() && wanted == '*') {
                star = at++;
                starredUpTo = in;
            } else if (at < pattern.length() && (wanted == '?' || wanted == text.charAt(in))) {
                at++;
                in++;
            } else if (star != NONE) {
                // Backtrack: let the last star consume one more character.
                at = star + 1;
                in = ++starredUpTo;
            } else {
                return false;
            }
        }
        while (at < pattern.length() && pattern.charAt(at) == '*') at++;
        return at == pattern.length();
    }
}
