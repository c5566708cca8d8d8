package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Three real masters and many simulated volume servers, with repeated fault injection. Not thread-safe. */
final class LargeCluster {
    /**
     * Additional settle time per volume, so that the follower masters, including the one that just restarted, are ready
     * to take over.
     */
    private static final Duration SETTLE_TIME_PER_VOLUME = Duration.ofNanos(25_000);

    private static final double CONVERGENCE_SECONDS = 10;
    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +[0-9]+ +([0-9]+)");

    private final Cluster cluster;
    private final Run run;
    private final Ticker ticker = Ticker.system();
    private final String label;
    private final int servers;
    private final int volumes;
    private final KelpClient client;
    private final SimulatedVolumeServers simulated;
    private final long idleBytes;

    /** Starts the masters and the simulated servers, and waits until all volumes are registered. */
    LargeCluster(Run run, Cluster cluster, int servers, int volumes) throws Exception {
        this.run = run;
        this.cluster = cluster;
        this.servers = servers;
        this.volumes = volumes / servers * servers;
        this.label = String.format(Locale.ROOT, "%,d servers, %,d volumes, ", servers, this.volumes);
        cluster.startMasters();
        this.idleBytes = liveBytes(cluster.masterProcess(cluster.awaitLeader()));
        this.simulated = cluster.workspace.own(
                new SimulatedVolumeServers(cluster.masters(), servers, volumes / servers, ticker));
        this.client = cluster.connect();
        run.time(label + "first registration", this::awaitConverged);
    }

    /** Measures the given parts. Those that take long to recover from run for at most three rounds. */
    void measure(List<String> parts, int rounds) throws Exception {
        int few = Math.min(rounds, 3);
        if (parts.contains("leader")) repeat(rounds, this::killLeader);
        if (parts.contains("rack")) repeat(few, this::killRack);
        if (parts.contains("reconnect")) repeat(few, this::reconnectAll);
        if (parts.contains("restart")) repeat(few, this::restartAll);
        if (!parts.contains("idle")) return;
        run.record(label + "leader CPU when idle, in cores", Unit.RATIO, idleShare())
                .atMost(0.05);
        run.record(label + "leader memory per volume replica", Unit.BYTES, bytesPerReplica())
                .atMost(600);
    }

    private void repeat(int rounds, Run.Step outage) throws Exception {
        for (int i = 0; i < rounds; i++) {
            Failover.calibrate(run);
            outage.run();
        }
    }

    /**
     * Waits until all servers are connected to the leader and every master can look up the last volume.
     *
     * @return the leader's index
     */
    private int awaitConverged() throws InterruptedException {
        int leader = awaitConnected();
        for (int i = 0; i < Cluster.SERVERS; i++) {
            int master = i;
            cluster.await("master " + i + " finds volume " + volumes, () -> isFound(master, volumes));
        }
        return leader;
    }

    /** Waits until all servers are connected to the current leader. */
    private int awaitConnected() throws InterruptedException {
        cluster.await(
                "all servers are connected to one master",
                () -> cluster.masters().stream().anyMatch(this::hasAll));
        return cluster.masters()
                .indexOf(cluster.masters().stream()
                        .filter(this::hasAll)
                        .findFirst()
                        .orElseThrow());
    }

    private boolean hasAll(ServerAddress master) {
        return simulated.connectedTo(master) == servers;
    }

    private boolean isFound(int master, int volume) throws InterruptedException {
        return Cluster.holds(
                () -> cluster.get(master, "/dir/lookup?volumeId=" + volume).contains("\"url\""));
    }

    /** Kills the leader. */
    private void killLeader() throws Exception {
        String name = "leader killed";
        int leader = settledLeader();
        Lookups probe = lookups((leader + 1) % Cluster.SERVERS);
        long[] before = new long[Cluster.SERVERS];
        for (int i = 0; i < Cluster.SERVERS; i++) before[i] = cpuMillis(i);
        ManagedProcess process = cluster.masterProcess(leader);
        long startNanos = ticker.nanos();
        process.kill();
        recordWrite(name, startNanos).eachAtMost(1).atMost(0.5);
        int next = awaitConnected();
        recordConvergence(name, startNanos, next, before[next]);
        probe.stop(run, label + name + ", lookups during the outage");
        cluster.startMasters();
    }

