package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * All measurements and their results table.
 *
 * @param title one line describing versions, machine and load
 * @param samples samples by workload, one per round
 * @param starts startup times, one per round
 * @param memory resident memory of the processes
 */
record Report(String title, Map<LoadKind, List<Sample>> samples, List<Duration> starts, Memory memory) {
    private static final double DECIMAL_MEGABYTE = 1e6;

    /**
     * Resident memory in bytes: idle and peak for the volume server and the master, and peak for {@code weed version}.
     */
    record Memory(long volumeIdle, long volumePeak, long masterIdle, long masterPeak, long versionPeak) {}

    /** Returns the number of failed requests across all rounds. */
    long failures() {
        return samples.values().stream()
                .flatMap(List::stream)
                .mapToLong(sample -> sample.load().failures())
                .sum();
    }

    String render() {
        MarkdownTable table = new MarkdownTable(
                "", "median", "vs. ceiling", "required", "goal", "CPU µs/request", "p50 ms", "p99 ms", "");
        double ceiling = Medians.of(requireNonNull(samples.get(LoadKind.CEILING)), Sample::perSecond);
        for (LoadKind kind : LoadKind.values()) rate(table, kind, ceiling);
        time(
                table,
                "startup: empty directory to first stored file",
                Medians.of(starts, Duration::toMillis) / 1000,
                1.2,
                0.8);
        memory(table, "memory: volume server, idle", memory.volumeIdle(), 160);
        memory(table, "memory: volume server, peak under load", memory.volumePeak(), 280);
        memory(table, "memory: master, idle", memory.masterIdle(), 200);
        memory(table, "memory: master, peak under load", memory.masterPeak(), 300);
        memory(table, "memory: weed version", memory.versionPeak(), 80);
        return title + "\n\n" + table.render();
    }

    private void rate(MarkdownTable table, LoadKind kind, double ceiling) {
        List<Sample> all = requireNonNull(samples.get(kind));
        double perSecond = Medians.of(all, Sample::perSecond);
        double percent = 100 * perSecond / ceiling;
        long failed = all.stream().mapToLong(sample -> sample.load().failures()).sum();
        table.row(
                kind.title,
                text("%,.0f/s", perSecond),
                text("%.0f %%", percent),
                kind.minPercent == 0 ? "" : kind.minPercent + " %",
                kind.goalPercent == 0 ? "" : kind.goalPercent + " %",
                text("%.1f", Medians.of(all, Sample::cpuMicros)),
                text("%.2f", Medians.of(all, Sample::p50Millis)),
                text("%.2f", Medians.of(all, Sample::p99Millis)),
                failed > 0 ? failed + " FAILED" : verdict(percent >= kind.minPercent));
    }

    private static void time(MarkdownTable table, String name, double seconds, double limit, double goal) {
        table.row(
                name,
                text("%.2f s", seconds),
                "",
                text("%.1f s", limit),
                text("%.1f s", goal),
                "",
                "",
                "",
                verdict(seconds <= limit));
    }

    private static void memory(MarkdownTable table, String name, long bytes, int limit) {
        table.row(
                name,
                text("%.0f MB", bytes / DECIMAL_MEGABYTE),
                "",
                limit + " MB",
                "",
                "",
                "",
                "",
                verdict(bytes <= limit * DECIMAL_MEGABYTE));
    }

    private static String verdict(boolean reached) {
        return reached ? "" : "MISSED";
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
