package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Three masters and three volume servers on {@code localhost}. Servers must be started and killed from a single thread.
 */
final class Cluster implements AutoCloseable {
    static final int SERVERS = 3;
    /**
     * Timeout for awaited conditions. It is generous because a cluster with a million volumes can take minutes to
     * start.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /** Exit codes of processes that were stopped deliberately. */
    private static final Set<Integer> EXPECTED_EXIT_CODES = Set.of(0, 128 + 9, 128 + 15);

    private static final Pattern NODE = Pattern.compile("localhost:[0-9]+\"");

    private final Deployment deployment;
    private final Path weed;
    private final TestDirectory directory;
    private final TextClient client;
    private final int maxVolumes;
    private final List<PortPair> masterPorts = new ArrayList<>();
    private final List<PortPair> volumePorts = new ArrayList<>();
    private final List<PortPair> filerPorts = new ArrayList<>();
    private final List<PortPair> s3Ports = new ArrayList<>();
    private final Map<String, ManagedProcess> processes = new HashMap<>();

    /**
     * Reserves ports for a cluster.
     *
     * @param maxVolumes maximum number of volumes per server; 0 for the default
     */
    Cluster(Deployment deployment, Path weed, TestDirectory directory, TextClient client, int maxVolumes) {
        this.deployment = deployment;
        this.weed = weed;
        this.directory = directory;
        this.client = client;
        this.maxVolumes = maxVolumes;
        for (int i = 0; i < SERVERS; i++) {
            masterPorts.add(PortPair.reserve());
            volumePorts.add(PortPair.reserve());
            filerPorts.add(PortPair.reserve());
            s3Ports.add(PortPair.reserve());
        }
    }

    /** Returns a master's host and port. */
    String master(int index) {
        return "localhost:" + masterPorts.get(index).http();
    }

    /** Returns a volume server's host and port. */
    String volume(int index) {
        return "localhost:" + volumePorts.get(index).http();
    }

    /** Returns an S3 gateway's host and port. */
    String s3(int index) {
        return "localhost:" + s3Ports.get(index).http();
    }

    List<ServerAddress> masters() {
        return masterPorts.stream()
                .map(ports -> ServerAddress.parse("localhost:" + ports.http()))
                .toList();
    }

    /** Starts all stopped processes without waiting for them. */
    void startAll() {
        for (int i = 0; i < SERVERS; i++) {
            if (deployment != Deployment.SIX) {
                List<String> server = new ArrayList<>(List.of(
                        "-master.ip=localhost",
                        "-master.port=" + masterPorts.get(i).http(),
                        "-dir=./" + i,
                        "-volume.port=" + volumePorts.get(i).http(),
                        "-master.peers=" + peers()));
                server.addAll(
                        deployment == Deployment.THREE
                                ? List.of("-volume.preStopSeconds=0")
                                : List.of(
                                        "-s3",
                                        "-s3.port=" + s3Ports.get(i).http(),
                                        "-filer.port=" + filerPorts.get(i).http(),
                                        "-master.defaultReplication=001"));
                start("server" + i, "server", server.toArray(new String[0]));
            } else {
                startMaster(i);
                List<String> volume = new ArrayList<>(List.of(
                        "-ip=localhost",
                        "-dir=./" + i,
                        "-port=" + volumePorts.get(i).http(),
                        "-mserver=" + peers(),
                        "-preStopSeconds=0"));
                if (maxVolumes > 0) volume.add("-max=" + maxVolumes);
                start("volume" + i, "volume", volume.toArray(new String[0]));
            }
        }
    }

    /** Starts the stopped masters of a six-process deployment without waiting for them. */
    void startMasters() {
        for (int i = 0; i < SERVERS; i++) startMaster(i);
    }

    private void startMaster(int index) {
        start(
                "master" + index,
                "master",
                "-ip=localhost",
                "-port=" + masterPorts.get(index).http(),
                "-mdir=./" + index,
                "-peers=" + peers());
    }

