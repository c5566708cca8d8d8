package dev.kelpfs.benchmarks.harness;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Collects paired A/B measurements of two builds and renders them as a table. Ratios are computed per pair. Not
 * thread-safe.
 */
final class PairTable {
    /** Samples of one workload, run back to back on the candidate and the baseline. */
    private record Pair(Sample candidate, Sample baseline) {
        double rateRatio() {
            return candidate.perSecond() / baseline.perSecond();
        }

        double cpuRatio() {
            return candidate.cpuMicros() / baseline.cpuMicros();
        }

        long failures() {
            return candidate.load().failures() + baseline.load().failures();
        }
    }

    /** Runs a workload on one build. */
    @FunctionalInterface
    interface Run {
        Sample run() throws IOException, InterruptedException;
    }

    private final Map<String, List<Pair>> pairs = new LinkedHashMap<>();

    /**
     * Runs a workload on both builds, alternating the order each round.
     *
     * @param round the round number; round 0 is the warm-up and is discarded
     */
    void measure(String title, int round, Run candidate, Run baseline) throws IOException, InterruptedException {
        boolean isCandidateFirst = round % 2 == 0;
        Sample first = isCandidateFirst ? candidate.run() : baseline.run();
        Sample second = isCandidateFirst ? baseline.run() : candidate.run();
        List<Pair> all = pairs.computeIfAbsent(title, any -> new ArrayList<>());
        if (round > 0) all.add(isCandidateFirst ? new Pair(first, second) : new Pair(second, first));
    }

    /** Returns the number of failed requests. */
    long failures() {
        return pairs.values().stream()
                .flatMap(List::stream)
                .mapToLong(Pair::failures)
                .sum();
    }

    String render(HarnessOptions options) {
        MarkdownTable table = new MarkdownTable(
                "", "candidate", "baseline", "ratio", "CPU µs candidate", "CPU µs baseline", "ratio", "");
        pairs.forEach((title, all) -> {
            long failed = all.stream().mapToLong(Pair::failures).sum();
            table.row(
                    title,
                    text("%,.0f/s", Medians.of(all, pair -> pair.candidate.perSecond())),
                    text("%,.0f/s", Medians.of(all, pair -> pair.baseline.perSecond())),
                    text("%.2f", Medians.of(all, Pair::rateRatio)),
                    text("%.1f", Medians.of(all, pair -> pair.candidate.cpuMicros())),
                    text("%.1f", Medians.of(all, pair -> pair.baseline.cpuMicros())),
                    text("%.2f", Medians.of(all, Pair::cpuRatio)),
                    failed > 0 ? failed + " FAILED" : "");
        });
        return "medians of " + options.rounds() + " pairs of " + options.seconds() + " s, " + options.connections()
                + " connections\n\n" + table.render();
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
