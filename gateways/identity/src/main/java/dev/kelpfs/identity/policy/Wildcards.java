package dev.kelpfs.identity.policy;

import dev.kelpfs.core.WildcardPattern;
import java.util.stream.IntStream;

/** Policy wildcards: {@link WildcardPattern}s that can also contain a literal asterisk or question mark. */
public final class Wildcards {
    /** Placeholders for a literal asterisk and question mark. These Unicode noncharacters do not occur in real text. */
    private static final char STAR = '\uFDD0';

    private static final char MARK = '\uFDD1';
    /** Number of parts in an ARN. Only the last, the resource, can contain colons. */
    private static final int ARN_PARTS = 6;

    private Wildcards() {}

    /** Returns a pattern that matches only the given text. */
    static String literal(String text) {
        return text.replace('*', STAR).replace('?', MARK);
    }

    /** Converts a pattern back to text; the inverse of {@link #literal}. */
    static String text(String pattern) {
        return pattern.replace(STAR, '*').replace(MARK, '?');
    }

    /**
     * Returns whether an ARN matches a pattern. The colon-separated parts are matched individually, so a wildcard never
     * spans parts.
     */
    static boolean matchesArn(String pattern, String arn) {
        String[] patternParts = pattern.split(":", ARN_PARTS);
        String[] arnParts = arn.split(":", patternParts.length);
        return patternParts.length == arnParts.length
                && IntStream.range(0, patternParts.length)
                        .allMatch(part -> matches(patternParts[part], arnParts[part]));
    }

    public static boolean matches(String pattern, String text) {
        return new WildcardPattern(pattern).matches(literal(text));
    }
}
