package dev.kelpfs.testkit;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Generates a pairwise covering array: a small set of rows that contains every pair of values from different factors,
 * since most interaction bugs involve only two options. Greedy, and deterministic for a given random generator.
 *
 * <p>Source: Cohen, Dalal, Fredman, Patton: The AETG System, IEEE Transactions on Software Engineering 23(7), 1997.
 */
public final class CoveringArray {
    private static final int CANDIDATES = 40;

    private CoveringArray() {}

    private record Pair(int factor, int value, int otherFactor, int otherValue) {
        boolean isIn(int[] row) {
            return row[factor] == value && row[otherFactor] == otherValue;
        }
    }

    /**
     * Generates the rows.
     *
     * @param levels number of values for each factor
     * @return rows with one zero-based value per factor
     */
    public static List<int[]> rows(int[] levels, RandomGenerator random) {
        Set<Pair> missing = pairs(levels);
        List<int[]> rows = new ArrayList<>();
        while (!missing.isEmpty()) {
            int[] best = null;
            long maxCovered = 0;
            for (int i = 0; i < CANDIDATES; i++) {
                int[] row = random.ints(levels.length, 0, Integer.MAX_VALUE).toArray();
                for (int factor = 0; factor < levels.length; factor++) row[factor] %= levels[factor];
                Pair first = missing.iterator().next();
                row[first.factor] = first.value;
                row[first.otherFactor] = first.otherValue;
                long covered = missing.stream().filter(pair -> pair.isIn(row)).count();
                if (covered > maxCovered) best = row;
                maxCovered = Math.max(maxCovered, covered);
            }
            int[] chosen = requireNonNull(best);
            rows.add(chosen);
            for (Iterator<Pair> all = missing.iterator(); all.hasNext(); )
                if (all.next().isIn(chosen)) all.remove();
        }
        return rows;
    }

    private static Set<Pair> pairs(int[] levels) {
        Set<Pair> pairs = new LinkedHashSet<>();
        for (int factor = 0; factor < levels.length; factor++) {
            for (int other = factor + 1; other < levels.length; other++) {
                for (int value = 0; value < levels[factor]; value++) {
                    for (int last = 0; last < levels[other]; last++) pairs.add(new Pair(factor, value, other, last));
                }
            }
        }
        return pairs;
    }
}
