package dev.kelpfs.benchmarks.storage;

import dev.kelpfs.benchmarks.harness.MarkdownTable;
import dev.kelpfs.benchmarks.harness.Medians;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Benchmarks the storage engine in rounds and prints a results table. Aborts if any operation fails. */
public final class StorageHarness {
    private static final double MAX_OPEN_SECONDS = 3;
    private static final int MIN_SPEEDUP_ONE_VOLUME = 20;
    private static final int MIN_SPEEDUP_MANY_VOLUMES = 6;
    /** Minimum sync latency at which the speedup target applies. On faster disks, batching syncs gains little. */
    private static final double MIN_SYNC_MILLIS = 1;

    private final StorageOptions options;
    private final Ticker ticker;
    private final MarkdownTable table =
            new MarkdownTable("", "median", "min", "max", "target", "writes/sync", "ms/sync", "");

    private StorageHarness(StorageOptions options, Ticker ticker) {
        this.options = options;
        this.ticker = ticker;
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        StorageOptions options;
        try {
            options = StorageOptions.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("\n" + run(options, Ticker.system()));
    }

    /**
     * Runs the measurements.
     *
     * @return the results table with its title
     */
    static String run(StorageOptions options, Ticker ticker) throws IOException, InterruptedException {
        return new StorageHarness(options, ticker).measure();
    }

    private String measure() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(options.directory(), "kelp-bench-storage-");
        try {
            opening(Files.createDirectory(directory.resolve("large")));
            DurableWrites writes = new DurableWrites(directory, ticker);
            durable(writes, Duration.ZERO);
            if (!options.delay().isZero()) durable(writes, options.delay());
        } finally {
            RealDisk.create().deleteTree(directory);
        }
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", "
                + Runtime.getRuntime().availableProcessors() + " cores; " + options.rounds() + " rounds of "
                + options.seconds() + " s\n\n" + table.render();
    }

    private void opening(Path directory) throws IOException, InterruptedException {
        LargeVolume large = new LargeVolume(directory, ticker);
        System.out.println("writing " + options.needles() + " needles");
        double rate = large.fill(options.needles());
        table.row(
                text("append, one thread, %,d needles", options.needles()),
                text("%,.0f/s", rate),
                "",
                "",
                "",
                "",
                "",
                "");
        System.out.println("opening the volume");
        List<Double> seconds = new ArrayList<>();
        large.open(options.needles());
        for (int i = 0; i < options.rounds(); i++)
            seconds.add(large.open(options.needles()).toNanos() / 1e9);
        boolean hasTarget = options.needles() == 10_000_000;
        double median = Medians.of(seconds, second -> second);
        row(
                text("open, %,d needles", options.needles()),
                "%.2f s",
                seconds,
                hasTarget ? text("< %.0f s", MAX_OPEN_SECONDS) : "",
                hasTarget && median >= MAX_OPEN_SECONDS);
    }

    private void durable(DurableWrites writes, Duration delay) throws IOException, InterruptedException {
        String disk = delay.isZero() ? "no added sync latency" : "with " + delay.toMillis() + " ms added per sync";
        compare(writes, 1, delay, disk, MIN_SPEEDUP_ONE_VOLUME);
        if (options.volumes() > 1) compare(writes, options.volumes(), delay, disk, MIN_SPEEDUP_MANY_VOLUMES);
    }

    private void compare(DurableWrites writes, int volumes, Duration delay, String disk, int minSpeedup)
            throws IOException, InterruptedException {
        List<DurableWrites.Rate> single = new ArrayList<>();
        List<DurableWrites.Rate> shared = new ArrayList<>();
        List<Double> speedups = new ArrayList<>();
        for (int i = 0; i < options.rounds(); i++) {
            System.out.println("durable writes, " + volumes + " volumes, " + disk + ", round " + (i + 1));
            single.add(writes.measure(volumes, volumes, delay, Duration.ofSeconds(options.seconds())));
            shared.add(writes.measure(options.writers(), volumes, delay, Duration.ofSeconds(options.seconds())));
            speedups.add(shared.getLast().perSecond() / single.getLast().perSecond());
        }
        String label = (volumes == 1 ? "1 volume, " : volumes + " volumes, ") + disk;
        rates("fsync, one writer per volume, " + label, single);
        rates("fsync, " + options.writers() + " writers, " + label, shared);
        boolean hasTarget = Medians.of(single, DurableWrites.Rate::syncMillis) > MIN_SYNC_MILLIS;
        row(
                "  speedup",
                "%.1f",
                speedups,
                hasTarget ? ">= " + minSpeedup : "",
                hasTarget && Medians.of(speedups, time -> time) < minSpeedup);
    }

    private void rates(String name, List<DurableWrites.Rate> rates) {
        List<Double> perSecond =
                rates.stream().map(DurableWrites.Rate::perSecond).toList();
        table.row(
                name,
                text("%,.0f/s", Medians.of(perSecond, rate -> rate)),
                text("%,.0f/s", min(perSecond)),
                text("%,.0f/s", max(perSecond)),
                "",
                text("%.1f", Medians.of(rates, DurableWrites.Rate::writesPerSync)),
                text("%.2f", Medians.of(rates, DurableWrites.Rate::syncMillis)),
                "");
    }

    private void row(String name, String format, List<Double> values, String target, boolean missed) {
        table.row(
                name,
                text(format, Medians.of(values, value -> value)),
                text(format, min(values)),
                text(format, max(values)),
                target,
                "",
                "",
                missed ? "MISSED" : "");
    }

    private static double min(List<Double> values) {
        return values.stream().mapToDouble(value -> value).min().orElseThrow();
    }

    private static double max(List<Double> values) {
        return values.stream().mapToDouble(value -> value).max().orElseThrow();
    }

    @SuppressWarnings("AnnotateFormatMethod") // Callers pass formats that are not compile-time constants.
    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
