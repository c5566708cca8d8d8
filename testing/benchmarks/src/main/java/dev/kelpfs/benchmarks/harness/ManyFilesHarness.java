package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.BuiltInLoad;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.SteadyReads;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.benchmarks.storage.ManyFiles;
import dev.kelpfs.benchmarks.storage.PageCache;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Compares a volume server that holds a very large number of small files with one that holds a million. */
public final class ManyFilesHarness {
    private static final int FEW_FILES = 1_000_000;
    private static final int TARGETS = 200_000;
    private static final int COMPARED_FILES = 2_000;
    private static final int CONNECTIONS = 64;
    private static final int WARMUP_PASSES = 4;
    private static final int STEADY_PER_SECOND = 500;
    private static final Duration LOAD_DURATION = Duration.ofSeconds(5);
    private static final Duration STEADY_DURATION = Duration.ofSeconds(20);
    /** Base timeout for a start or stop, extended by one second per {@link #MIN_FILES_PER_SECOND} files. */
    private static final Duration BASE_TIMEOUT = Duration.ofMinutes(2);

    private static final int MIN_FILES_PER_SECOND = 100_000;

    private final ManyFilesOptions options;
    private final Ticker ticker;
    private final Map<String, List<String>> rows = new LinkedHashMap<>();

    private ManyFilesHarness(ManyFilesOptions options, Ticker ticker) {
        this.options = options;
        this.ticker = ticker;
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        ManyFilesOptions options;
        try {
            options = ManyFilesOptions.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("\n" + new ManyFilesHarness(options, Ticker.system()).run());
    }

    private String run() throws IOException, InterruptedException {
        long few = measure(Math.min(FEW_FILES, options.files()), 0, 0);
        if (options.files() > FEW_FILES) measure(options.files(), FEW_FILES, few);
        MarkdownTable table = options.files() > FEW_FILES
                ? new MarkdownTable("", text("%,d files", FEW_FILES), text("%,d files", options.files()))
                : new MarkdownTable("", text("%,d files", options.files()));
        rows.forEach((name, cells) -> {
            List<String> row = new ArrayList<>(List.of(name));
            // A row that compares the two runs has a single value, which belongs in the larger run's column.
            if (options.files() > FEW_FILES && cells.size() == 1) row.add("");
            row.addAll(cells);
            table.row(row.toArray(String[]::new));
        });
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", "
                + Runtime.getRuntime().availableProcessors() + " cores\n\n" + table.render();
    }

    /** Measures a server with the given number of files and returns its resident memory. */
    private long measure(long fileCount, long baselineFiles, long baselineResident)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(options.directory(), "kelp-bench-files-");
        try {
            Path data = Files.createDirectory(directory.resolve("data"));
            ManyFiles files = new ManyFiles(data, fileCount);
            store(files);
            step("starting a server with a cold page cache");
            PageCache.drop(data, "");
            long start = ticker.nanos();
            try (ManyFilesServer server = new ManyFilesServer(
                    options.weed(),
                    directory,
                    data,
                    BASE_TIMEOUT.plusSeconds(files.files() / MIN_FILES_PER_SECOND),
                    ticker)) {
                try {
                    return measure(server, start, files, directory, baselineFiles, baselineResident);
                } catch (IOException | RuntimeException e) {
                    System.out.println("last volume server log lines:\n" + server.logTail());
                    throw e;
                }
            }
        } finally {
            RealDisk.create().deleteTree(directory);
        }
    }

    private void store(ManyFiles files) throws IOException {
        if (options.cacheDirectory().isEmpty()) {
            step("storing " + text("%,d files", files.files()));
            row("single-threaded append rate", "%,.0f/s", files.fill(ticker));
            return;
        }
        Path kept = options.cacheDirectory().get().resolve(Long.toString(files.files()));
        Path complete = kept.resolve("complete");
        if (!Files.exists(complete)) {
            step("storing " + text("%,d files in " + kept, files.files()));
            RealDisk.create().deleteTree(kept);
            new ManyFiles(Files.createDirectories(kept), files.files()).fill(ticker);
            Files.createFile(complete);
        }
        // Hard links are safe: the server never appends to these files, and a vacuum writes new ones.
        try (DirectoryStream<Path> all = Files.newDirectoryStream(kept, "*.{dat,idx,vif}")) {
            for (Path file : all) Files.createLink(files.directory().resolve(file.getFileName()), file);
        }
    }

