package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures server throughput in the first seconds after startup. Each workload gets freshly started servers and runs in
 * consecutive time windows. If another checkout is given, the two take turns.
 */
public final class WarmupHarness {
    private static final int FILE_BYTES = 1024;
    private static final Duration WINDOW = Duration.ofSeconds(5);
    /** Time windows shown in the table, identified by their end time in seconds. */
    private static final List<Integer> REPORTED_WINDOWS = List.of(5, 10, 15, 20, 30, 60);
    /** Seconds after startup from which the server counts as warm. Later windows define the steady-state rate. */
    private static final int WARM_SECONDS = 60;

    private static final int LAST_SECONDS = 80;
    private static final List<LoadKind> KINDS = List.of(LoadKind.MULTIPART_POST, LoadKind.GET);

    private final HarnessOptions options;
    private final byte[] content;
    /** Samples by table row and window end time. */
    private final Map<String, Map<Integer, List<Sample>>> samples = new TreeMap<>();

    private WarmupHarness(HarnessOptions options, byte[] content) {
        this.options = options;
        this.content = content;
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        Seed seed = Seed.announced("bench warmup");
        WarmupHarness harness;
        try {
            harness = new WarmupHarness(HarnessOptions.parse(args), seed.bytes(FILE_BYTES));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("\n" + harness.measure());
        System.exit(harness.failures() == 0 ? 0 : 1);
    }

    private String measure() throws IOException, InterruptedException {
        for (int round = 1; round <= options.rounds(); round++) {
            for (LoadKind kind : KINDS) {
                System.out.println("round " + round + " of " + options.rounds() + ", " + kind.title);
                run(kind, options.weed(), options.baseline().isPresent() ? kind.title + ", candidate" : kind.title);
                if (options.baseline().isPresent()) run(kind, options.baseline().get(), kind.title + ", baseline");
            }
        }
        return render();
    }

    private void run(LoadKind kind, Path weed, String row) throws IOException, InterruptedException {
        try (HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench-warmup")) {
            LoadGenerator load = Harness.generator(options, Ticker.system(), directory.path());
            Path targets = Files.createDirectories(directory.resolve("targets"));
            if (kind == LoadKind.GET) {
                try (MeasuredServers before = MeasuredServers.start(http, weed, directory)) {
                    SmallFileLoads.prepare(http, before, load, options.connections(), targets, content);
                }
            }
            try (MeasuredServers servers = MeasuredServers.start(http, weed, directory)) {
                SmallFileLoads loads =
                        SmallFileLoads.ofStored(http, servers, load, options.connections(), targets, content);
                for (int end = (int) WINDOW.toSeconds(); end <= LAST_SECONDS; end += (int) WINDOW.toSeconds()) {
                    samples.computeIfAbsent(row, _ -> new TreeMap<>())
                            .computeIfAbsent(end, _ -> new ArrayList<>())
                            .add(loads.run(kind, WINDOW));
                }
            }
        }
    }

    private long failures() {
        return samples.values().stream()
                .flatMap(windows -> windows.values().stream())
                .flatMap(List::stream)
                .mapToLong(sample -> sample.load().failures())
                .sum();
    }

    private String render() {
        List<String> headers = new ArrayList<>(List.of("thousand requests/s (% of warm rate)"));
        REPORTED_WINDOWS.forEach(end -> headers.add("to " + end + " s"));
        headers.addAll(List.of("warm", "CPU µs cold", "CPU µs warm"));
        MarkdownTable table = new MarkdownTable(headers.toArray(String[]::new));
        samples.forEach((row, windows) -> {
            List<Sample> warm = windows.entrySet().stream()
                    .filter(window -> window.getKey() > WARM_SECONDS)
                    .flatMap(window -> window.getValue().stream())
                    .toList();
            double warmRate = Medians.of(warm, Sample::perSecond);
            List<String> cells = new ArrayList<>(List.of(row));
            for (int end : REPORTED_WINDOWS) {
                double rate = Medians.of(requireNonNull(windows.get(end)), Sample::perSecond);
                cells.add(text("%.1f", rate / 1000) + text(" (%.0f %%)", 100 * rate / warmRate));
            }
            cells.add(text("%.1f", warmRate / 1000));
            cells.add(text(
                    "%.0f", Medians.of(requireNonNull(windows.get(REPORTED_WINDOWS.getFirst())), Sample::cpuMicros)));
            cells.add(text("%.0f", Medians.of(warm, Sample::cpuMicros)));
            table.row(cells.toArray(String[]::new));
        });
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", " + options.connections()
                + " connections, medians of "
                + options.rounds() + " rounds; warm: from " + WARM_SECONDS + " to " + LAST_SECONDS + " s of load; "
                + failures()
                + " requests failed\n\n" + table.render();
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
