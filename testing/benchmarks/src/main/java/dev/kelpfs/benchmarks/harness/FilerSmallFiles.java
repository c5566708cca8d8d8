package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.testkit.Seed;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/** Compares access to small files by path and by id, in one process. */
final class FilerSmallFiles {
    private static final int FILES_TO_READ = 5_000;
    private static final int DIRECTORIES = 200;
    /**
     * Number of new file ids to prepare per second of load; more than the server can store. Writes by path need only a
     * quarter as many names.
     */
    private static final int FRESH_PER_SECOND = 120_000;

    private static final Duration WARM_UP = Duration.ofSeconds(8);
    /**
     * Number of extra warm-up runs for uploads by path. That code path takes a minute to JIT-compile when the JVM
     * shares two cores with the load generator.
     */
    private static final int PUT_WARM_UPS = 7;

    private final HarnessOptions options;
    private final HttpFiles http;
    private final AllInOneServer server;
    private final LoadGenerator load;
    private final Path directory;
    private final byte[] content;
    private final RandomGenerator random = new Seed(1).random();
    private final TargetFiles files;
    private final Map<Load, List<Sample>> samples = new EnumMap<>(Load.class);
    private int freshLists;

    /** The workload types. */
    private enum Load {
        GET_BY_ID("GET by file id"),
        GET_BY_PATH("GET by path"),
        ASSIGN("dir/assign"),
        POST_BY_ID("POST by file id"),
        PUT_BY_PATH("PUT by path");

        final String title;

        Load(String title) {
            this.title = title;
        }
    }

    /**
     * Creates the benchmark.
     *
     * @param directory where target lists are written
     */
    FilerSmallFiles(
            HarnessOptions options,
            HttpFiles http,
            AllInOneServer server,
            LoadGenerator load,
            Path directory,
            byte[] content) {
        this.options = options;
        this.http = http;
        this.server = server;
        this.load = load;
        this.directory = directory;
        this.content = content.clone();
        this.files = new TargetFiles(http, server.master(), random);
        for (Load kind : Load.values()) samples.put(kind, new ArrayList<>());
    }

    /**
     * Runs all rounds.
     *
     * @return the number of failed requests
     */
    long measure(MarkdownTable table) throws IOException, InterruptedException {
        files.store(directory.resolve("ids"), FILES_TO_READ, content);
        writePaths(directory.resolve("paths"), "/read", FILES_TO_READ);
        storeByPath(Files.readAllLines(directory.resolve("paths")));
        for (int round = 0; round <= options.rounds(); round++) {
            System.out.println(
                    round == 0 ? "small files: warming up" : "small files: round " + round + " of " + options.rounds());
            for (int i = 0; round == 0 && i < PUT_WARM_UPS; i++) run(Load.PUT_BY_PATH, WARM_UP);
            for (Load kind : Load.values()) {
                Sample sample = run(kind, round == 0 ? WARM_UP : Duration.ofSeconds(options.seconds()));
                if (round > 0) requireNonNull(samples.get(kind)).add(sample);
            }
        }
        report(table);
        return samples.values().stream()
                .flatMap(List::stream)
                .mapToLong(sample -> sample.load().failures())
                .sum();
    }