    /** Returns the process that hosts a master. */
    ManagedProcess masterProcess(int index) {
        return processes.get((deployment == Deployment.SIX ? "master" : "server") + index);
    }

    /** Kills all processes simultaneously. */
    void killAll() throws InterruptedException {
        for (ManagedProcess process : processes.values()) process.signal(Signal.KILL);
        for (ManagedProcess process : processes.values()) process.kill();
    }

    /** A condition that is polled until it holds. */
    interface Condition {
        boolean holds() throws InterruptedException;
    }

    /**
     * Waits up to 5 minutes for a condition to hold.
     *
     * @throws AssertionError on timeout, or if a server exits unexpectedly
     */
    void await(String what, Ticker ticker, Condition condition) throws InterruptedException {
        long startNanos = ticker.nanos();
        while (!condition.holds()) {
            if (ticker.since(startNanos).compareTo(TIMEOUT) > 0)
                throw new AssertionError("timed out after " + TIMEOUT + " waiting until: " + what);
            requireNoneFailed(what);
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void requireNoneFailed(String what) throws InterruptedException {
        for (Map.Entry<String, ManagedProcess> each : processes.entrySet()) {
            if (each.getValue().isAlive()) continue;
            int code = each.getValue().awaitExit(Await.MAX_TIMEOUT);
            if (EXPECTED_EXIT_CODES.contains(code)) continue;
            throw new AssertionError(each.getKey() + " exited unexpectedly with code " + code + " while waiting until: "
                    + what + "\n" + each.getValue().log().tail());
        }
    }

    /** Waits until a master accepts connections. Uses little CPU, so as not to slow down the master's startup. */
    void awaitOpen(int index) throws InterruptedException {
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), masterPorts.get(index).http());
        Await.until("the port of " + master(index) + " is open", Await.MAX_TIMEOUT, () -> {
            requireNoneFailed("the port is open");
            try (Socket socket = new Socket()) {
                socket.connect(address);
                return true;
            }
        });
    }

    int awaitLeader() throws InterruptedException {
        return Await.value("a leader is elected", Await.MAX_TIMEOUT, () -> {
            requireNoneFailed("a leader is elected");
            for (int i = 0; i < SERVERS; i++) {
                boolean isLeader = masterProcess(i).isAlive()
                        && client.text(master(i) + "/cluster/status").contains("\"IsLeader\":true");
                if (isLeader) return Optional.of(i);
            }
            return Optional.empty();
        });
    }

    /** Waits until every master reports all volume servers as connected. */
    void awaitHealthy() throws InterruptedException {
        for (int i = 0; i < SERVERS; i++) {
            String master = master(i);
            await(master + " lists all volume servers", Ticker.system(), () -> listsAllVolumeServers(master));
        }
    }

    private boolean listsAllVolumeServers(String master) throws InterruptedException {
        String tree;
        try {
            tree = client.text(master + "/dir/status");
        } catch (IOException e) {
            return false;
        }
        if (tree.contains("presumed")) return false;
        Set<String> nodes = new HashSet<>();
        Matcher found = NODE.matcher(tree);
        while (found.find()) nodes.add(found.group());
        return nodes.size() >= SERVERS;
    }

    private String peers() {
        return masterPorts.stream().map(ports -> "localhost:" + ports.http()).collect(Collectors.joining(","));
    }

    private void start(String name, String command, String... arguments) {
        ManagedProcess before = processes.get(name);
        if (before != null && before.isAlive()) return;
        processes.put(
                name,
                ManagedProcess.start(ProcessPlan.of(name, directory.path(), List.of(weed.toString(), command))
                        .withArguments(arguments)));
    }

    @Override
    public void close() {
        processes.values().forEach(ManagedProcess::close);
        for (List<PortPair> ports : List.of(masterPorts, volumePorts, filerPorts, s3Ports))
            ports.forEach(PortPair::close);
    }
}
