package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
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
final class LargeCluster implements AutoCloseable {
    private static final byte[] CONTENT = new byte[1024];
    /** Time to let the cluster settle between two injected failures. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);
    /**
     * Additional settle time per volume, so that the follower masters, including the one that just restarted, are ready
     * to take over.
     */
    private static final Duration SETTLE_TIME_PER_VOLUME = Duration.ofNanos(25_000);

    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +[0-9]+ +([0-9]+)");

    private final Cluster cluster;
    private final TextClient http;
    private final Ticker ticker;
    private final int servers;
    private final int volumes;
    private final KelpClient client;
    private final SimulatedVolumeServers simulated;
    private final long idleBytes;

    /**
     * Measurements for one failure.
     *
     * @param writeMillis time from the failure until a new Kelp client write succeeded
     * @param convergenceMillis time until the leader knew which servers were up
     * @param cpuMillis CPU time that the leader used until convergence
     * @param residentBytes the leader's peak resident memory
     * @param lookups number of lookups of an unaffected volume on a surviving master
     */
    record Outage(
            long writeMillis,
            long convergenceMillis,
            long cpuMillis,
            long residentBytes,
            long lookups,
            long failedLookups) {}

    private LargeCluster(Cluster cluster, TextClient http, Ticker ticker, int servers, int volumes)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.http = http;
        this.ticker = ticker;
        this.servers = servers;
        this.volumes = volumes / servers * servers;
        this.idleBytes = liveBytes(cluster.masterProcess(cluster.awaitLeader()));
        this.simulated = new SimulatedVolumeServers(cluster.masters(), servers, volumes / servers, ticker);
        this.client = KelpClient.connect(ClientOptions.of(cluster.masters()));
    }

    /** Starts the cluster and blocks until every master knows all volumes. */
    static LargeCluster start(
            Path weed, TestDirectory directory, TextClient http, Ticker ticker, int servers, int volumes)
            throws IOException, InterruptedException {
        Cluster masters = new Cluster(Deployment.SIX, weed, directory, http, 0);
        LargeCluster cluster;
        try {
            masters.startMasters();
            cluster = new LargeCluster(masters, http, ticker, servers, volumes);
        } catch (Throwable e) {
            masters.close();
            throw e;
        }
        try {
            long startNanos = ticker.nanos();
            cluster.awaitConverged();
            System.out.printf(
                    "%s registered after %.1f s%n",
                    cluster.describe(), ticker.since(startNanos).toMillis() / 1000.0);
        } catch (Throwable e) {
            cluster.close();
            throw e;
        }
        return cluster;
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
            await("master " + i + " finds volume " + volumes, () -> isFound(master, volumes));
        }
        return leader;
    }

    /** Waits until all servers are connected to the current leader. */
    private int awaitConnected() throws InterruptedException {
        await(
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

    private boolean isFound(int master, int volume) {
        try {
            return http.text(cluster.master(master) + "/dir/lookup?volumeId=" + volume)
                    .contains("\"url\"");
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void await(String what, Cluster.Condition condition) throws InterruptedException {
        cluster.await(what, ticker, condition);
    }

    /** Kills the leader. */
    Outage killLeader() throws Exception {
        int leader = settledLeader();
        Lookups probe = lookups((leader + 1) % Cluster.SERVERS);
        long[] before = new long[Cluster.SERVERS];
        for (int i = 0; i < Cluster.SERVERS; i++) before[i] = cpuMillis(i);
        ManagedProcess process = cluster.masterProcess(leader);
        long startNanos = ticker.nanos();
        process.kill();
        long writeMillis = awaitWrite(startNanos);
        int next = awaitConnected();
        Outage outage = outage(startNanos, writeMillis, next, before[next], probe);
        cluster.startMasters();
        return outage;
    }

    /**
     * Kills the servers in one rack and restarts them afterwards. The failure counts as detected once lookups of the
     * rack's volumes fail on the leader.
     */
    Outage killRack() throws Exception {
        int leader = settledLeader();
        Lookups probe = lookups((leader + 1) % Cluster.SERVERS);
        long before = cpuMillis(leader);
        long startNanos = ticker.nanos();
        simulated.killRack();
        long writeMillis = awaitWrite(startNanos);
        await(
                "the rack's volumes are gone",
                () -> !isFound(leader, 1) && !isFound(leader, simulated.lastVolumeOfFirstRack()));
        Outage outage = outage(startNanos, writeMillis, leader, before, probe);
        simulated.startRack();
        return outage;
    }

    /** Drops the connections of all volume servers, which then reconnect simultaneously. No lookups are sent. */
    Outage reconnectAll() throws Exception {
        int leader = settledLeader();
        simulated.killAll();
        long before = cpuMillis(leader);
        long startNanos = ticker.nanos();
        simulated.startAll();
        long writeMillis = awaitWrite(startNanos);
        int next = awaitConnected();
        if (next != leader) System.out.println("The leader has changed");
        return outage(startNanos, writeMillis, next, next == leader ? before : 0, null);
    }

    /** Kills all servers and masters, and restarts them simultaneously. */
    Outage restartAll() throws Exception {
        settledLeader();
        simulated.killAll();
        cluster.killAll();
        long startNanos = ticker.nanos();
        cluster.startMasters();
        simulated.startAll();
        long writeMillis = awaitWrite(startNanos);
        return outage(startNanos, writeMillis, awaitConverged(), 0, null);
    }

    private int settledLeader() throws InterruptedException, KelpException {
        awaitConverged();
        Thread.sleep(SETTLE_TIME.plus(SETTLE_TIME_PER_VOLUME.multipliedBy(volumes)));
        int leader = awaitConverged();
        client.put(NewFile.of(CONTENT), Placement.DEFAULT);
        return leader;
    }

    private Lookups lookups(int master) {
        return Lookups.start(http, cluster.master(master), Integer.toString(volumes), simulated.lastAddress());
    }

    private long awaitWrite(long startNanos) throws InterruptedException {
        await("a file is stored", this::tryWrite);
        return ticker.since(startNanos).toMillis();
    }

    private boolean tryWrite() {
        try {
            client.put(NewFile.of(CONTENT), Placement.DEFAULT);
            return true;
        } catch (KelpException e) {
            return false;
        }
    }

    private Outage outage(long startNanos, long writeMillis, int leader, long cpuBefore, Lookups probe)
            throws IOException, InterruptedException {
        long convergenceMillis = ticker.since(startNanos).toMillis();
        long cpuMillis = cpuMillis(leader) - cpuBefore;
        long residentBytes = cluster.masterProcess(leader).status().peakResidentBytes();
        if (probe != null) probe.stop();
        return new Outage(
                writeMillis,
                convergenceMillis,
                cpuMillis,
                residentBytes,
                probe == null ? 0 : probe.sent(),
                probe == null ? 0 : probe.failed());
    }

    private long cpuMillis(int master) throws IOException {
        return cluster.masterProcess(master).status().cpuTime().toMillis();
    }

    /** Returns the leader's memory use per volume replica: its live heap, minus that of a master without volumes. */
    double bytesPerReplica() throws IOException, InterruptedException {
        return (double) (liveBytes(cluster.masterProcess(awaitConverged())) - idleBytes) / volumes;
    }

    /** Returns the fraction of a core that the leader uses when it handles only heartbeats. */
    double idleShare() throws IOException, InterruptedException, KelpException {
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

    /** Returns the number of servers in a rack. */
    int rack() {
        return simulated.firstRackServers();
    }

    String describe() {
        return String.format(Locale.ROOT, "%,d servers, %,d volumes", servers, volumes);
    }

    @Override
    public void close() {
        client.close();
        simulated.close();
        cluster.close();
    }
}
