package dev.kelpfs.console.cluster;

import dev.kelpfs.console.cluster.History.HistoryRow;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A time series chart, drawn by the page's script. A text summary and a table serve screen readers and browsers without
 * JavaScript.
 */
final class Chart {
    private static final int TABLE_ROWS = 12;

    private Chart() {}

    /** One series in a chart. */
    record Line(ChartMetric metric, String name) {}

    /**
     * Renders a chart.
     *
     * @param title caption above the chart
     * @param measured samples in chronological order
     */
    static Html of(String title, Span span, List<HistoryRow> measured, List<Line> lines) {
        List<HistoryRow> rows = withGaps(span, measured);
        if (rows.size() < 2) {
            return Html.of("""
                    <figure class="chart"><figcaption>{}</figcaption><p class="empty">No data yet. Check back in 30 seconds.</p></figure>
                    """, title);
        }
        return Html.of(
                """
                <figure class="chart"><figcaption>{}</figcaption>
                <div class="plot" role="img" aria-label="{}" data-times="{}" data-names="{}" data-step="{}"{}></div>
                <details><summary>View as table</summary><div class="table-scroll" tabindex="0" role="region" aria-label="{} table"><table>
                <thead><tr><th scope="col">Time{}</thead><tbody>{}</tbody></table></div></details></figure>
                """,
                title,
                summary(span, rows, lines),
                rows.stream().map(row -> Long.toString(row.epochSecond())).collect(Collectors.joining(",")),
                lines.stream().map(Line::name).collect(Collectors.joining(",")),
                span.stepSeconds,
                values(rows, lines),
                title,
                Html.join(lines.stream().map(line -> Html.of("<th scope=\"col\" class=\"number\">{}", line.name))),
                table(rows, lines));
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

    private static Html values(List<HistoryRow> rows, List<Line> lines) {
        StringBuilder attributes = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            ChartMetric metric = lines.get(i).metric;
            attributes
                    .append(" data-line")
                    .append(i)
                    .append("=\"")
                    .append(rows.stream().map(row -> number(row.get(metric))).collect(Collectors.joining(",")))
                    .append('"');
        }
        return new Html(attributes.toString());
    }

    /** Formats a value; unknown values become an empty string. */
    private static String number(double value) {
        return Double.isNaN(value)
                ? ""
                : value == 0 ? "0" : String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.0f", value);
    }

    private static String summary(Span span, List<HistoryRow> rows, List<Line> lines) {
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

    private static Html table(List<HistoryRow> rows, List<Line> lines) {
        int step = Math.max(1, rows.size() / TABLE_ROWS);
        List<Html> shown = new ArrayList<>();
        for (int i = rows.size() - 1; i >= 0; i -= step) {
            HistoryRow row = rows.get(i);
            shown.add(Html.of(
                    "<tr><th scope=\"row\">{}{}",
                    Amounts.time(Instant.ofEpochSecond(row.epochSecond())),
                    Html.join(lines.stream()
                            .map(line -> Html.of("<td class=\"number\">{}", number(row.get(line.metric)))))));
        }
        return Html.join(shown);
    }
}
