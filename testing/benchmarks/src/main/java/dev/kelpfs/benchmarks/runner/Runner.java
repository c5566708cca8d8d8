package dev.kelpfs.benchmarks.runner;

import dev.kelpfs.core.KelpVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Runs a scenario in rounds. Each round runs every step once, so that noise on the machine affects all steps equally.
 * With {@code -against}, another checkout runs the same scenario, and the two take turns at each step.
 */
public final class Runner {
    private final int rounds;
    private final int warmUps;
    private final Path parent;
    private final Optional<Path> baseline;

    /** The table of a finished scenario, and the number of requests that failed. */
    public record Report(String table, long failures) {}

    /** Reads the options that all scenarios have. */
    public Runner(Options options, int defaultRounds, int defaultWarmUps) {
        rounds = options.number("rounds", defaultRounds, 0, 1_000);
        warmUps = options.number("warmups", defaultWarmUps, 0, 99);
        parent = options.path("dir").orElse(Path.of(System.getProperty("java.io.tmpdir")));
        baseline = options.path("against");
    }

    /** Returns whether another checkout is measured as well. */
    public boolean isPaired() {
        return baseline.isPresent();
    }

    /** Runs the scenario, then stops its processes and deletes its files. */
    public Report run(Scenario scenario) throws Exception {
        try (Workspace root = new Workspace(Options.weed(), parent)) {
            List<Run> runs = new ArrayList<>(List.of(new Run(root)));
            if (baseline.isPresent()) runs.add(new Run(root.own(new Workspace(baseline.get(), parent))));
            for (Run run : runs) scenario.prepare(run);
            for (int round = 1 - warmUps;
                    round <= rounds && !runs.getFirst().steps.isEmpty();
                    round++) {
                System.out.println(round < 1 ? "warming up" : "round " + round + " of " + rounds);

                for (int step = 0; step < runs.getFirst().steps.size(); step++) {
                    // Alternate the order, so that neither checkout always inherits the other's background work.
                    for (Run run : round % 2 == 0 ? runs : runs.reversed())
                        run.steps.get(step).run();
                }
                if (round < 1) runs.forEach(Run::discardValues);
            }
            for (Run run : runs) {
                for (Run.Step step : run.lastSteps) step.run();
            }
            long failures = runs.stream()
                    .flatMap(run -> run.figures().stream())
                    .mapToLong(Figure::failures)
                    .sum();
            return new Report(
                    title() + (isPaired() ? comparison(runs.getFirst(), runs.getLast()) : table(runs.getFirst())),
                    failures);
        }
    }

    private String title() {
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", "
                + Runtime.getRuntime().availableProcessors() + " cores shared by servers and clients; rounds: " + rounds
                + "\n\n";
    }

    private static String table(Run run) {
        MarkdownTable table = new MarkdownTable("", "median", "min", "max", "target", "");
        for (Figure figure : run.figures()) {
            table.row(
                    figure.name(),
                    figure.format(figure.median()),
                    figure.format(Collections.min(figure.values)),
                    figure.format(Collections.max(figure.values)),
                    figure.target(),
                    figure.verdict());
        }
        return table.render();
    }

    /** The ratio is the median of the ratios within each round, which cancels slow changes in the machine's speed. */
    private static String comparison(Run candidate, Run baseline) {
        MarkdownTable table = new MarkdownTable("", "candidate", "baseline", "ratio", "", "baseline");
        for (Figure ours : candidate.figures()) {
            Figure theirs = baseline.figure(ours.name());
            double ratio = Figure.median(
                    IntStream.range(0, ours.values.size()).mapToDouble(i -> ours.values.get(i) / theirs.values.get(i)));
            table.row(
                    ours.name(),
                    ours.format(ours.median()),
                    theirs.format(theirs.median()),
                    Double.isFinite(ratio) ? Unit.RATIO.format(ratio) : "",
                    ours.verdict(),
                    theirs.verdict());
        }
        return table.render();
    }
}
