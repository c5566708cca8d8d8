package dev.kelpfs.system;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Three masters and three volume servers on one machine, run as three {@code weed server} processes with the same peer
 * list. More masters can be added.
 */
final class MasterCluster implements AutoCloseable {
    static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final int INITIAL_MASTERS = 3;
    /** Large, because clients create many collections and a server may have to take over from another. */
    private static final int MAX_VOLUMES = 1000;

    private final TestDirectory directory;
    private final HttpFiles http;
    private final int preStopSeconds;
    private final List<PortPair> masterPorts = new CopyOnWriteArrayList<>();
    private final List<PortPair> volumePorts = new ArrayList<>();
    private final List<Optional<ManagedProcess>> processes = new ArrayList<>();

    MasterCluster(TestDirectory directory, HttpFiles http) {
        this(directory, http, 0);
    }

    /**
     * Creates a cluster.
     *
     * @param preStopSeconds how long volume servers keep serving after SIGTERM
     */
    MasterCluster(TestDirectory directory, HttpFiles http, int preStopSeconds) {
        this.preStopSeconds = preStopSeconds;
        this.directory = directory;
        this.http = http;
        for (int i = 0; i < INITIAL_MASTERS; i++) {
            masterPorts.add(PortPair.reserve());
            volumePorts.add(PortPair.reserve());
            processes.add(Optional.empty());
        }
    }

    /** Starts one server without waiting. */
    void start(int index) {
        String peers = masterPorts.stream()
                .limit(INITIAL_MASTERS)
                .map(ports -> "localhost:" + ports.http())
                .collect(Collectors.joining(","));
        processes.set(
                index,
                Optional.of(ManagedProcess.start(WeedLauncher.plan(
                        "server" + index,
                        directory.path(),
                        List.of(
                                "server",
                                "-master.ip=localhost",
                                "-master.port=" + masterPorts.get(index).http(),
                                "-dir=./" + index,
                                "-volume.port=" + volumePorts.get(index).http(),
                                "-master.peers=" + peers,
                                "-volume.preStopSeconds=" + preStopSeconds,
                                "-volume.max=" + MAX_VOLUMES)))));
    }

    void startAll() {
        for (int i = 0; i < INITIAL_MASTERS; i++) start(i);
    }

    ManagedProcess process(int index) {
        return processes.get(index).orElseThrow();
    }

    /** Returns a master's host and port. */
    String master(int index) {
        return "localhost:" + masterPorts.get(index).http();
    }

    /** Returns the host and port of every master. Thread-safe. */
    List<String> masters() {
        return masterPorts.stream().map(ports -> "localhost:" + ports.http()).toList();
    }

    String volume(int index) {
        return "localhost:" + volumePorts.get(index).http();
    }

    /** Returns the number of masters. */
    int size() {
        return masterPorts.size();
    }

    /**
     * Starts an additional master with an empty directory and the first master in {@code -peers}, and returns its index
     * without waiting.
     */
    int startAnother() {
        int index = masterPorts.size();
        masterPorts.add(PortPair.reserve());
        processes.add(Optional.of(ManagedProcess.start(WeedLauncher.plan(
                "master" + index,
                directory.path(),
                List.of(
                        "master",
                        "-ip=localhost",
                        "-port=" + masterPorts.get(index).http(),
                        "-mdir=./" + index,
                        "-peers=" + master(0) + "," + master(index))))));
        return index;
    }

    /** Deletes a stopped master's state, but not the volumes stored next to it. */
    void wipe(int index) throws IOException {
        Path state = directory.resolve(index + "/m" + masterPorts.get(index).http());
        try (Stream<Path> files = Files.walk(state)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }

    /** Returns the master that reports itself as leader, or empty if there is none. */
    Optional<Integer> leader() throws InterruptedException {
        for (int i = 0; i < size(); i++) {
            try {
                JsonNode status = http.get(master(i) + "/cluster/status").json();
                if (status.path("IsLeader").asBoolean(false)) return Optional.of(i);
            } catch (IOException e) {
                continue;
            }
        }
        return Optional.empty();
    }

    /** Waits for a leader. */
    int awaitLeader() throws InterruptedException {
        return Await.value("a leader is elected", TIMEOUT, this::leader);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.ifPresent(ManagedProcess::close));
        masterPorts.forEach(PortPair::close);
        volumePorts.forEach(PortPair::close);
    }
}
