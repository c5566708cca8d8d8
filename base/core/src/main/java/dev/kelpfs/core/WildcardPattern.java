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
        int patternPos = 0;
        int star = NONE;
        int starMatchEnd = 0;
        int textPos = 0;
        while (textPos < text.length()) {
            char expected = patternPos < pattern.length() ? pattern.charAt(patternPos) : 0;
            if (patternPos < pattern.length() && expected == '*') {
                star = patternPos++;
                starMatchEnd = textPos;
            } else if (patternPos < pattern.length() && (expected == '?' || expected == text.charAt(textPos))) {
                patternPos++;
                textPos++;
            } else if (star != NONE) {
                // Backtrack: let the last star consume one more character.
                patternPos = star + 1;
                textPos = ++starMatchEnd;
            } else {
                return false;
            }
        }
        while (patternPos < pattern.length() && pattern.charAt(patternPos) == '*') patternPos++;
        return patternPos == pattern.length();
    }
}
