package dev.kelpfs.benchmarks.storage;

import dev.kelpfs.benchmarks.harness.EcReads;
import dev.kelpfs.benchmarks.harness.MarkdownTable;
import dev.kelpfs.benchmarks.harness.Medians;
import dev.kelpfs.benchmarks.harness.RoundsOptions;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.ec.ReedSolomon;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Benchmarks erasure coding: single-core codec throughput versus memory bandwidth, volume encoding versus raw disk
 * speed, and reads from shards versus reads from a regular volume.
 */
public final class EcHarness {
    private static final int SHARD_BYTES = 256 << 10;
    private static final int PASSES = 400;
    private static final int WARM_UP_ROUNDS = 2;
    private static final int LAST_TEN_BITS = 0x3ff0;
    private static final int FIRST_FOUR_BITS = 0xf;

    private static final int FILE_BYTES = 1 << 20;
    private static final int FILES = 1024;
    private static final double WRITE_AMPLIFICATION = 1.4;
    private static final double MAX_RATIO = 1.5;

    private static final double MIN_ENCODE_RATE = 2;
    private static final double MIN_REBUILD_RATE = 1;

    private static final double MIN_EC_READ_RATIO = 0.6;

    private final Path weed;
    private final int rounds;
    private final Ticker ticker;
    private final MarkdownTable table = new MarkdownTable("", "median", "min", "max", "target", "");

    private EcHarness(RoundsOptions options, Ticker ticker) {
        this.weed = options.weed();
        this.rounds = options.rounds();
        this.ticker = ticker;
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        RoundsOptions options;
        try {
            options = RoundsOptions.parse("ec", args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("\n" + new EcHarness(options, Ticker.system()).measure());
    }

    private String measure() throws IOException, InterruptedException {
        coder();
        volume();
        reads();
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", " + rounds + " rounds\n\n"
                + table.render();
    }

    private void coder() {
        byte[][] data = new byte[10][SHARD_BYTES];
        byte[][] output = new byte[4][SHARD_BYTES];
        byte[][] copy = new byte[10][SHARD_BYTES];
        SplittableRandom random = new SplittableRandom(1);
        for (byte[] shard : data) random.nextBytes(shard);
        ReedSolomon code = ReedSolomon.of(ShardRatio.DEFAULT);
        rates("memory copy on one core", 0, () -> {
            for (int i = 0; i < data.length; i++) System.arraycopy(data[i], 0, copy[i], 0, SHARD_BYTES);
        });
        rates("encode 10 data shards", MIN_ENCODE_RATE, () -> code.encode(data, output, SHARD_BYTES));
        rates(
                "rebuild four lost data shards",
                MIN_REBUILD_RATE,
                () -> code.compute(LAST_TEN_BITS, data, FIRST_FOUR_BITS, output, SHARD_BYTES));
    }

    /** Measures throughput in GB of data per second, and adds a row. */
    private void rates(String name, double minRate, Runnable pass) {
        List<Double> rates = new ArrayList<>();
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            long start = ticker.nanos();
            for (int i = 0; i < PASSES; i++) pass.run();
            double rate =
                    (double) PASSES * 10 * SHARD_BYTES / ticker.since(start).toNanos();
            if (round >= 0) rates.add(rate);
        }
        row(
                name,
                "%.2f GB/s",
                rates,
                minRate == 0 ? "" : text(">= %.1f GB/s", minRate),
                Medians.of(rates, rate -> rate) < minRate);
    }

    private void volume() throws IOException {
        Disk disk = RealDisk.create();
        Path directory = Files.createTempDirectory("kelp-bench-ec-");
        try (OpenedStore opened = OpenedStore.open(disk, directory, ticker)) {
            Volume volume = opened.create(1);
            System.out.println("writing a 1 GiB volume");
            byte[] content = new byte[FILE_BYTES];
            SplittableRandom random = new SplittableRandom(2);
            for (int key = 1; key <= FILES; key++) {
                random.nextBytes(content);
                AppendResult stored =
                        volume.append(OpenedStore.draft(key, ByteBuffer.wrap(content)), Durability.PROCESS_DEATH);
                if (!(stored instanceof AppendResult.Stored))
                    throw new IllegalStateException("append failed: " + stored);
            }
            volume.markReadOnly(false, false);
            List<Double> disks = new ArrayList<>();
            List<Double> encodings = new ArrayList<>();
            List<Double> ratios = new ArrayList<>();
            for (int round = -1; round < rounds; round++) {
                System.out.println("encoding, round " + (round + 1));
                double diskSeconds = copy(disk, volume.files().dat(), directory.resolve("copy"));
                long start = ticker.nanos();
                opened.store().shards().encode(volume, ShardRatio.DEFAULT, () -> false);
                double encoding = ticker.since(start).toNanos() / 1e9;
                opened.store().shards().remove(volume.files().name(), -1);
                if (round < 0) continue;
                disks.add(diskSeconds);
                encodings.add(encoding);
                ratios.add(encoding / diskSeconds);
            }
            row("1 GiB read and 1.4 GiB written", "%.2f s", disks, "", false);
            row("1 GiB volume encoded", "%.2f s", encodings, "", false);
            row("  ratio", "%.2f", ratios, "<= " + MAX_RATIO, Medians.of(ratios, time -> time) > MAX_RATIO);
        } finally {
            disk.deleteTree(directory);
        }
    }

    private void reads() throws IOException, InterruptedException {
        System.out.println("reading small files");
        List<EcReads.Rates> rates = EcReads.measure(weed, rounds, ticker);
        row(
                "GET 1 KiB, regular volume",
                "%,.0f/s",
                rates.stream().map(EcReads.Rates::plain).toList(),
                "",
                false);
        row(
                "GET 1 KiB, EC volume",
                "%,.0f/s",
                rates.stream().map(EcReads.Rates::erasureCoded).toList(),
                "",
                false);
        List<Double> shares =
                rates.stream().map(rate -> rate.erasureCoded() / rate.plain()).toList();
        row(
                "  ratio",
                "%.2f",
                shares,
                ">= " + MIN_EC_READ_RATIO,
                Medians.of(shares, share -> share) < MIN_EC_READ_RATIO);
    }

    /** Returns the seconds needed to read a file once, write 1.4 times its length, and sync. */
    private double copy(Disk disk, Path from, Path to) throws IOException {
        long start = ticker.nanos();
        ByteBuffer window = ByteBuffer.allocateDirect(FILE_BYTES);
        try (DiskFile source = disk.open(from, Open.READ);
                DiskFile target = disk.open(to, Open.CREATE_NEW)) {
            long written = 0;
            for (long at = 0; at < source.size(); at += FILE_BYTES) {
                if (source.read(window.clear(), at) < 0) break;
                target.write(window.flip(), written);
                written += window.limit();
                if (written >= (at + FILE_BYTES) * WRITE_AMPLIFICATION) continue;
                target.write(window.rewind(), written);
                written += window.limit();
            }
            target.sync();
        }
        double seconds = ticker.since(start).toNanos() / 1e9;
        disk.deleteTree(to);
        return seconds;
    }

    private void row(String name, String format, List<Double> values, String goal, boolean missed) {
        table.row(
                name,
                text(format, Medians.of(values, value -> value)),
                text(format, values.stream().mapToDouble(value -> value).min().orElseThrow()),
                text(format, values.stream().mapToDouble(value -> value).max().orElseThrow()),
                goal,
                missed ? "MISSED" : "");
    }

    @SuppressWarnings("AnnotateFormatMethod") // Callers pass formats that are not compile-time constants.
    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
