package dev.kelpfs.filer.http;

import dev.kelpfs.http.HttpException;

/**
 * A case-sensitive glob pattern for names: {@code *} matches any text, {@code ?} one character, {@code [a-z]} one
 * character in the class, {@code [^a-z]} one character outside it, and a backslash escapes the next character.
 * Immutable. Matching takes time proportional to the pattern length times the name length, including character classes.
 */
final class NamePattern {
    private static final int NONE = -1;
    /** Maximum pattern length, far longer than any valid name. */
    private static final int MAX_CHARACTERS = 1000;

    private final int[] pattern;
    /** For each bracket that opens a class, the index at which the class ends; otherwise {@link #NONE}. */
    private final int[] classEnds;

    private NamePattern(int[] pattern) {
        this.pattern = pattern;
        this.classEnds = new int[pattern.length];
        for (int i = 0; i < pattern.length; i++) classEnds[i] = pattern[i] == '[' ? classEnd(i) : NONE;
    }

    /**
     * Parses a pattern.
     *
     * @throws HttpException 400 if it is too long
     */
    static NamePattern of(String text) {
        if (text.length() <= MAX_CHARACTERS)
            return new NamePattern(text.codePoints().toArray());
        throw new HttpException(
                400, "name pattern must be at most " + MAX_CHARACTERS + " characters, got " + text.length());
    }

    boolean matches(String name) {
        int[] text = name.codePoints().toArray();
        int at = 0;
        int in = 0;
        int star = NONE;
        int starredUpTo = 0;
        while (in < text.length) {
            if (at < pattern.length && pattern[at] == '*') {
                star = at++;
                starredUpTo = in;
            } else if (at < pattern.length && matchesOne(at, text[in])) {
                at = next(at);
                in++;
            } else if (star != NONE) {
                // Backtrack: let the last star match one more character.
                at = star + 1;
                in = ++starredUpTo;
            } else {
                return false;
            }
        }
        while (at < pattern.length && pattern[at] == '*') at++;
        return at == pattern.length;
    }

    /** Returns the literal prefix shared by all matching names. */
    String prefix() {
        int end = 0;
        while (end < pattern.length && "*?[\\".indexOf(pattern[end]) < 0) end++;
        return new String(pattern, 0, end);
    }

    private boolean matchesOne(int at, int c) {
        return switch (pattern[at]) {
            case '?' -> true;
            case '\\' -> at + 1 < pattern.length && pattern[at + 1] == c;
            case '[' -> classEnds[at] == NONE ? c == '[' : isInClass(at + 1, classEnds[at], c);
            default -> pattern[at] == c;
        };
    }

    private int next(int at) {
        if (pattern[at] == '\\') return Math.min(at + 2, pattern.length);
        return pattern[at] == '[' && classEnds[at] != NONE ? classEnds[at] + 1 : at + 1;
    }

    /** Returns the index of the closing bracket. A class has at least one character. */
    private int classEnd(int at) {
        int from = at + 1;
        if (from < pattern.length && pattern[from] == '^') from++;
        for (int i = from + 1; i < pattern.length; i++) {
            if (pattern[i] == ']') return i;
        }
        return NONE;
    }

    private boolean isInClass(int from, int end, int c) {
        boolean negated = pattern[from] == '^';
        boolean found = false;
        for (int i = negated ? from + 1 : from; i < end; i++) {
            boolean range = i + 2 < end && pattern[i + 1] == '-';
            found |= range ? pattern[i] <= c && c <= pattern[i + 2] : pattern[i] == c;
            if (range) i += 2;
        }
        return found != negated;
    }
}
