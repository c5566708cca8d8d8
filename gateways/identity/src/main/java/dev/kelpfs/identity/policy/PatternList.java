package dev.kelpfs.identity.policy;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The principals, actions or resources of a statement: a list of patterns, or its complement. Every request is matched
 * against all patterns, so this class uses plain loops and rules out most patterns by their literal prefix. Immutable.
 */
final class PatternList {
    private final List<String> patterns;
    private final boolean isExcluded;
    /** The literal prefix of the pattern at each index. */
    private final String[] prefixes;

    /**
     * Creates a pattern list.
     *
     * @param isExcluded true for {@code NotPrincipal}, {@code NotAction} and {@code NotResource}
     */
    PatternList(List<String> patterns, boolean isExcluded) {
        this.patterns = List.copyOf(patterns);
        this.isExcluded = isExcluded;
        this.prefixes = patterns.stream().map(PatternList::literalPrefix).toArray(String[]::new);
    }

    /** Returns the part of a pattern before the first wildcard or variable. */
    private static String literalPrefix(String pattern) {
        int end = 0;
        while (end < pattern.length() && "*?$".indexOf(pattern.charAt(end)) < 0) end++;
        return pattern.substring(0, end);
    }

    List<String> patterns() {
        return patterns;
    }

    boolean isExcluded() {
        return isExcluded;
    }

    boolean contains(String name) {
        for (int i = 0; i < prefixes.length; i++) {
            if (name.startsWith(prefixes[i]) && Wildcards.matches(patterns.get(i), name)) return !isExcluded;
        }
        return isExcluded;
    }

    /**
     * Like {@link #contains(String)}, but for resources, which may contain variables.
     *
     * @param unknown the result to return if an exclusion has an unresolved variable
     */
    boolean contains(String name, PolicyRequest request, boolean unknown) {
        boolean isMatch = false;
        for (int i = 0; i < prefixes.length; i++) {
            // Do not skip exclusions by prefix: an unresolved variable in any of them makes the result unknown.
            if (!isExcluded && !name.startsWith(prefixes[i])) continue;
            String pattern = patterns.get(i);
            if (pattern.indexOf('$') < 0) {
                isMatch |= Wildcards.matches(pattern, name);
                continue;
            }
            Optional<String> filled = Variables.substitute(pattern, request);
            if (filled.isEmpty() && isExcluded) return unknown;
            isMatch |= filled.isPresent() && Wildcards.matches(filled.get(), name);
        }
        return isMatch != isExcluded;
    }

    /**
     * Returns whether any of a principal's names matches. Names are compared literally, except for a lone {@code *}.
     */
    boolean containsAny(List<String> names) {
        for (String pattern : patterns) {
            if (pattern.equals("*") || names.contains(pattern)) return !isExcluded;
        }
        return isExcluded;
    }

    PatternList inLowerCase() {
        return new PatternList(
                patterns.stream()
                        .map(pattern -> pattern.toLowerCase(Locale.ROOT))
                        .toList(),
                isExcluded);
    }
}
