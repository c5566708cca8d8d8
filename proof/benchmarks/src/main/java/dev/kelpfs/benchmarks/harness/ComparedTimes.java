package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A table of how long programs take, beside what they are compared with. For one thread. */
final class ComparedTimes {
    private final Ticker ticker = Ticker.system();
    private final MarkdownTable table = new MarkdownTable("", "median", "target", "");
    private final Runnable finished;

    /** @param finished called after everything that was timed */
    ComparedTimes(Runnable finished) {
        this.finished = finished;
    }

    /** Something that takes time. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** @return seconds */
    double time(Work work) throws IOException, InterruptedException {
        long start = ticker.nanos();
        work.run();
        finished.run();
        return ticker.since(start).toNanos() / 1e9;
    }

    /** Runs a line of the shell, whose output is dropped. @return seconds */
    double run(Path directory, String line) throws IOException, InterruptedException {
        return time(() -> {
            Process shell = new ProcessBuilder("sh", "-ec", line).directory(directory.toFile()).inheritIO()
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            if (shell.waitFor() != 0) throw new IOException(line + " failed");
        });
    }

    /** Adds a row for what others are compared with. */
    void usual(String name, List<Double> seconds) {
        row(name, text("%.2f s", median(seconds)), "", "");
    }

    /** Adds a row for what is compared. @param atMost how many times as long it may take */
    void compared(String name, List<Double> seconds, List<Double> usual, double atMost) {
        double times = median(seconds) / median(usual);
        row("  " + name, text("%.2f s", median(seconds)) + text(", %.2fx", times), text("<= %.2fx", atMost),
                times > atMost ? "MISSED" : "");
    }

    void megabytes(String name, long bytes, int atMost) {
        row(name, text("%.0f MB", bytes / 1e6), text("<= %.0f MB", atMost), bytes / 1e6 > atMost ? "MISSED" : "");
    }

    /** Shows it at once, too, as the next one may take minutes. */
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
