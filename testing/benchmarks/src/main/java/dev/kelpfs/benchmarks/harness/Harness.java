package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.benchmarks.load.BuiltInLoad;
import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.WrkLoad;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs all measurements in rounds and prints the results table. Exits with status 1 if any request failed. */
public final class Harness {
    private static final int FILE_BYTES = 1024;
    private static final Duration SETTLE_TIME = Duration.ofSeconds(4);
    private static final Duration WARM_UP = Duration.ofSeconds(3);

    private final HarnessOptions options;
    private final Ticker ticker;
    private final Map<LoadKind, List<Sample>> samples = new EnumMap<>(LoadKind.class);
    private final byte[] content;

    private Harness(HarnessOptions options, Ticker ticker, Seed seed) {
        this.options = options;
        this.ticker = ticker;
        this.content = seed.bytes(FILE_BYTES);
        for (LoadKind kind : LoadKind.values()) samples.put(kind, new ArrayList<>());
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        Seed seed = Seed.announced("bench");
        Report report;
        try {
            report = new Harness(HarnessOptions.parse(args), Ticker.system(), seed).measure();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("\n" + report.render());
        System.exit(report.failures() == 0 ? 0 : 1);
    }

    private Report measure() throws IOException, InterruptedException {
        List<Duration> starts = new ArrayList<>();
        try (HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench")) {
            StartupProbe small = new StartupProbe(http, ticker, options.weed());
            // Discard the first start, which has to generate missing files and runs with a cold page cache.
            small.startToFirstFile(content);
            for (int i = 0; i < options.rounds(); i++) starts.add(small.startToFirstFile(content));
            long version = small.versionPeakBytes();
            LoadGenerator load = generator(options, ticker, directory.path());
            try (MeasuredServers servers = MeasuredServers.start(http, options.weed(), directory)) {
                Thread.sleep(SETTLE_TIME);
                long volumeIdle = servers.volume().process().status().residentBytes();
                long masterIdle = servers.master().process().status().residentBytes();
                loadInRounds(http, servers, load, directory.path());
                Report.Memory memory = new Report.Memory(
                        volumeIdle,
                        servers.volume().process().status().peakResidentBytes(),
                        masterIdle,
                        servers.master().process().status().peakResidentBytes(),
                        version);
                return new Report(title(load), samples, starts, memory);
            }
        }
    }

    private void loadInRounds(HttpFiles http, MeasuredServers servers, LoadGenerator load, Path directory)
            throws IOException, InterruptedException {
        SmallFileLoads loads = SmallFileLoads.prepare(http, servers, load, options.connections(), directory, content);
        for (int round = 0; round <= options.rounds(); round++) {
            boolean warmUp = round == 0;
            Duration duration = warmUp ? WARM_UP : Duration.ofSeconds(options.seconds());
            System.out.println(warmUp ? "warming up" : "round " + round + " of " + options.rounds());
            for (LoadKind kind : LoadKind.values()) {
                Sample sample = loads.run(kind, duration);
                if (!warmUp) requireNonNull(samples.get(kind)).add(sample);
            }
        }
    }

    /** Returns wrk if it is installed and selected, otherwise the built-in load generator. */
    static LoadGenerator generator(HarnessOptions options, Ticker ticker, Path directory) throws InterruptedException {
        if (options.useBuiltInLoad()) return new BuiltInLoad(ticker);
        return WrkLoad.find(directory).<LoadGenerator>map(wrk -> wrk).orElseGet(() -> new BuiltInLoad(ticker));
    }

    private String title(LoadGenerator load) {
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", "
                + Runtime.getRuntime().availableProcessors() + " cores shared by server and load generator; "
                + load.describe() + ", " + options.connections() + " keep-alive connections; medians of "
                + options.rounds() + " rounds of " + options.seconds() + " s";
    }
}
