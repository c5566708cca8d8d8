package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A/B benchmark of this checkout against another. Both sets of servers run at the same time, but only one is under load
 * at any moment: they take turns for each workload, and the order alternates each round. Ratios are computed per pair,
 * so that drift in machine speed does not skew them.
 */
public final class PairsHarness {
    private static final int FILE_BYTES = 1024;
    /**
     * Warm-up time, long enough for JIT compilation to settle. With less, the comparison would reflect startup
     * behavior.
     */
    private static final Duration WARM_UP = Duration.ofSeconds(20);

    private PairsHarness() {}

    /**
     * Runs the benchmark.
     *
     * @param args {@code names} to benchmark the filer, followed by options; see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        Seed seed = Seed.announced("bench");
        HarnessOptions options;
        List<String> arguments = new ArrayList<>(List.of(args));
        boolean isFilerBenchmark = arguments.remove("names");
        try {
            options = HarnessOptions.parse(arguments.toArray(String[]::new));
            if (options.baseline().isEmpty()) {
                throw new IllegalArgumentException(
                        "missing -against=<launcher of the other checkout>, for example -against=../before/weed");
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        PairTable table =
                isFilerBenchmark ? new FilerPairs(options, seed).measure() : measure(options, seed.bytes(FILE_BYTES));
        System.out.println("\n" + table.render(options));
        System.exit(table.failures() == 0 ? 0 : 1);
    }

    /**
     * Runs the workloads that access files by id. The Netty baseline server is identical in both builds, so its ratio
     * shows the noise level.
     */
    private static PairTable measure(HarnessOptions options, byte[] content) throws IOException, InterruptedException {
        PairTable table = new PairTable();
        try (HttpFiles http = new HttpFiles();
                TestDirectory candidateDirectory = TestDirectory.create("here");
                TestDirectory baselineDirectory = TestDirectory.create("there");
                MeasuredServers candidate = MeasuredServers.start(http, options.weed(), candidateDirectory);
                MeasuredServers baseline =
                        MeasuredServers.start(http, options.baseline().orElseThrow(), baselineDirectory)) {
            LoadGenerator load = Harness.generator(options, Ticker.system(), candidateDirectory.path());
            SmallFileLoads first = loads(http, candidate, load, options, candidateDirectory.path(), content);
            SmallFileLoads second = loads(http, baseline, load, options, baselineDirectory.path(), content);
            for (int round = 0; round <= options.rounds(); round++) {
                Duration duration = round == 0 ? WARM_UP : Duration.ofSeconds(options.seconds());
                System.out.println(round == 0 ? "warming up" : "round " + round + " of " + options.rounds());
                for (LoadKind kind : LoadKind.values()) {
                    table.measure(kind.title, round, () -> first.run(kind, duration), () -> second.run(kind, duration));
                }
            }
        }
        return table;
    }

    private static SmallFileLoads loads(
            HttpFiles http,
            MeasuredServers servers,
            LoadGenerator load,
            HarnessOptions options,
            Path directory,
            byte[] content)
            throws IOException, InterruptedException {
        Path targets = Files.createDirectories(directory.resolve("targets"));
        return SmallFileLoads.prepare(http, servers, load, options.connections(), targets, content);
    }
}
