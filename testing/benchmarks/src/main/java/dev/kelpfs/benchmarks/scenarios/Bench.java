package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.compare.Comparison;
import dev.kelpfs.benchmarks.failover.Failover;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Runner;
import dev.kelpfs.benchmarks.runner.Scenario;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The entry point of {@code ./bench}, and the list of scenarios. Exits with 1 if a request failed, and 2 on misuse. */
public final class Bench {
    private static final List<Entry> SCENARIOS = List.of(
            new Entry("small", "small files vs. bare Netty, startup and memory (the default)", 5, 1, SmallFiles::new),
            new Entry("nginx", "small files vs. nginx reading and writing plain files", 5, 1, NginxComparison::new),
            new Entry("warmup", "servers in their first minute", 1, 0, WarmUp::new),
            new Entry("copies", "writes with two replicas vs. one", 5, 1, Replicas::new),
            new Entry("slow", "memory use with thousands of slow clients", 1, 0, SlowConnections::new),
            new Entry("large", "a 64 MiB file vs. Netty and a file copy", 20, 3, _ -> new LargeFile()),
            Entry.inProcess("cold", "uncached reads vs. event loops that block on disk I/O", 3, 0, ColdReads::new),
            new Entry("files", "a volume server with very many small files", 1, 0, LargeFileCount::new),
            new Entry("space", "bytes on disk per byte stored, before and after deletions", 1, 0, SpaceEfficiency::new),
            new Entry("ranges", "64 KiB range reads from shards vs. replicas", 5, 1, EncodedRanges::new),
            new Entry("assign", "file id assignment with a million volumes vs. 1,000", 5, 1, Assignments::new),
            new Entry("filer", "small files by path vs. by id", 5, 1, FilerPaths::new),
            new Entry("s3", "objects vs. files by id and vs. MinIO", 5, 1, S3Objects::new),
            new Entry("compare", "S3 workloads vs. MinIO and SeaweedFS, and the chart", 1, 0, Comparison::new),
            new Entry("recovery", "the retention window, restores and snapshots", 5, 2, RecoveryScenario::new),
            new Entry("tables", "Iceberg commits with 1,000 snapshots vs. 10", 5, 1, TableCommits::new),
            new Entry("mount", "applications on a FUSE mount, WebDAV and SFTP", 3, 1, MountedFiler::new),
            new Entry("failover", "cluster startup, and the outage after a server fails", 30, 0, Failover::new),
            Entry.inProcess("storage", "opening a large volume, and group commit", 5, 1, StorageScenario::new),
            Entry.inProcess(
                    "ec", "erasure coding vs. memory and disk throughput", 5, 2, _ -> new ErasureCodingScenario()));

    /** A scenario that does not use the launcher always measures this checkout, so it cannot be paired. */
    private record Entry(
            String name,
            String summary,
            int rounds,
            int warmUps,
            Function<Options, Scenario> factory,
            boolean usesLauncher) {
        Entry(String name, String summary, int rounds, int warmUps, Function<Options, Scenario> factory) {
            this(name, summary, rounds, warmUps, factory, true);
        }

        static Entry inProcess(
                String name, String summary, int rounds, int warmUps, Function<Options, Scenario> factory) {
            return new Entry(name, summary, rounds, warmUps, factory, false);
        }
    }

    private Bench() {}

    public static void main(String[] args) {
        int code;
        try {
            code = run(args);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            code = 1;
        }
        // Exit explicitly, because the threads of simulated servers and drivers would keep the process alive.
        System.exit(code);
    }

    private static int run(String[] args) throws Exception {
        if (Stream.of(args).anyMatch(argument -> argument.matches("--?h(elp)?"))) {
            System.out.print(usage());
            return 0;
        }
        boolean isNamed = args.length > 0 && !args[0].startsWith("-");
        String name = isNamed ? args[0] : "small";
        Runner runner;
        Scenario scenario;
        try {
            Entry entry = SCENARIOS.stream()
                    .filter(each -> each.name.equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown benchmark \"" + name + "\"\n" + usage()));
            Options options = new Options(Arrays.copyOfRange(args, isNamed ? 1 : 0, args.length));
            runner = new Runner(options, entry.rounds, entry.warmUps);
            scenario = entry.factory.apply(options);
            options.rejectUnknown();
            if (runner.isPaired() && !entry.usesLauncher)
                throw new IllegalArgumentException(name + " does not support -against; run it in each checkout");
        } catch (IllegalArgumentException e) {
            System.err.println("bench: " + e.getMessage());
            return 2;
        }
        Runner.Report report = runner.run(scenario);
        System.out.println("\n" + report.table());
        return report.failures() == 0 ? 0 : 1;
    }

    private static String usage() {
        StringBuilder text = new StringBuilder("""
                usage: bench jmh [JMH arguments]
                       bench [scenario] [-rounds=N] [-warmups=N] [-dir=<parent of data directories>]
                             [-against=<launcher of another built checkout>] [options of the scenario]

                """);
        for (Entry entry : SCENARIOS) {
            Options options = new Options();
            Scenario _ = entry.factory.apply(options);
            text.append(String.format(
                    Locale.ROOT, "  %-8s %s%n           %s%n", entry.name, entry.summary, options.usage()));
        }
        return text.toString();
    }
}
