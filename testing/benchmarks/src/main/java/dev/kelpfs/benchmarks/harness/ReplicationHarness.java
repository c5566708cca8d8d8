package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.benchmarks.load.BuiltInLoad;
import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.benchmarks.load.WrkLoad;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Compares writes with one and two replicas on a single machine. There are two volume servers, and the load goes to one
 * of them; the other is idle during single-replica writes.
 */
public final class ReplicationHarness {
    private static final int FILE_BYTES = 1024;
    private static final int FRESH_IDS_PER_SECOND = 60_000;
    private static final int MIN_PERCENT = 45;
    private static final Duration WARM_UP = Duration.ofSeconds(3);

    /** The replica counts being compared. */
    private enum Replicas {
        ONE("000"),
        TWO("001");

        final String replication;

        Replicas(String replication) {
            this.replication = replication;
        }
    }

    private final HarnessOptions options;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final byte[] content;
    private final Map<Replicas, List<Sample>> samples = new EnumMap<>(Replicas.class);

    private ReplicationHarness(HarnessOptions options, Ticker ticker, Seed seed) {
        this.options = options;
        this.ticker = ticker;
        this.random = seed.random();
        this.content = seed.bytes(FILE_BYTES);
        for (Replicas replicas : Replicas.values()) samples.put(replicas, new ArrayList<>());
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        ReplicationHarness harness;
        try {
            harness =
                    new ReplicationHarness(HarnessOptions.parse(args), Ticker.system(), Seed.announced("bench copies"));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        harness.measure();
        System.out.println("\n" + harness.render());
        System.exit(harness.failures() == 0 ? 0 : 1);
    }

    private void measure() throws IOException, InterruptedException {
        try (HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench-copies");
                ReplicaServers servers = ReplicaServers.start(http, options.weed(), directory)) {
            LoadGenerator load = options.useBuiltInLoad()
                    ? new BuiltInLoad(ticker)
                    : WrkLoad.find(directory.path())
                            .<LoadGenerator>map(wrk -> wrk)
                            .orElseGet(() -> new BuiltInLoad(ticker));
            for (int round = 0; round <= options.rounds(); round++) {
                boolean warmUp = round == 0;
                System.out.println(warmUp ? "warming up" : "round " + round + " of " + options.rounds());
                for (Replicas replicas : Replicas.values()) {
                    Duration duration = warmUp ? WARM_UP : Duration.ofSeconds(options.seconds());
                    Path fresh = directory.resolve("fresh");
                    // Assign ids from volumes on the server under load.
                    String query = "&replication=" + replicas.replication + "&dataNode="
                            + HttpFiles.hostPort(servers.first().address());
                    new TargetFiles(http, servers.master().address(), query, random)
                            .writeFresh(fresh, (int) (FRESH_IDS_PER_SECOND * duration.toSeconds()));
                    Sample sample = measure(load, servers, fresh, duration);
                    if (!warmUp) requireNonNull(samples.get(replicas)).add(sample);
                }
            }
        }
    }

    private Sample measure(LoadGenerator load, ReplicaServers servers, Path fresh, Duration duration)
            throws IOException, InterruptedException {
        Workload workload = new Workload(
                servers.first().address(),
                "POST",
                fresh,
                Workload.Order.SEQUENTIAL,
                List.of("Content-Type: application/octet-stream"),
                content);
        Duration before = servers.volumeCpuTime();
        LoadResult result = load.run(workload, options.connections(), duration);
        Duration used = servers.volumeCpuTime().minus(before);
        return new Sample(result, used.toNanos() / 1e3 / Math.max(1, result.requests()));
    }

    private long failures() {
        return samples.values().stream()
                .flatMap(List::stream)
                .mapToLong(sample -> sample.load().failures())
                .sum();
    }

    private String render() {
        MarkdownTable table = new MarkdownTable(
                "POST 1 KiB, raw", "median", "vs. 000", "minimum", "CPU µs/request", "p50 ms", "p99 ms", "");
        double one = Medians.of(requireNonNull(samples.get(Replicas.ONE)), Sample::perSecond);
        for (Replicas replicas : Replicas.values()) {
            List<Sample> all = requireNonNull(samples.get(replicas));
            double perSecond = Medians.of(all, Sample::perSecond);
            double percent = 100 * perSecond / one;
            long failed =
                    all.stream().mapToLong(sample -> sample.load().failures()).sum();
            boolean missed = replicas == Replicas.TWO && percent < MIN_PERCENT;
            table.row(
                    "replication " + replicas.replication,
                    text("%,.0f/s", perSecond),
                    text("%.0f %%", percent),
                    replicas == Replicas.TWO ? MIN_PERCENT + " %" : "",
                    text("%.1f", Medians.of(all, Sample::cpuMicros)),
                    text("%.2f", Medians.of(all, Sample::p50Millis)),
                    text("%.2f", Medians.of(all, Sample::p99Millis)),
                    failed > 0 ? failed + " FAILED" : missed ? "MISSED" : "");
        }
        return table.render();
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
