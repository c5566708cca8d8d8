package dev.kelpfs.console.cluster;

import dev.kelpfs.console.cluster.History.HistoryRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A time series chart, drawn by the page's script. A text summary and a table serve screen readers and browsers without
 * JavaScript.
 */
public record Chart(String title, Span span, List<HistoryRow> rows, List<Line> lines) {
    private static final int TABLE_ROWS = 12;

    /**
     * Creates a chart.
     *
     * @param measured samples in chronological order
     */
    static Chart of(String title, Span span, List<HistoryRow> measured, Line... lines) {
        return new Chart(title, span, withGaps(span, measured), List.of(lines));
    }

    /** One series in a chart. */
    public record Line(ChartMetric metric, String name) {}

    public int stepSeconds() {
        return span.stepSeconds;
    }

    /** Returns the times of the samples in seconds since the epoch, separated by commas. */
    public String times() {
        return rows.stream().map(row -> Long.toString(row.epochSecond())).collect(Collectors.joining(","));
    }

    /** Returns the names of the lines, separated by commas. */
    public String names() {
        return lines.stream().map(Line::name).collect(Collectors.joining(","));
    }

    /** Inserts an empty row wherever the console was not running, so that lines do not bridge the gap. */
    private static List<HistoryRow> withGaps(Span span, List<HistoryRow> measured) {
        List<HistoryRow> rows = new ArrayList<>();
        for (HistoryRow row : measured) {
            if (!rows.isEmpty() && row.epochSecond() - rows.getLast().epochSecond() > 3L * span.stepSeconds) {
                double[] unknown = new double[ChartMetric.values().length];
                Arrays.fill(unknown, Double.NaN);
                rows.add(new HistoryRow(rows.getLast().epochSecond() + span.stepSeconds, unknown));
            }
            rows.add(row);
        }
        return rows;
    }

    /** Returns the samples of a line, separated by commas; empty if the chart has fewer lines. */
    public String values(int line) {
        return line >= lines.size()
                ? ""
                : rows.stream()
                        .map(row -> number(row.get(lines.get(line).metric)))
                        .collect(Collectors.joining(","));
    }

    /** Formats a value; unknown values become an empty string. */
    public static String number(double value) {
        return Double.isNaN(value)
                ? ""
                : value == 0 ? "0" : String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.0f", value);
    }

    public String summary() {
        List<String> parts = new ArrayList<>();
        for (Line line : lines) {
            double[] known = rows.stream()
                    .mapToDouble(row -> row.get(line.metric))
                    .filter(value -> !Double.isNaN(value))
                    .toArray();
            if (known.length == 0) continue;
            double min = Arrays.stream(known).min().orElse(0);
            double max = Arrays.stream(known).max().orElse(0);
            parts.add(number(min) + " to " + number(max) + " " + line.metric.unit() + ", currently "
                    + number(known[known.length - 1]));
        }
        return "Over the last " + span.text() + ": " + (parts.isEmpty() ? "no data" : String.join("; ", parts));
    }

    /** Returns about a dozen evenly spaced rows, newest first. */
    public List<HistoryRow> tableRows() {
        List<HistoryRow> shown = new ArrayList<>();
        for (int i = rows.size() - 1; i >= 0; i -= Math.max(1, rows.size() / TABLE_ROWS)) shown.add(rows.get(i));
        return shown;
    }
}
