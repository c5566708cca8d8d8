package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.process.ProcessStatus;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileId;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Benchmarks a directory with a very large number of entries directly against the metadata store, with change events
 * enabled, in a separate process.
 */
final class ManyEntries {
    private static final EntryPath DIRECTORY = EntryPath.parse("/many");
    private static final int THREADS = 8;
    private static final int PAGE = 1000;
    private static final int PAGES_TIMED = 101;
    private static final int MIN_PER_SECOND = 25_000;
    private static final double MAX_RATIO = 1.5;
    private static final int MAX_MEGABYTES = 250;
    private static final double MEGABYTE = 1e6;
    /** Multiplier that scrambles entry numbers. It is odd, so multiplication modulo 2^32 is a permutation. */
    private static final long STEP = 0x9E3779B1L;

    private final Namespace namespace;
    private final Ticker ticker;
    private final int count;

    private ManyEntries(Namespace namespace, Ticker ticker, int count) {
        this.namespace = namespace;
        this.ticker = ticker;
        this.count = count;
    }

    /** Runs the benchmark in a new process with the same JVM flags as a server. */
    static void measure(Path directory, int count, MarkdownTable table) throws IOException, InterruptedException {
        System.out.println("entries: writing " + count);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseParallelGC",
                "-XX:ParallelGCThreads=2",
                "-Xms32m",
                "-Xmx512m",
                "-XX:MaxNewSize=20m",
                "-Dslf4j.internal.verbosity=ERROR",
                "-cp",
                System.getProperty("java.class.path"),
                ManyEntries.class.getName(),
                directory.toString(),
                Integer.toString(count)));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
        if (process.waitFor() != 0) throw new IOException("the benchmark process for " + count + " entries failed");
        String[] results = output.substring(output.lastIndexOf('\n') + 1).split(" ");
        report(
                table,
                count,
                Double.parseDouble(results[0]),
                Double.parseDouble(results[1]),
                Double.parseDouble(results[2]),
                Double.parseDouble(results[3]));
    }

    private static void report(
            MarkdownTable table, int count, double perSecond, double firstMicros, double lastMicros, double megabytes) {
        table.row(
                String.format(Locale.ROOT, "%,d entries in one directory, with events", count),
                text("%,.0f/s", perSecond),
                "",
                text("at least %,.0f/s", MIN_PER_SECOND) + (perSecond < MIN_PER_SECOND ? " MISSED" : ""),
                "");
        table.row("  first page of 1,000", text("%.2f ms", firstMicros / 1e3), "", "", "");
        double ratio = lastMicros / firstMicros;
        table.row(
                "  last page of 1,000",
                text("%.2f ms", lastMicros / 1e3),
                text("%.2f times as long", ratio),
                "at most 1.5" + (ratio > MAX_RATIO ? " MISSED" : ""),
                "");
        table.row(
                "  process memory growth",
                text("%.0f MB", megabytes),
                "",
                "at most 250 MB" + (megabytes > MAX_MEGABYTES ? " MISSED" : ""),
                "");
    }

    /**
     * Prints entries per second, the latency of the first and last page in microseconds, and memory growth in
     * megabytes.
     *
     * @param args directory and number of entries
     */
    public static void main(String[] args) throws Exception {
        InstantSource clock = InstantSource.system();
        int count = Integer.parseInt(args[1]);
        try (EntryStore store = RocksDbStore.open(Path.of(args[0]));
                Namespace namespace = Namespace.open(
                        store,
                        ChangeLog.open(store, clock, new Seed(1).random()),
                        clock,
                        new BucketPaths(EntryPath.parse("/buckets")),
                        () -> PathRules.NONE)) {
            new ManyEntries(namespace, Ticker.system(), count).run();
        }
    }

    private void run() throws Exception {
        // Warm up before the first memory sample, so that the process's fixed overhead is not counted.
        int warmupCount = Math.min(100_000, count / 10);
        write(0, warmupCount);
        long before = resident();
        long start = ticker.nanos();
        write(warmupCount, count);
        double perSecond = (count - warmupCount) / (ticker.since(start).toNanos() / 1e9);
        double megabytes = (resident() - before) / MEGABYTE;
        String last = nameBeforeLast(PAGE);
        List<Double> firstPages = new ArrayList<>();
        List<Double> lastPages = new ArrayList<>();
        for (int i = 0; i < PAGES_TIMED; i++) {
            firstPages.add(page(NameRange.ALL));
            lastPages.add(page(NameRange.after(last)));
        }
        System.out.println(String.format(
                Locale.ROOT,
                "%.1f %.1f %.1f %.1f",
                perSecond,
                Medians.of(firstPages, micros -> micros),
                Medians.of(lastPages, micros -> micros),
                megabytes));
    }

    private static long resident() throws IOException {
        return ProcessStatus.read(ProcessHandle.current().pid()).residentBytes();
    }

    private void write(int from, int to) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int first = from + thread;
                parts.add(threads.submit(() -> {
                    for (int i = first; i < to; i += THREADS)
                        namespace.create(DIRECTORY.child(name(i)), file(i), WriteOptions.DEFAULT);
                    return null;
                }));
            }
            for (Future<?> part : parts) part.get();
        }
    }

    private static String name(int number) {
        return String.format(Locale.ROOT, "%08x.jpg", (int) (number * STEP));
    }

    private static Entry file(int number) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(0644)
                        .setMtime(1_700_000_000L + number)
                        .setFileSize(1024))
                .addChunks(FileChunk.newBuilder()
                        .setSize(1024)
                        .setModifiedTsNs(number)
                        .setETag("rL0Y20zC+Fzt72VPzMSk2A==")
                        .setFid(FileId.newBuilder()
                                .setVolumeId(1 + number % 7)
                                .setFileKey(number + 1)
                                .setCookie(number)))
                .build();
    }

    /** Returns the name after which exactly {@code remaining} entries follow in sort order. */
    private String nameBeforeLast(int remaining) {
        List<String> sorted = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = name(i);
            // Names are uniformly distributed hex strings, so only those starting with f need to be sorted.
            if (name.startsWith(count > 1_000_000 ? "fff" : "f")) sorted.add(name);
        }
        sorted.sort(null);
        return sorted.get(sorted.size() - 1 - remaining);
    }

    /** Lists one page and returns the elapsed microseconds. */
    private double page(NameRange range) throws IOException {
        int[] seen = new int[1];
        long start = ticker.nanos();
        namespace.list(DIRECTORY, range, entry -> ++seen[0] < PAGE);
        double micros = ticker.since(start).toNanos() / 1e3;
        if (seen[0] != PAGE) throw new IOException("page has " + seen[0] + " entries, expected " + PAGE);
        return micros;
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
