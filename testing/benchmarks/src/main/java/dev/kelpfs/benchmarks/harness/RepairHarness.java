package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Measures volume copy speed, which determines repair time. */
public final class RepairHarness {
    private static final double MIN_COPY_RATIO = 0.7;

    private final MarkdownTable table = new MarkdownTable("", "median", "min", "max", "target", "");

    private RepairHarness() {}

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        RoundsOptions options;
        try {
            options = RoundsOptions.parse("repair", args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("\n" + new RepairHarness().measure(options, Ticker.system()));
    }

    private String measure(RoundsOptions options, Ticker ticker) throws IOException, InterruptedException {
        System.out.println("copying a 1 GiB volume");
        List<VolumeCopyBenchmark.Times> copies = VolumeCopyBenchmark.measure(options.weed(), options.rounds(), ticker);
        row(
                "1 GiB gRPC stream, data discarded",
                "%.2f s",
                copies.stream().map(VolumeCopyBenchmark.Times::stream).toList(),
                "",
                false);
        row(
                "1 GiB volume, copied and verified",
                "%.2f s",
                copies.stream().map(VolumeCopyBenchmark.Times::copy).toList(),
                "",
                false);
        List<Double> shares =
                copies.stream().map(times -> times.stream() / times.copy()).toList();
        row("  speed relative to the stream", "%.2f", shares, ">= " + MIN_COPY_RATIO, median(shares) < MIN_COPY_RATIO);

        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", " + options.rounds() + " rounds\n\n"
                + table.render();
    }

    private static double median(List<Double> values) {
        return Medians.of(values, value -> value);
    }

    private void row(String name, String format, List<Double> values, String target, boolean missed) {
        table.row(
                name,
                String.format(Locale.ROOT, format, median(values)),
                String.format(
                        Locale.ROOT,
                        format,
                        values.stream().mapToDouble(value -> value).min().orElseThrow()),
                String.format(
                        Locale.ROOT,
                        format,
                        values.stream().mapToDouble(value -> value).max().orElseThrow()),
                target,
                missed ? "MISSED" : "");
    }
}