    private long measure(
            ManyFilesServer server,
            long startNanos,
            ManyFiles files,
            Path directory,
            long baselineFiles,
            long baselineResident)
            throws IOException, InterruptedException {
        List<String> probeTargets = new ArrayList<>();
        for (int i = 0; i < ManyFiles.VOLUMES; i++)
            probeTargets.add(target(files, files.files() / ManyFiles.VOLUMES * i + 1));
        server.awaitReads(startNanos, probeTargets);
        row("startup time, cold page cache", "%.1f s", seconds(ticker.since(startNanos)));
        row("  startup CPU time, cold page cache", "%.1f s", seconds(server.cpuTime()));

        Path targets = directory.resolve("targets");
        Set<String> chosen = new LinkedHashSet<>();
        SplittableRandom random = new SplittableRandom(files.files());
        while (chosen.size() < Math.min(TARGETS, files.files() / 4)) {
            long number = random.nextLong(files.files());
            if (!files.isDeleted(number)) chosen.add(target(files, number));
        }
        Files.write(targets, chosen);
        Workload reads = Workload.get(server.address(), targets);
        BuiltInLoad load = new BuiltInLoad(ticker);

        long resident = server.residentBytes();
        row("resident memory", "%,.0f MB", resident / 1e6);
        if (baselineFiles > 0)
            row(
                    "  per additional file",
                    "%.1f bytes",
                    (double) (resident - baselineResident) / (files.files() - baselineFiles));

        step("reading at full speed");
        for (int i = 0; i < WARMUP_PASSES; i++) load.run(reads, CONNECTIONS, LOAD_DURATION);
        PageCache.drop(files.directory(), ".dat");
        rate(
                "reads from disk",
                load.run(
                        new Workload(
                                server.address(), "GET", targets, Workload.Order.SEQUENTIAL, List.of(), new byte[0]),
                        CONNECTIONS,
                        LOAD_DURATION));
        load.run(reads, CONNECTIONS, LOAD_DURATION);
        Duration before = server.cpuTime();
        LoadResult warm = load.run(reads, CONNECTIONS, LOAD_DURATION);
        rate("reads from the page cache", warm);
        row("  CPU time per read", "%.0f µs", seconds(server.cpuTime().minus(before)) * 1e6 / warm.requests());
        step("reading at a steady rate");
        steady("max read latency", reads, () -> ticker.sleep(STEADY_DURATION));

        step("vacuuming a volume with 1/3 of its files deleted, under read load");
        ManyFilesServer.VacuumTimes[] vacuum = new ManyFilesServer.VacuumTimes[1];
        before = server.cpuTime();
        steady("max read latency during vacuum", reads, () -> vacuum[0] = server.vacuum(1));
        row("CPU time of vacuum and reads", "%.1f s", seconds(server.cpuTime().minus(before)));
        row("vacuum", "%.1f s", seconds(vacuum[0].compaction()));
        row("  vacuum commit", "%.2f s", seconds(vacuum[0].commit()));
        compare(server, files, random);

        step("killing and restarting the server");
        server.kill();
        row("startup time after kill -9", "%.1f s", seconds(server.start(probeTargets)));
        row("  startup CPU time after kill -9", "%.1f s", seconds(server.cpuTime()));
        compare(server, files, random);
        step("stopping and restarting the server");
        row("stop", "%.1f s", seconds(server.stop()));
        row("startup time after clean shutdown", "%.1f s", seconds(server.start(probeTargets)));
        row("longest JVM safepoint pause", "%.1f ms", server.longestPause().toNanos() / 1e6);
        return resident;
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void steady(String name, Workload reads, Work work) throws IOException, InterruptedException {
        SteadyReads client = SteadyReads.start(reads, STEADY_PER_SECOND, ticker);
        work.run();
        SteadyReads.Result result = client.stop();
        if (result.failures() > 0) throw new IOException(result.failures() + " of " + result.reads() + " reads failed");
        rows.computeIfAbsent(name, _ -> new ArrayList<>())
                .add(text("%.1f ms (p99: %.2f)", result.maxNanos() / 1e6, result.p99Nanos() / 1e6));
        System.out.printf(
                Locale.ROOT,
                "  %s: %.1f ms; max client-side scheduling delay %.1f ms%n",
                name,
                result.maxNanos() / 1e6,
                result.clientDelayNanos() / 1e6);
    }

    private void rate(String name, LoadResult result) throws IOException {
        if (result.failures() > 0)
            throw new IOException(result.failures() + " of " + result.requests() + " reads failed");
        row(name, "%,.0f/s", result.perSecond());
    }

    /** Reads a sample of files and verifies their content. */
    private void compare(ManyFilesServer server, ManyFiles files, SplittableRandom random) throws IOException {
        for (int i = 0; i < COMPARED_FILES; i++) {
            long number = random.nextLong(files.files());
            if (files.isDeleted(number)) continue;
            if (!Arrays.equals(server.read(target(files, number)), files.content(number))) {
                throw new IOException("content mismatch in file " + number);
            }
        }
    }

    private static String target(ManyFiles files, long number) {
        return "/" + files.id(number);
    }

    private static void step(String what) {
        System.out.println(what);
    }

    private void row(String name, String format, double value) {
        rows.computeIfAbsent(name, _ -> new ArrayList<>()).add(text(format, value));
        System.out.println("  " + name + ": " + text(format, value));
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }

    @SuppressWarnings("AnnotateFormatMethod") // Callers pass formats that are not compile-time constants.
    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
