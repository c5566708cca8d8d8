package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoublePredicate;

/**
 * Benchmarks {@code weed filer.sync} between two single-process clusters, and the first read of a file in a mounted
 * bucket.
 */
public final class SyncHarness {
    private static final double MIN_REPLICATION_RATIO = 0.3;
    private static final double MAX_LAG_SECONDS = 2;
    private static final double MIN_REMOTE_RATIO = 0.8;

    private final MarkdownTable table = new MarkdownTable("", "median", "min", "max", "target", "");

    private SyncHarness() {}

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        RoundsOptions options;
        try {
            options = RoundsOptions.parse("sync", args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("\n" + new SyncHarness().measure(options, Ticker.system()));
    }

    private String measure(RoundsOptions options, Ticker ticker) throws IOException, InterruptedException {
        try (TestDirectory first = TestDirectory.create("bench-sync-a");
                TestDirectory second = TestDirectory.create("bench-sync-b");
                HttpFiles http = new HttpFiles();
                S3Servers a = new S3Servers(http, options.weed(), first, "-volume.allowUntrustedRemoteEndpoints");
                S3Servers b = new S3Servers(http, options.weed(), second)) {
            try (ManagedProcess sync = ManagedProcess.start(ProcessPlan.of(
                    "sync",
                    first.path(),
                    List.of(
                            options.weed().toString(),
                            "filer.sync",
                            "-a=" + HttpFiles.hostPort(a.filer()),
                            "-b=" + HttpFiles.hostPort(b.filer()))))) {
                sync(options, new SyncedFiles(http, a.filer(), b.filer(), sync, ticker));
            }
            remoteReads(options, new MountedBucketReads(options.weed(), first, a, b, ticker));
        }
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", "
                + Runtime.getRuntime().availableProcessors() + " cores shared by both clusters, sync and load, "
                + options.rounds() + " rounds\n\n" + table.render();
    }

    private void sync(RoundsOptions options, SyncedFiles files) throws IOException, InterruptedException {
        List<SyncedFiles.Burst> bursts = new ArrayList<>();
        List<Double> lags = new ArrayList<>();
        for (int round = 0; round <= options.rounds(); round++) {
            System.out.println(round == 0 ? "sync: warming up" : "sync: round " + round + " of " + options.rounds());
            SyncedFiles.Burst burst = files.burst("/burst-" + round);
            double lag = files.maxLag("/steady-" + round, burst.writtenPerSecond() / 10);
            if (round == 0) continue;
            bursts.add(burst);
            lags.add(lag);
        }
        row(
                "20,000 files of 1 KiB written to the source",
                "%,.0f/s",
                bursts.stream().map(SyncedFiles.Burst::writtenPerSecond).toList(),
                "",
                value -> true);
        row(
                "  replicated to the target",
                "%,.0f/s",
                bursts.stream().map(SyncedFiles.Burst::arrivedPerSecond).toList(),
                "",
                value -> true);
        row(
                "  ratio",
                "%.2f",
                bursts.stream()
                        .map(burst -> burst.arrivedPerSecond() / burst.writtenPerSecond())
                        .toList(),
                ">= " + MIN_REPLICATION_RATIO,
                value -> value >= MIN_REPLICATION_RATIO);
        row(
                "max lag at a tenth of that rate",
                "%.2f s",
                lags,
                "<= " + MAX_LAG_SECONDS + " s",
                value -> value <= MAX_LAG_SECONDS);
    }

    private void remoteReads(RoundsOptions options, MountedBucketReads reads) throws IOException, InterruptedException {
        List<MountedBucketReads.Times> times = new ArrayList<>();
        for (int round = 0; round <= options.rounds(); round++) {
            System.out.println(
                    round == 0 ? "remote file: warming up" : "remote file: round " + round + " of " + options.rounds());
            MountedBucketReads.Times measured = reads.measure(round);
            if (round > 0) times.add(measured);
        }
        row(
                "100 MiB downloaded from a bucket",
                "%.2f s",
                times.stream().map(MountedBucketReads.Times::plain).toList(),
                "",
                value -> true);
        row(
                "first read through the remote mount",
                "%.2f s",
                times.stream().map(MountedBucketReads.Times::mounted).toList(),
                "",
                value -> true);
        row(
                "  relative speed",
                "%.2f",
                times.stream().map(each -> each.plain() / each.mounted()).toList(),
                ">= " + MIN_REMOTE_RATIO,
                value -> value >= MIN_REMOTE_RATIO);
    }

    private void row(String name, String format, List<Double> values, String target, DoublePredicate isReached) {
        double median = Medians.of(values, value -> value);
        table.row(
                name,
                String.format(Locale.ROOT, format, median),
                String.format(
                        Locale.ROOT,
                        format,
                        values.stream().mapToDouble(value -> value).min().orElseThrow()),
                String.format(
                        Locale.ROOT,
                        format,
                        values.stream().mapToDouble(value -> value).max().orElseThrow()),
                target,
                isReached.test(median) ? "" : "MISSED");
    }
}
