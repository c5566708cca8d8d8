package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.harness.MachineSpeed;
import dev.kelpfs.benchmarks.harness.MarkdownTable;
import dev.kelpfs.benchmarks.harness.Medians;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Measures cluster startup, leader failover and restart times, and prints them in one table. */
public final class FailoverHarness {
    private static final long START_MILLIS = 6_000;
    private static final long KNOWN_MILLIS = 10_000;
    /** Number of rounds for failures with a slow recovery. */
    private static final int FEW_ROUNDS = 3;

    private final FailoverOptions options;
    private final Ticker ticker;
    private final TextClient asking;
    private final MarkdownTable table = new MarkdownTable("", "rounds", "min", "median", "max", "target", "");
    private final MachineSpeed yardstick;
    private boolean failed;

    private FailoverHarness(FailoverOptions options, Ticker ticker, TextClient asking) {
        this.options = options;
        this.ticker = ticker;
        this.asking = asking;
        this.yardstick = new MachineSpeed(ticker);
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) {
        FailoverOptions options;
        try {
            options = FailoverOptions.parse(args);
        } catch (IllegalArgumentException wrongUse) {
            System.err.println(wrongUse.getMessage());
            System.exit(2);
            return;
        }
        try (TextClient asking = new TextClient()) {
            System.exit(new FailoverHarness(options, Ticker.system(), asking).run() ? 0 : 1);
        } catch (Throwable failed) {
            failed.printStackTrace();
            // The simulated servers' threads would otherwise keep the process alive.
            System.exit(1);
        }
    }

    /** Runs all measurements and returns whether they succeeded. */
    private boolean run() throws Exception {
        if (options.servers() > 0) {
            measureLarge();
        } else {
            for (Deployment form : options.forms()) measure(form);
            if (options.volumes() > 0) restart();
        }
        System.out.println("\n" + table.render() + "\n" + yardstick.render());
        return !failed;
    }

    private void measure(Deployment form) throws Exception {
        FreshClusters fresh = new FreshClusters(options.weed(), asking, ticker);
        for (int round = 1; round <= options.fresh(); round++) {
            System.out.println(form.label + ": fresh cluster, round " + round + " of " + options.fresh());
            yardstick.measure();
            fresh.measure(form);
        }
        row(form.label + ", empty directories, time to first id", fresh.plainMillis(), START_MILLIS, START_MILLIS, 0);
        row(form.label + ", empty directories, time to first id with replication 001",
                fresh.copiedMillis(), START_MILLIS, START_MILLIS, fresh.refused());
        if (options.rounds() == 0) return;
        try (TestDirectory directory = TestDirectory.create("bench-failover");
                Cluster cluster = new Cluster(form, options.weed(), directory, asking, 0);
                LeaderDeaths deaths = LeaderDeaths.of(cluster, directory, asking, ticker)) {
            for (MasterDeath death : MasterDeath.values()) {
                yardstick.measure();
                LeaderDeaths.Figures figures = deaths.measure(death, options.rounds(), form.label);
                String what = form.label + ", leader " + death.word;
                row(what + ", time to next write (curl)", figures.curlMillis(), death.medianMillis, death.mostMillis, 0);
                row(what + ", time to next write (Kelp client)", figures.clientMillis(), death.medianMillis, death.mostMillis, 0);
                table.row(what + ", lookups on a surviving master", Long.toString(figures.lookups()), "", "", "", "0 failed",
                        figures.failedLookups() == 0 ? "0 failed" : figures.failedLookups() + " FAILED");
                failed |= figures.failedLookups() > 0;
            }
        }
    }

