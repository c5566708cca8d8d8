package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.MarkdownTable;
import dev.kelpfs.benchmarks.runner.Medians;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Measures cluster startup, leader failover and restart times, and prints them in one table. */
public final class FailoverHarness {
    private static final long START_MILLIS = 6_000;
    private static final long CONVERGENCE_MILLIS = 10_000;
    /** Maximum number of rounds for scenarios that take long to recover from. */
    private static final int SLOW_SCENARIO_ROUNDS = 3;

    private final FailoverOptions options;
    private final Ticker ticker;
    private final TextClient client;
    private final MarkdownTable table = new MarkdownTable("", "rounds", "min", "median", "max", "target", "");
    private final MachineSpeed machineSpeed;
    private boolean failed;

    private FailoverHarness(FailoverOptions options, Ticker ticker, TextClient client) {
        this.options = options;
        this.ticker = ticker;
        this.client = client;
        this.machineSpeed = new MachineSpeed(ticker);
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) {
        FailoverOptions options;
        try {
            if (Stream.of(args).anyMatch(argument -> argument.matches("--?h(elp)?"))) {
                Options defaults = new Options();
                FailoverOptions _ = FailoverOptions.of(defaults);
                System.out.println("usage: bench failover " + defaults.usage());
                return;
            }
            Options given = new Options(args);
            options = FailoverOptions.of(given);
            given.rejectUnknown();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        try (TextClient client = new TextClient()) {
            System.exit(new FailoverHarness(options, Ticker.system(), client).run() ? 0 : 1);
        } catch (Throwable e) {
            e.printStackTrace();
            // Exit explicitly, because the simulated servers' threads would keep the process alive.
            System.exit(1);
        }
    }

    /** Runs all measurements and returns whether they succeeded. */
    private boolean run() throws Exception {
        if (options.servers() > 0) {
            measureLarge();
        } else {
            for (Deployment deployment : options.deployments()) {
                if (deployment == Deployment.S3) measureS3();
                else measure(deployment);
            }
            if (options.volumes() > 0) restart();
        }
        System.out.println("\n" + table.render() + "\n" + machineSpeed.render());
        return !failed;
    }

    private void measure(Deployment deployment) throws Exception {
        FreshClusters fresh = new FreshClusters(options.weed(), client, ticker);
        for (int round = 1; round <= options.fresh(); round++) {
            System.out.println(deployment.label + ": fresh cluster, round " + round + " of " + options.fresh());
            machineSpeed.measure();
            fresh.measure(deployment);
        }
        row(
                deployment.label + ", empty directories, time to first id",
                fresh.plainMillis(),
                START_MILLIS,
                START_MILLIS,
                0);
        row(
                deployment.label + ", empty directories, time to first id with replication 001",
                fresh.replicatedMillis(),
                START_MILLIS,
                START_MILLIS,
                fresh.failures());
        if (options.rounds() == 0) return;
        try (TestDirectory directory = TestDirectory.create("bench-failover");
                Cluster cluster = new Cluster(deployment, options.weed(), directory, client, 0);
                LeaderFailovers failovers = LeaderFailovers.of(cluster, directory, client, ticker)) {
            for (MasterFailure failure : MasterFailure.values()) {
                machineSpeed.measure();
                LeaderFailovers.Results results = failovers.measure(failure, options.rounds(), deployment.label);
                String label = deployment.label + ", leader " + failure.label;
                row(
                        label + ", time to next write (curl)",
                        results.curlMillis(),
                        failure.medianMillis,
                        failure.maxMillis,
                        0);
                row(
                        label + ", time to next write (Kelp client)",
                        results.clientMillis(),
                        failure.medianMillis,
                        failure.maxMillis,
                        0);
                failureRow(label + ", lookups on a surviving master", results.lookups(), results.failedLookups());
            }
        }
    }

    private void measureS3() throws Exception {
        String label = Deployment.S3.label;
        try (TestDirectory directory = TestDirectory.create("bench-failover");
                Cluster cluster = new Cluster(Deployment.S3, options.weed(), directory, client, 0);
                S3Failovers failovers = new S3Failovers(cluster, client, ticker)) {
            machineSpeed.measure();
            S3Failovers.Requests requests = failovers.rollingRestart();
            failureRow(label + ", writes during a rolling restart", requests.sent(), requests.failed());
            row(
                    label + ", any node killed, time to next write",
                    failovers.measure(Signal.KILL, options.rounds()),
                    500,
                    2_000,
                    0);
            row(
                    label + ", any node paused, time to next write",
                    failovers.measure(Signal.STOP, options.rounds()),
                    2_000,
                    2_000,
                    0);
        }
    }

    private void failureRow(String label, long requests, long failures) {
        table.row(
                label,
                Long.toString(requests),
                "",
                "",
                "",
                "0 failed",
                failures == 0 ? "0 failed" : failures + " FAILED");
        failed |= failures > 0;
    }

    private void measureLarge() throws Exception {
        try (TestDirectory directory = TestDirectory.create("bench-failover");
                LargeCluster cluster = LargeCluster.start(
                        options.weed(), directory, client, ticker, options.servers(), options.volumes())) {
            String label = cluster.describe() + ", ";
            if (options.measures("leader"))
                outages(label + "leader killed", 500, 1_000, options.rounds(), cluster::killLeader);
            int few = Math.min(options.rounds(), SLOW_SCENARIO_ROUNDS);
            if (options.measures("rack"))
                outages(label + "rack of " + cluster.rack() + " killed", 1_000, 2_000, few, cluster::killRack);
            if (options.measures("reconnect")) {
                outages(
                        label + "all servers killed and restarted",
                        CONVERGENCE_MILLIS,
                        CONVERGENCE_MILLIS,
                        few,
                        cluster::reconnectAll);
            }
            if (options.measures("restart")) {
                outages(
                        label + "all servers and masters killed and restarted",
                        CONVERGENCE_MILLIS,
                        CONVERGENCE_MILLIS,
                        few,
                        cluster::restartAll);
            }
            if (options.measures("idle")) {
                metric(label + "leader CPU when idle", 100 * cluster.idleShare(), "% of a core", 5);
                metric(label + "leader memory per volume replica", cluster.bytesPerReplica(), "bytes", 600);
            }
        }
    }

    private void outages(
            String label, long medianLimit, long maxLimit, int rounds, Callable<LargeCluster.Outage> failure)
            throws Exception {
        List<LargeCluster.Outage> outages = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            machineSpeed.measure();
            LargeCluster.Outage outage = failure.call();
            outages.add(outage);
            System.out.println(label + ", round " + round + " of " + rounds + ": " + outage);
        }
        row(
                label + ", time to next write (Kelp client)",
                outages.stream().map(LargeCluster.Outage::writeMillis).toList(),
                medianLimit,
                maxLimit,
                0);
        row(
                label + ", time until the leader's topology converges",
                outages.stream().map(LargeCluster.Outage::convergenceMillis).toList(),
                CONVERGENCE_MILLIS,
                CONVERGENCE_MILLIS,
                0);
        row(
                label + ", leader CPU time until convergence",
                outages.stream().map(LargeCluster.Outage::cpuMillis).toList(),
                CONVERGENCE_MILLIS,
                CONVERGENCE_MILLIS,
                0);
        metric(
                label + ", peak leader memory",
                outages.stream()
                                .mapToLong(LargeCluster.Outage::residentBytes)
                                .max()
                                .orElse(0)
                        / 1e6,
                "MB",
                Double.MAX_VALUE);
        long lookups = outages.stream().mapToLong(LargeCluster.Outage::lookups).sum();
        long lost =
                outages.stream().mapToLong(LargeCluster.Outage::failedLookups).sum();
        if (lookups > 0) failureRow(label + ", lookups during the outage", lookups, lost);
    }

