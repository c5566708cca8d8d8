package dev.kelpfs.console.history;

import java.util.Arrays;

/**
 * All metric values for one step.
 *
 * @param epochSecond start time of the step
 * @param values in {@link ChartMetric} order; NaN for unknown values
 */
public record HistoryRow(long epochSecond, double[] values) {
    public HistoryRow {
        values = Arrays.copyOf(values, ChartMetric.values().length);
    }

    public double get(ChartMetric metric) {
        return values[metric.ordinal()];
    }
}
