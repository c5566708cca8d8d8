package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Measures how the cost of an assign request scales with the number of volumes on a master. */
public final class AssignHarness {
    private static final double MAX_RATIO = 1.1;

    private AssignHarness() {}

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        RoundsOptions options;
        try {
            options = RoundsOptions.parse("assign", args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        List<AssignScaling.Round> rounds = AssignScaling.measure(options.weed(), options.rounds(), Ticker.system());
        MarkdownTable table = new MarkdownTable("", "median", "min", "max", "target", "");
        row(
                table,
                "dir/assign, 1,000 volumes on 10 servers",
                "%,.0f/s",
                rounds,
                round -> round.few().perSecond());
        row(
                table,
                "dir/assign, a million volumes on 1,000 servers",
                "%,.0f/s",
                rounds,
                round -> round.many().perSecond());
        row(
                table,
                "master CPU time per assign, 1,000 volumes",
                "%.1f µs",
                rounds,
                round -> round.few().cpuMicros());
        row(
                table,
                "master CPU time per assign, a million volumes",
                "%.1f µs",
                rounds,
                round -> round.many().cpuMicros());
        row(table, "  ratio", "%.2f", rounds, AssignScaling.Round::cpuRatio);
        double ratio = Medians.of(rounds, AssignScaling.Round::cpuRatio);
        System.out.println("\nKelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", " + rounds.size()
                + " rounds\n\n" + table.render() + "\nTarget: a ratio of at most " + MAX_RATIO
                + (ratio > MAX_RATIO ? ", MISSED" : ""));
    }

    private static void row(
            MarkdownTable table,
            String name,
            String format,
            List<AssignScaling.Round> rounds,
            ToDoubleFunction<AssignScaling.Round> value) {
        double[] sorted = rounds.stream().mapToDouble(value).sorted().toArray();
        table.row(
                name,
                text(format, Medians.of(rounds, value)),
                text(format, sorted[0]),
                text(format, sorted[sorted.length - 1]),
                "",
                "");
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