    /**
     * Kills the servers in one rack and restarts them afterwards. The failure counts as detected once lookups of the
     * rack's volumes fail on the leader.
     */
    private void killRack() throws Exception {
        String name = "rack of " + simulated.firstRackServers() + " killed";
        int leader = settledLeader();
        Lookups probe = lookups((leader + 1) % Cluster.SERVERS);
        long before = cpuMillis(leader);
        long startNanos = ticker.nanos();
        simulated.killRack();
        recordWrite(name, startNanos).eachAtMost(2).atMost(1);
        cluster.await(
                "the rack's volumes are gone",
                () -> !isFound(leader, 1) && !isFound(leader, simulated.lastVolumeOfFirstRack()));
        recordConvergence(name, startNanos, leader, before);
        probe.stop(run, label + name + ", lookups during the outage");
        simulated.startRack();
    }

    /** Drops the connections of all volume servers, which then reconnect simultaneously. No lookups are sent. */
    private void reconnectAll() throws Exception {
        String name = "all servers killed and restarted";
        int leader = settledLeader();
        simulated.killAll();
        long before = cpuMillis(leader);
        long startNanos = ticker.nanos();
        simulated.startAll();
        recordWrite(name, startNanos).eachAtMost(CONVERGENCE_SECONDS);
        int next = awaitConnected();
        if (next != leader) System.out.println("The leader has changed");
        recordConvergence(name, startNanos, next, next == leader ? before : 0);
    }

    /** Kills all servers and masters, and restarts them simultaneously. */
    private void restartAll() throws Exception {
        String name = "all servers and masters killed and restarted";
        settledLeader();
        simulated.killAll();
        cluster.killAll();
        long startNanos = ticker.nanos();
        cluster.startMasters();
        simulated.startAll();
        recordWrite(name, startNanos).eachAtMost(CONVERGENCE_SECONDS);
        recordConvergence(name, startNanos, awaitConverged(), 0);
    }

    private int settledLeader() throws InterruptedException, KelpException {
        awaitConverged();
        Thread.sleep(Cluster.SETTLE_TIME.plus(SETTLE_TIME_PER_VOLUME.multipliedBy(volumes)));
        int leader = awaitConverged();
        client.put(NewFile.of(Cluster.CONTENT), Placement.DEFAULT);
        return leader;
    }

    private Lookups lookups(int master) {
        return new Lookups(cluster, master, Integer.toString(volumes), simulated.lastAddress());
    }

    /** Waits for the next write, and records the time since the failure. */
    private Figure recordWrite(String name, long startNanos) throws InterruptedException {
        return run.record(
                label + name + ", time to next write (Kelp client)",
                Unit.SECONDS,
                cluster.awaitWrite(client, startNanos));
    }

    /** Records the time and the leader's resources that it took until its topology was complete again. */
    private void recordConvergence(String name, long startNanos, int leader, long cpuBefore) throws IOException {
        run.record(
                        label + name + ", time until the leader's topology converges",
                        Unit.SECONDS,
                        Run.secondsSince(startNanos))
                .eachAtMost(CONVERGENCE_SECONDS);
        run.record(
                        label + name + ", leader CPU time until convergence",
                        Unit.SECONDS,
                        (cpuMillis(leader) - cpuBefore) / 1e3)
                .eachAtMost(CONVERGENCE_SECONDS);
        run.megabytes(
                label + name + ", peak leader memory",
                cluster.masterProcess(leader).status().peakResidentBytes());
    }

    private long cpuMillis(int master) throws IOException {
        return cluster.masterProcess(master).status().cpuTime().toMillis();
    }

    /** Returns the leader's memory use per volume replica: its live heap, minus that of a master without volumes. */
    private double bytesPerReplica() throws IOException, InterruptedException {
        return (double) (liveBytes(cluster.masterProcess(awaitConverged())) - idleBytes) / volumes;
    }

    /** Returns the fraction of a core that the leader uses when it handles only heartbeats. */
    private double idleShare() throws IOException, InterruptedException, KelpException {
        int leader = settledLeader();
        long before = cpuMillis(leader);
        long startNanos = ticker.nanos();
        Thread.sleep(IDLE);
        return (double) (cpuMillis(leader) - before) / ticker.since(startNanos).toMillis();
    }

    /** Returns the total size of the process's live objects, in bytes. */
    private static long liveBytes(ManagedProcess process) throws IOException, InterruptedException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(process.pid()),
                "GC.class_histogram");
        Process probe = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        probe.waitFor();
        Matcher total = TOTAL.matcher(text);
        if (!total.find())
            throw new IOException(String.join(" ", command) + " printed "
                    + text.lines().findFirst().orElse("nothing"));
        return Long.parseLong(total.group(1));
    }
}
