package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Polling;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three masters and three volume servers, which end with their workspace. Servers must be started and killed from a
 * single thread.
 */
final class Cluster {
    static final int SERVERS = 3;

    /** The pause between two rounds. */
    static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    static final byte[] CONTENT = new byte[1024];

    /** Timeout for awaited conditions. A cluster with a million volumes can take minutes to start. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Exit codes of processes that were stopped deliberately. */
    private static final Set<Integer> EXPECTED_EXIT_CODES = Set.of(0, 128 + 9, 128 + 15);

    final Deployment deployment;
    final Workspace workspace;
    final Curl curl;

    /** Runs background clients, which are interrupted when the workspace is closed. */
    final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private final List<Node> nodes;
    private final Map<String, ManagedProcess> processes = new HashMap<>();

    private record Node(
            InetSocketAddress master, InetSocketAddress volume, InetSocketAddress filer, InetSocketAddress s3) {}

    Cluster(Deployment deployment, Workspace workspace) throws IOException {
        this.deployment = deployment;
        this.workspace = workspace;
        this.curl = new Curl(Files.write(workspace.resolve("file"), CONTENT));
        this.nodes = Stream.generate(() ->
                        new Node(workspace.reserve(), workspace.reserve(), workspace.reserve(), workspace.reserve()))
                .limit(SERVERS)
                .toList();
        workspace.own(threads::shutdownNow);
    }

    InetSocketAddress master(int index) {
        return nodes.get(index).master;
    }

    InetSocketAddress volume(int index) {
        return nodes.get(index).volume;
    }

    InetSocketAddress s3(int index) {
        return nodes.get(index).s3;
    }

    List<ServerAddress> masters() {
        return nodes.stream()
                .map(node -> ServerAddress.parse(HttpFiles.hostPort(node.master)))
                .toList();
    }

    /** Connects a Kelp client that knows all masters. */
    KelpClient connect() {
        return workspace.own(KelpClient.connect(ClientOptions.of(masters())));
    }

    /** Starts all stopped processes without waiting for them. The flags are for separate volume servers. */
    void startAll(String... volumeFlags) {
        for (int i = 0; i < SERVERS; i++) {
            Node node = nodes.get(i);
            if (deployment == Deployment.SIX) {
                startMaster(i);
                start(plan(
                                "volume",
                                i,
                                "-dir=./" + i,
                                "-port=" + node.volume.getPort(),
                                "-mserver=" + peers(),
                                "-preStopSeconds=0")
                        .withArguments(volumeFlags));
                continue;
            }
            ProcessPlan server = plan(
                    "server",
                    i,
                    "-dir=./" + i,
                    "-master.port=" + node.master.getPort(),
                    "-volume.port=" + node.volume.getPort(),
                    "-master.peers=" + peers());
            start(
                    deployment == Deployment.THREE
                            ? server.withArguments("-volume.preStopSeconds=0")
                            : server.withArguments(
                                    "-s3",
                                    "-s3.port=" + node.s3.getPort(),
                                    "-filer.port=" + node.filer.getPort(),
                                    "-master.defaultReplication=001"));
        }
    }

    /** Starts the stopped masters of a six-process deployment without waiting for them. */
    void startMasters() {
        for (int i = 0; i < SERVERS; i++) startMaster(i);
    }

    private void startMaster(int index) {
        start(plan("master", index, "-port=" + master(index).getPort(), "-mdir=./" + index, "-peers=" + peers()));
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

    /** A condition that is polled until it holds. A failed request counts as false. */
    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /**
     * Waits up to 5 minutes for a condition to hold.
     *
     * @throws AssertionError on timeout, or if a server exits unexpectedly
     */
    void await(String what, Condition condition) throws InterruptedException {
        boolean isMet = new Polling(Ticker.system(), TIMEOUT, POLL_INTERVAL).until(() -> {
            if (holds(condition)) return true;
            requireNoneFailed(what);
            return false;
        });
        if (!isMet) throw new AssertionError("timed out after " + TIMEOUT + " waiting until: " + what);
    }

    static boolean holds(Condition condition) throws InterruptedException {
        try {
            return condition.holds();
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits until the client has stored a file, and returns the seconds since the given time. */
    double awaitWrite(KelpClient client, long startNanos) throws InterruptedException {
        await("a file is stored", () -> {
            client.put(NewFile.of(CONTENT), Placement.DEFAULT);
            return true;
        });
        return Run.secondsSince(startNanos);
    }

    /** Waits until curl has stored a file through a master, and returns the seconds since the given time. */
    double awaitWrite(int master, long startNanos) throws InterruptedException {
        await("a file is stored", () -> curl.write(master(master)));
        return Run.secondsSince(startNanos);
    }

    private void requireNoneFailed(String what) throws InterruptedException {
        for (ManagedProcess process : processes.values()) {
            if (process.isAlive()) continue;
            int code = process.awaitExit(Await.MAX_TIMEOUT);
            if (EXPECTED_EXIT_CODES.contains(code)) continue;
            throw new AssertionError(process.plan().name() + " exited unexpectedly with code " + code
                    + " while waiting until: " + what + "\n" + process.log().tail());
        }
    }

    int awaitLeader() throws InterruptedException {
        return Await.value("a leader is elected", Await.MAX_TIMEOUT, () -> {
            requireNoneFailed("a leader is elected");
            for (int i = 0; i < SERVERS; i++) {
                if (masterProcess(i).isAlive() && get(i, "/cluster/status").contains("\"IsLeader\":true"))
                    return Optional.of(i);
            }
            return Optional.empty();
        });
    }

    /** Waits until every master reports all volume servers as connected. */
    void awaitHealthy() throws InterruptedException {
        for (int i = 0; i < SERVERS; i++) {
            int master = i;
            await("master " + i + " lists all volume servers", () -> {
                String tree = get(master, "/dir/status");
                return !tree.contains("presumed")
                        && nodes.stream().allMatch(node -> tree.contains(HttpFiles.hostPort(node.volume) + "\""));
            });
        }
    }

    /** Returns a master's response to a GET request. */
    String get(int master, String target) throws IOException, InterruptedException {
        return new String(workspace.http().get(master(master), target), StandardCharsets.UTF_8);
    }

    private String peers() {
        return masters().stream().map(ServerAddress::http).collect(Collectors.joining(","));
    }

    private ProcessPlan plan(String command, int index, String... flags) {
        return workspace.weed(command + index, command, "-ip=" + Workspace.HOST).withArguments(flags);
    }

    private void start(ProcessPlan plan) {
        ManagedProcess before = processes.get(plan.name());
        if (before == null || !before.isAlive()) processes.put(plan.name(), workspace.start(plan));
    }

    /** Process layout for three masters and three volume servers. */
    enum Deployment {
        /**
         * Separate {@code weed master} and {@code weed volume} processes: killing a master leaves all volume servers
         * running.
         */
        SIX("six processes"),
        /** {@code weed server}: a master and a volume server share a process and are killed together. */
        THREE("three processes"),

        /** {@code weed server -s3}: each process also has a filer and an S3 gateway. */
        S3("three S3 nodes");

        final String label;

        Deployment(String label) {
            this.label = label;
        }
    }
}
