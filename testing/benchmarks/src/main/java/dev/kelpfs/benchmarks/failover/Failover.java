package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.failover.Cluster.Deployment;
import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.Ticker;
import java.util.List;

/**
 * Measures cluster startup, leader failover and restart times. The parts need different numbers of rounds and cannot
 * share a cluster, so each part repeats itself instead of taking turns with the others.
 */
public final class Failover implements Scenario {
    /** Target for the time from the start of a cluster to its first write. */
    static final double START_SECONDS = 6;

    private static final int CALIBRATION_STEPS = 200_000_000;

    /** Stored so that the compiler cannot eliminate the calibration workload. */
    private static long calibrationState = 1;

    private final int rounds;
    private final int fresh;
    private final int servers;
    private final int volumes;
    private final int restarts;
    private final String form;
    private final List<String> parts;

    /** Reads the options, which testing/benchmarks/README.md describes. */
    public Failover(Options options) {
        rounds = options.number("rounds", 30, 0, 1_000);
        fresh = options.number("fresh", 3, 0, 100);
        servers = options.number("servers", 0, 0, 10_000);
        volumes = options.number("volumes", 1_000, servers, servers == 0 ? 10_000 : 10_000_000);
        restarts = options.number("restarts", 3, 1, 100);
        form = options.choice("form", "all", "three", "six", "s3");
        parts = options.only("leader", "rack", "reconnect", "restart", "idle");
    }

    @Override
    public void prepare(Run run) {
        // Warm up the JIT compiler.
        compute();
        if (servers > 0) {
            addPart(
                    run,
                    Deployment.SIX,
                    cluster -> new LargeCluster(run, cluster, servers, volumes).measure(parts, rounds));
            return;
        }
        for (Deployment deployment : Deployment.values()) {
            if (!form.equals("all") && !form.equalsIgnoreCase(deployment.name())) continue;
            if (deployment == Deployment.S3) {
                addPart(run, deployment, cluster -> new S3Failovers(run, cluster).measure(rounds));
                continue;
            }
            for (int i = 0; i < fresh; i++) addPart(run, deployment, cluster -> firstIds(run, cluster));
            if (rounds > 0) addPart(run, deployment, cluster -> new LeaderFailovers(run, cluster).measure(rounds));
        }
        if (volumes > 0) addPart(run, Deployment.SIX, cluster -> ManyVolumes.measure(run, cluster, volumes, restarts));
    }

    private interface Part {
        void measure(Cluster cluster) throws Exception;
    }

    /** Adds a part that gets its own cluster, with empty directories and no process started. */
    private static void addPart(Run run, Deployment deployment, Part part) {
        run.afterRounds(() -> {
            try (Workspace workspace = run.workspace().nested()) {
                calibrate(run);
                part.measure(new Cluster(deployment, workspace));
            }
        });
    }

    /** Times the first assign request to each of two masters. It is sent as soon as the port is open, and only once. */
    private static void firstIds(Run run, Cluster cluster) throws Exception {
        long startNanos = Ticker.system().nanos();
        cluster.startAll();
        List<String> replications = List.of("", "001");
        Run.inParallel(replications.size(), i -> firstId(run, cluster, 1 + i, replications.get(i), startNanos));
    }

    private static void firstId(Run run, Cluster cluster, int master, String replication, long startNanos)
            throws InterruptedException {
        new Endpoint(cluster.masterProcess(master), cluster.master(master)).awaitOpen();
        boolean isAssigned = cluster.curl
                .assign(cluster.master(master), replication.isEmpty() ? "" : "?replication=" + replication)
                .isPresent();
        String name = cluster.deployment.label + ", empty directories, time to first id"
                + (replication.isEmpty() ? "" : " with replication " + replication);
        run.record(name, Unit.SECONDS, Run.secondsSince(startNanos))
                .addFailures(isAssigned ? 0 : 1)
                .eachAtMost(START_SECONDS);
    }

    /**
     * Times a fixed single-core computation. A virtual machine's speed can vary by a factor of two within minutes, so
     * two runs are comparable only if it took a similar time in both.
     */
    static void calibrate(Run run) throws Exception {
        run.time("calibration workload", Failover::compute);
    }

    private static void compute() {
        long state = calibrationState;
        // Each step depends on the previous one, so that the compiler cannot shorten the loop.
        for (int i = 0; i < CALIBRATION_STEPS; i++) state = Long.rotateLeft(state * 0x9e3779b97f4a7c15L, 31) ^ i;
        calibrationState = state;
    }
}
