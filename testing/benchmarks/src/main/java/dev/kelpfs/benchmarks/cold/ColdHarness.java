package dev.kelpfs.benchmarks.cold;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.benchmarks.harness.MarkdownTable;
import dev.kelpfs.benchmarks.harness.Medians;
import dev.kelpfs.benchmarks.harness.RoundsOptions;
import dev.kelpfs.benchmarks.load.BuiltInLoad;
import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.benchmarks.load.WrkLoad;
import dev.kelpfs.benchmarks.storage.FilledVolumes;
import dev.kelpfs.benchmarks.storage.PageCache;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Measures reads that miss the page cache. Each 4 KiB file is read once, in random order, from a regular volume server
 * and from one whose event loops block on disk I/O.
 */
public final class ColdHarness {
    private static final int FILES = 400_000;
    private static final int VOLUMES = 7;
    private static final int FILE_BYTES = 4096;
    private static final int CONNECTIONS = 64;
    private static final int SECONDS = 4;

    /** Number of files read from disk before measuring, to let JIT compilation finish. */
    private static final int WARMUP_FILES = 60_000;

    private static final int WARMUP_SECONDS = 4;
    private static final int WARMUP_PASSES = 12;
    private static final double MIN_RATIO = 1.8;
    private static final String HOST = "127.0.0.1";
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern READY = Pattern.compile("^cold server ready on");

    private final Ticker ticker = Ticker.system();
    private final Seed seed = Seed.announced("bench cold");
    private final Map<ColdServer.Reads, List<LoadResult>> results = new EnumMap<>(ColdServer.Reads.class);
    private final int rounds;

    private ColdHarness(int rounds) {
        this.rounds = rounds;
        for (ColdServer.Reads reads : ColdServer.Reads.values()) results.put(reads, new ArrayList<>());
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        ColdHarness harness;
        try {
            harness = new ColdHarness(RoundsOptions.parse("cold", args).rounds());
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        harness.measure();
        System.out.println("\n" + harness.render());
        System.exit(
                harness.results.values().stream().flatMap(List::stream).anyMatch(result -> result.failures() > 0)
                        ? 1
                        : 0);
    }

    private void measure() throws Exception {
        try (TestDirectory directory = TestDirectory.create("bench-cold")) {
            Path data = Files.createDirectories(directory.resolve("data"));
            List<FileId> stored = FilledVolumes.fill(data, VOLUMES, FILES, seed.bytes(FILE_BYTES), ticker);
            LoadGenerator load = WrkLoad.find(directory.path())
                    .<LoadGenerator>map(wrk -> wrk)
                    .orElseGet(() -> new BuiltInLoad(ticker));
            for (int round = 0; round <= rounds; round++) {
                System.out.println(round == 0 ? "warming up" : "round " + round + " of " + rounds);
                Collections.shuffle(stored, new Random(seed.derive(round).value()));
                Path warmup = targets(directory.resolve("warming"), stored.subList(0, WARMUP_FILES));
                Path targets = targets(directory.resolve("targets"), stored.subList(WARMUP_FILES, stored.size()));
                for (ColdServer.Reads reads : ColdServer.Reads.values()) {
                    LoadResult result = run(directory, data, reads, warmup, targets, load);
                    if (round > 0) requireNonNull(results.get(reads)).add(result);
                }
            }
        }
    }

    private static Path targets(Path file, List<FileId> files) throws IOException {
        return Files.write(file, files.stream().map(id -> "/" + id).toList());
    }

    private LoadResult run(
            TestDirectory directory, Path data, ColdServer.Reads reads, Path warmup, Path targets, LoadGenerator load)
            throws Exception {
        try (PortPair ports = PortPair.reserve();
                ManagedProcess server = ManagedProcess.start(ProcessPlan.of(
                        "cold",
                        directory.path(),
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "--sun-misc-unsafe-memory-access=allow",
                                "-XX:+UseParallelGC",
                                "-Xmx512m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                ColdServer.class.getName(),
                                reads.name(),
                                Integer.toString(ports.http()),
                                Integer.toString(ports.grpc()),
                                data.toString())))) {
            server.awaitLine(READY, STARTUP_TIMEOUT);
            InetSocketAddress address = new InetSocketAddress(HOST, ports.http());
            for (int pass = 0; pass < WARMUP_PASSES; pass++) {
                PageCache.drop(data, ".dat");
                load.run(Workload.get(address, warmup), CONNECTIONS, Duration.ofSeconds(WARMUP_SECONDS));
            }
            PageCache.drop(data, ".dat");
            return load.run(
                    new Workload(address, "GET", targets, Workload.Order.SEQUENTIAL, List.of(), new byte[0]),
                    CONNECTIONS,
                    Duration.ofSeconds(SECONDS));
        }
    }

    private String render() {
        MarkdownTable table =
                new MarkdownTable("GET 4 KiB, uncached", "median", "vs. inline", "minimum", "p50 ms", "p99 ms", "");
        double inline = perSecond(ColdServer.Reads.INLINE);
        results.forEach((reads, all) -> {
            boolean isDefault = reads == ColdServer.Reads.DEFAULT;
            double ratio = perSecond(reads) / inline;
            long failed = all.stream().mapToLong(LoadResult::failures).sum();
            table.row(
                    isDefault ? "default" : "inline",
                    text("%,.0f/s", perSecond(reads)),
                    isDefault ? text("%.2f", ratio) : "",
                    isDefault ? "1.8" : "",
                    text("%.2f", Medians.of(all, result -> result.p50Nanos() / 1e6)),
                    text("%.2f", Medians.of(all, result -> result.p99Nanos() / 1e6)),
                    failed > 0 ? failed + " FAILED" : isDefault && ratio < MIN_RATIO ? "MISSED" : "");
        });
        return table.render();
    }

    private double perSecond(ColdServer.Reads reads) {
        return Medians.of(requireNonNull(results.get(reads)), LoadResult::perSecond);
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
