package dev.kelpfs.benchmarks.runner;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** Computes medians, which are robust against single outliers. */
public final class Medians {
    private Medians() {}

    /** Returns the median of one metric across measurements. The list must not be empty. */
    public static <T> double of(List<T> measured, ToDoubleFunction<T> metric) {
        if (measured.isEmpty()) throw new IllegalArgumentException("cannot compute the median of an empty list");
        double[] sorted = measured.stream().mapToDouble(metric).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