    private void storeByPath(List<String> paths) throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(options.connections())) {
            List<Future<?>> stored = new ArrayList<>();
            for (String path : paths) {
                stored.add(threads.submit(() -> {
                    http.put(server.filer(), path, content);
                    return null;
                }));
            }
            for (Future<?> each : stored) each.get();
        } catch (ExecutionException e) {
            throw new IOException("failed to store the files to read", e.getCause());
        }
    }

    private Sample run(Load kind, Duration duration) throws IOException, InterruptedException {
        Workload workload = switch (kind) {
            case GET_BY_ID -> Workload.get(server.volume(), directory.resolve("ids"));
            case GET_BY_PATH -> Workload.get(server.filer(), directory.resolve("paths"));
            case ASSIGN ->
                Workload.get(server.master(), Files.writeString(directory.resolve("assign"), "/dir/assign\n"));
            case POST_BY_ID -> {
                Path fresh = directory.resolve("fresh");
                files.writeFresh(fresh, fresh(duration));
                yield new Workload(
                        server.volume(),
                        "POST",
                        fresh,
                        Workload.Order.SEQUENTIAL,
                        List.of("Content-Type: application/octet-stream"),
                        content);
            }
            case PUT_BY_PATH -> {
                Path fresh = directory.resolve("fresh");
                writePaths(fresh, "/written" + ++freshLists, fresh(duration) / 4);
                yield put(fresh);
            }
        };
        boolean writes = kind == Load.POST_BY_ID || kind == Load.PUT_BY_PATH;
        if (writes) BackedMemory.preTouch(2L * fresh(duration) * content.length);
        Duration before = server.cpuTime();
        LoadResult result = load.run(workload, options.connections(), duration);
        return new Sample(result, server.cpuTime().minus(before).toNanos() / 1e3 / Math.max(1, result.requests()));
    }

    private static int fresh(Duration duration) {
        return (int) (FRESH_PER_SECOND * duration.toSeconds());
    }

    private Workload put(Path targets) {
        InetSocketAddress filer = server.filer();
        return new Workload(
                filer,
                "PUT",
                targets,
                Workload.Order.SEQUENTIAL,
                List.of("Content-Type: application/octet-stream"),
                content);
    }

    /** Writes a shuffled list of paths spread over {@value #DIRECTORIES} directories. */
    private void writePaths(Path list, String root, int count) throws IOException {
        List<Integer> numbers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) numbers.add(i);
        Collections.shuffle(numbers, random);
        try (BufferedWriter out = Files.newBufferedWriter(list, StandardCharsets.US_ASCII)) {
            for (int number : numbers)
                out.append(root + "/directory-" + number % DIRECTORIES + "/file-" + number + ".bin\n");
        }
    }

    private void report(MarkdownTable table) {
        List<Double> reads = new ArrayList<>();
        List<Double> writes = new ArrayList<>();
        for (int i = 0; i < options.rounds(); i++) {
            reads.add(rate(Load.GET_BY_PATH, i) / rate(Load.GET_BY_ID, i));
            writes.add(rate(Load.PUT_BY_PATH, i) / storedByIdPerSecond(i));
        }
        row(table, Load.GET_BY_ID, "", "");
        share(table, Load.GET_BY_PATH, reads, 60, 75);
        row(table, Load.ASSIGN, "", "");
        row(table, Load.POST_BY_ID, "", "");
        List<Double> byId = new ArrayList<>();
        for (int i = 0; i < options.rounds(); i++) byId.add(storedByIdPerSecond(i));
        table.row("stored by id: one assign, one POST", text("%,.0f/s", Medians.of(byId, rate -> rate)), "", "", "");
        share(table, Load.PUT_BY_PATH, writes, 45, 60);
    }

    /** Returns the by-id write rate, where each file costs one assign request and one POST. */
    private double storedByIdPerSecond(int round) {
        return 1 / (1 / rate(Load.ASSIGN, round) + 1 / rate(Load.POST_BY_ID, round));
    }

    private double rate(Load kind, int round) {
        return requireNonNull(samples.get(kind)).get(round).perSecond();
    }

    private void share(MarkdownTable table, Load kind, List<Double> shares, int minPercent, int goalPercent) {
        double percent = 100 * Medians.of(shares, share -> share);
        row(
                table,
                kind,
                text("%.0f %% of the by-id rate", percent),
                "at least " + minPercent + " %, goal " + goalPercent + " %" + (percent < minPercent ? " MISSED" : ""));
    }

    private void row(MarkdownTable table, Load kind, String share, String target) {
        List<Sample> all = requireNonNull(samples.get(kind));
        long failed = all.stream().mapToLong(sample -> sample.load().failures()).sum();
        String title = kind.title + (failed > 0 ? ", " + failed + " FAILED" : "");
        table.row(
                title,
                text("%,.0f/s", Medians.of(all, Sample::perSecond)),
                share,
                target,
                text("%.1f µs CPU, p50 ", Medians.of(all, Sample::cpuMicros))
                        + text("%.2f ms, p99 ", Medians.of(all, Sample::p50Millis))
                        + text("%.2f ms", Medians.of(all, Sample::p99Millis)));
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
