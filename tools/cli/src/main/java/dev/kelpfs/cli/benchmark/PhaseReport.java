package dev.kelpfs.cli.benchmark;

import com.google.errorprone.annotations.FormatMethod;
import dev.kelpfs.core.json.JsonObject;
import java.util.Locale;
import java.util.Map;

/**
 * The report for one phase, in SeaweedFS's format or as JSON. Has no side effects.
 *
 * @param title {@code Writing Benchmark} or {@code Randomly Reading Benchmark}
 */
record PhaseReport(
        String title,
        int concurrency,
        double seconds,
        long completed,
        long failed,
        long bytes,
        Latencies.Summary latencies) {
    private static final double KIB = 1024;

    /** Returns the report's heading. */
    static String heading(String title) {
        return "\n------------ " + title + " ----------";
    }

    /** Returns the progress line that is printed every second. Rates cover the time since the previous line. */
    static String rateLine(long completed, long total, double perSecond, double bytesPerSecond) {
        double percent = total == 0 ? 100 : completed * 100.0 / total;
        return String.format(
                Locale.ROOT,
                "Completed %d of %d requests, %3.1f%% %3.1f/s %3.1fMB/s",
                completed,
                total,
                percent,
                perSecond,
                bytesPerSecond / KIB / KIB);
    }

    private double rate(double amount) {
        return seconds > 0 ? amount / seconds : 0;
    }

    String text() {
        StringBuilder text = new StringBuilder("\n");
        line(text, "Concurrency Level:      %d", concurrency);
        line(text, "Time taken for tests:   %.3f seconds", seconds);
        line(text, "Completed requests:     %d", completed);
        line(text, "Failed requests:        %d", failed);
        line(text, "Total transferred:      %d bytes", bytes);
        line(text, "Requests per second:    %.2f [#/sec]", rate((double) completed));
        line(text, "Transfer rate:          %.2f [Kbytes/sec]", rate((double) bytes) / KIB);
        line(text, "");
        line(text, "Connection Times (ms)");
        line(text, "              min      avg        max      std");
        line(
                text,
                "Total:        %2.1f      %3.1f       %3.1f      %3.1f",
                latencies.min(),
                latencies.average(),
                latencies.max(),
                latencies.deviation());
        line(text, "");
        line(text, "Percentage of the requests served within a certain time (ms)");
        double before = -1;
        for (Map.Entry<Integer, Double> percentile : latencies.percentiles().entrySet()) {
            if (percentile.getValue() > before)
                line(text, "  %3d%%    %5.1f ms", percentile.getKey(), percentile.getValue());
            before = percentile.getValue();
        }
        return text.toString();
    }

    String json() {
        return JsonObject.of(json -> {
            json.put("phase", title);
            json.put("concurrency", concurrency);
            json.put("seconds", seconds);
            json.put("completed", completed);
            json.put("failed", failed);
            json.put("bytes", bytes);
            json.put("requestsPerSecond", rate((double) completed));
            json.put("bytesPerSecond", rate((double) bytes));
            json.raw("milliseconds", JsonObject.of(millis -> {
                millis.put("min", latencies.min());
                millis.put("average", latencies.average());
                millis.put("max", latencies.max());
                millis.put("deviation", latencies.deviation());
                latencies.percentiles().forEach((percent, time) -> millis.put("p" + percent, time));
            }));
        });
    }

    @FormatMethod
    private static void line(StringBuilder text, String format, Object... values) {
        text.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