    private void metric(String label, double value, String unit, double limit) {
        table.row(
                label,
                "1",
                "",
                String.format(Locale.ROOT, "%.1f %s", value, unit),
                "",
                limit == Double.MAX_VALUE ? "" : String.format(Locale.ROOT, "%.0f", limit),
                value > limit ? "MISSED" : "");
    }

    private void restart() throws Exception {
        System.out.println("six processes: restart with " + options.volumes() + " volumes");
        ManyVolumes.Results results = ManyVolumes.measure(
                options.weed(), client, ticker, machineSpeed, options.volumes(), options.restarts());
        String label = "six processes, all killed and restarted with " + options.volumes() + " volumes, time ";
        row(label + "to next write", results.writeMillis(), START_MILLIS, START_MILLIS, 0);
        row(label + "until every master finds all volumes", results.foundMillis(), START_MILLIS, START_MILLIS, 0);
    }

    private void row(String label, List<Long> millis, long medianLimit, long maxLimit, int failures) {
        failed |= failures > 0;
        if (millis.isEmpty()) return;
        double[] sorted =
                millis.stream().mapToDouble(Long::doubleValue).sorted().toArray();
        double median = Medians.of(millis, Long::doubleValue);
        double max = sorted[sorted.length - 1];
        String limit = medianLimit == maxLimit
                ? text((double) maxLimit)
                : text((double) medianLimit) + ", max " + text((double) maxLimit);
        String remark = failures > 0 ? failures + " FAILED" : median > medianLimit || max > maxLimit ? "MISSED" : "";
        table.row(label, Integer.toString(millis.size()), text(sorted[0]), text(median), text(max), limit, remark);
    }

    private static String text(double millis) {
        return String.format(Locale.ROOT, "%.2f s", millis / 1000);
    }
}