    private void measureLarge() throws Exception {
        try (TestDirectory directory = TestDirectory.create("bench-failover");
                LargeCluster cluster = LargeCluster.start(
                        options.weed(), directory, asking, ticker, options.servers(), options.volumes())) {
            String what = cluster.describe() + ", ";
            if (options.measures("leader")) outages(what + "leader killed", 500, 1_000, options.rounds(), cluster::killLeader);
            int few = Math.min(options.rounds(), FEW_ROUNDS);
            if (options.measures("rack")) outages(what + "rack of " + cluster.rack() + " killed", 1_000, 2_000, few, cluster::killRack);
            if (options.measures("reconnect")) {
                outages(what + "all servers killed and restarted", KNOWN_MILLIS, KNOWN_MILLIS, few, cluster::reconnectAll);
            }
            if (options.measures("restart")) {
                outages(what + "all servers and masters killed and restarted", KNOWN_MILLIS, KNOWN_MILLIS, few, cluster::restartAll);
            }
            if (options.measures("idle")) {
                figure(what + "leader CPU when idle", 100 * cluster.idleShare(), "% of a core", 5);
                figure(what + "leader memory per volume replica", cluster.bytesPerCopy(), "bytes", 600);
            }
        }
    }

    private void outages(String what, long medianLimit, long mostLimit, int rounds, Callable<LargeCluster.Outage> failure)
            throws Exception {
        List<LargeCluster.Outage> outages = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            yardstick.measure();
            LargeCluster.Outage outage = failure.call();
            outages.add(outage);
            System.out.println(what + ", round " + round + " of " + rounds + ": " + outage);
        }
        row(what + ", time to next write (Kelp client)",
                outages.stream().map(LargeCluster.Outage::writeMillis).toList(), medianLimit, mostLimit, 0);
        row(what + ", time until the leader's topology converges",
                outages.stream().map(LargeCluster.Outage::knownMillis).toList(), KNOWN_MILLIS, KNOWN_MILLIS, 0);
        row(what + ", leader CPU time until convergence",
                outages.stream().map(LargeCluster.Outage::processorMillis).toList(), KNOWN_MILLIS, KNOWN_MILLIS, 0);
        figure(what + ", peak leader memory",
                outages.stream().mapToLong(LargeCluster.Outage::residentBytes).max().orElse(0) / 1e6, "MB", Double.MAX_VALUE);
        long lookups = outages.stream().mapToLong(LargeCluster.Outage::lookups).sum();
        long lost = outages.stream().mapToLong(LargeCluster.Outage::failedLookups).sum();
        failed |= lost > 0;
        if (lookups > 0) {
            table.row(what + ", lookups during the outage", Long.toString(lookups), "", "", "", "0 failed",
                    lost == 0 ? "0 failed" : lost + " FAILED");
        }
    }

    private void figure(String what, double value, String unit, double limit) {
        table.row(what, "1", "", String.format(Locale.ROOT, "%.1f %s", value, unit), "",
                limit == Double.MAX_VALUE ? "" : String.format(Locale.ROOT, "%.0f", limit), value > limit ? "MISSED" : "");
    }

    private void restart() throws Exception {
        System.out.println("six processes: restart with " + options.volumes() + " volumes");
        ManyVolumes.Figures figures =
                ManyVolumes.measure(options.weed(), asking, ticker, yardstick, options.volumes(), options.restarts());
        String what = "six processes, all killed and restarted with " + options.volumes() + " volumes, time ";
        row(what + "to next write", figures.writeMillis(), START_MILLIS, START_MILLIS, 0);
        row(what + "until every master finds all volumes", figures.foundMillis(), START_MILLIS, START_MILLIS, 0);
    }

    private void row(String what, List<Long> millis, long medianLimit, long mostLimit, int failures) {
        failed |= failures > 0;
        if (millis.isEmpty()) return;
        double[] sorted = millis.stream().mapToDouble(Long::doubleValue).sorted().toArray();
        double median = Medians.of(millis, Long::doubleValue);
        double most = sorted[sorted.length - 1];
        String limit = medianLimit == mostLimit ? text((double) mostLimit) : text((double) medianLimit) + ", max " + text((double) mostLimit);
        String remark = failures > 0 ? failures + " FAILED" : median > medianLimit || most > mostLimit ? "MISSED" : "";
        table.row(what, Integer.toString(millis.size()), text(sorted[0]), text(median), text(most), limit, remark);
    }

    private static String text(double millis) {
        return String.format(Locale.ROOT, "%.2f s", millis / 1000);
    }
}
