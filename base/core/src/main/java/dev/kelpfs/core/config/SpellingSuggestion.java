package dev.kelpfs.core.config;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Finds the known name closest to a mistyped one. */
public final class SpellingSuggestion {
    private SpellingSuggestion() {}

    /**
     * Returns the known name with the smallest case-insensitive edit distance (insertion, deletion, substitution,
     * adjacent transposition) to the given one, or empty if even that name differs in more than a third of its letters.
     * A known name that ends with a dot followed by the given name counts as one edit away, because users often omit
     * prefixes.
     */
    public static Optional<String> of(String given, Collection<String> known) {
        String lowerCased = given.toLowerCase(Locale.ROOT);
        String best = null;
        int bestEdits = Integer.MAX_VALUE;
        for (String name : known) {
            int edits = distance(lowerCased, name.toLowerCase(Locale.ROOT));
            if (edits < bestEdits || (edits == bestEdits && best != null && name.compareTo(best) < 0)) {
                best = name;
                bestEdits = edits;
            }
        }
        if (best == null) return Optional.empty();
        boolean near = bestEdits <= Math.max(1, (Math.max(given.length(), best.length()) + 2) / 3);
        return near ? Optional.of(best) : Optional.empty();
    }

    private static int distance(String given, String name) {
        if (!given.isEmpty() && (name.endsWith("." + given) || given.endsWith("." + name))) return 1;
        return edits(given, name);
    }

    /** Returns the optimal string alignment distance. */
    private static int edits(String a, String b) {
        int[] beforeLast = new int[b.length() + 1];
        int[] last = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) last[j] = j;
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replace = last[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replace, Math.min(last[j], row[j - 1]) + 1);
                boolean swapped =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                if (swapped) row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
            }
            int[] free = beforeLast;
            beforeLast = last;
            last = row;
            row = free;
        }
        return last[b.length()];
    }
}
