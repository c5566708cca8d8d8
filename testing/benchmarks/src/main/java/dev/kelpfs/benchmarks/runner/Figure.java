package dev.kelpfs.benchmarks.runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;

/** A row of the results table: one value per round, and the target for their median. Not thread-safe. */
public final class Figure {
    final List<Double> values = new ArrayList<>();
    private final Run run;
    private final String name;
    private final Unit unit;
    private double min = Double.NEGATIVE_INFINITY;
    private double max = Double.POSITIVE_INFINITY;
    private double maxOfEach = Double.POSITIVE_INFINITY;
    private long failures;

    Figure(Run run, String name, Unit unit) {
        this.run = run;
        this.name = name;
        this.unit = unit;
    }

    /** Returns the most recent value. */
    public double last() {
        return values.getLast();
    }

    /** Records this figure's last value divided by that of the named figure, and returns the ratio's row. */
    public Figure relativeTo(String baseline) {
        return run.record(
                name + " / " + baseline,
                Unit.RATIO,
                last() / run.figure(baseline).last());
    }

    /** Marks the row as missed if its median is lower. */
    public void atLeast(double target) {
        min = target;
    }

    /** Marks the row as missed if its median is higher. */
    public void atMost(double target) {
        max = target;
    }

    /** Marks the row as missed if any value is higher. */
    public Figure eachAtMost(double target) {
        maxOfEach = target;
        return this;
    }

    /** Counts failed requests, which fail the benchmark. */
    public Figure addFailures(long count) {
        failures += count;
        return this;
    }

    String name() {
        return name;
    }

    public long failures() {
        return failures;
    }

    public double median() {
        return median(values.stream().mapToDouble(Double::doubleValue));
    }

    public String format(double value) {
        return unit.format(value);
    }

    String target() {
        String median = Double.isFinite(min) ? ">= " + format(min) : Double.isFinite(max) ? "<= " + format(max) : "";
        return Double.isFinite(maxOfEach) ? (median + " max " + format(maxOfEach)).strip() : median;
    }

    String verdict() {
        if (failures > 0) return failures + " FAILED";
        return median() < min || median() > max || Collections.max(values) > maxOfEach ? "MISSED" : "";
    }

    static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
