package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A table of run times compared with their baselines. Not thread-safe. */
final class ComparedTimes {
    private final Ticker ticker = Ticker.system();
    private final MarkdownTable table = new MarkdownTable("", "median", "target", "");
    private final Runnable finished;

    /**
     * Creates a table.
     *
     * @param finished called after each timed operation
     */
    ComparedTimes(Runnable finished) {
        this.finished = finished;
    }

    /** An operation to time. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Runs an operation and returns the elapsed seconds. */
    double time(Work work) throws IOException, InterruptedException {
        long start = ticker.nanos();
        work.run();
        finished.run();
        return ticker.since(start).toNanos() / 1e9;
    }

    /**
     * Runs a shell command, discarding its output.
     *
     * @return the elapsed seconds
     */
    double run(Path directory, String line) throws IOException, InterruptedException {
        return time(() -> {
            Process shell = new ProcessBuilder("sh", "-ec", line)
                    .directory(directory.toFile())
                    .inheritIO()
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (shell.waitFor() != 0) throw new IOException(line + " failed");
        });
    }

    /** Adds a baseline row. */
    void baseline(String name, List<Double> seconds) {
        row(name, text("%.2f s", median(seconds)), "", "");
    }

    /**
     * Adds a row that is compared with a baseline.
     *
     * @param maxRatio maximum allowed ratio to the baseline
     */
    void compared(String name, List<Double> seconds, List<Double> baseline, double maxRatio) {
        double ratio = median(seconds) / median(baseline);
        row(
                "  " + name,
                text("%.2f s", median(seconds)) + text(", %.2fx", ratio),
                text("<= %.2fx", maxRatio),
                ratio > maxRatio ? "MISSED" : "");
    }

    void megabytes(String name, long bytes, int maxRatio) {
        row(name, text("%.0f MB", bytes / 1e6), text("<= %.0f MB", maxRatio), bytes / 1e6 > maxRatio ? "MISSED" : "");
    }

    /** Adds a row and also prints it immediately, since the next measurement may take minutes. */
    private void row(String... cells) {
        System.out.println(String.join(" | ", cells));
        table.row(cells);
    }

    String render() {
        return table.render();
    }

    private static double median(List<Double> seconds) {
        return Medians.of(seconds, value -> value);
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
