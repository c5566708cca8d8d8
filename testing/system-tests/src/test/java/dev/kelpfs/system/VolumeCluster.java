package dev.kelpfs.system;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One master and several volume servers, running in separate processes that can be killed and restarted on the same
 * ports.
 */
final class VolumeCluster implements AutoCloseable {
    static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final String HOST = "127.0.0.1";

    private final TestDirectory directory;
    private final HttpFiles http;
    private final PortPair masterPorts = PortPair.reserve();
    private final List<Server> servers = new ArrayList<>();
    private @Nullable ManagedProcess master;
    private @Nullable Filer filer;
    private String serverHost = HOST;
    private Optional<Path> masterHostsFile = Optional.empty();

    /** A volume server in the cluster. */
    final class Server {
        private final String name;
        private final String rack;
        private final PortPair ports = PortPair.reserve();
        private @Nullable ManagedProcess process;

        private Server(String name, String rack) {
            this.name = name;
            this.rack = rack;
        }

        /** Returns the host and port, as listed by the master. */
        String address() {
            return serverHost + ":" + ports.http();
        }

        int grpcPort() {
            return ports.grpc();
        }

        Path data() {
            return directory.resolve(name);
        }

        ManagedProcess process() {
            if (process == null) throw new IllegalStateException(name + " is not started");
            return process;
        }

        /** Pauses the server with SIGSTOP. */
        void hang() throws InterruptedException {
            VolumeCluster.hang(process());
        }

        void resume() {
            process().signal(Signal.CONT);
        }

        /** Starts the server and waits until it is healthy and registered with the master. */
        void start() throws InterruptedException {
            ManagedProcess started = ManagedProcess.start(WeedLauncher.plan(
                    name,
                    directory.path(),
                    List.of(
                            "volume",
                            "-ip=" + serverHost,
                            "-ip.bind=" + HOST,
                            "-port=" + ports.http(),
                            "-dir=" + data(),
                            "-rack=" + rack,
                            "-max=100",
                            "-mserver=" + master(),
                            "-preStopSeconds=0")));
            process = started;
            started.awaitUntil(
                    name + " is healthy",
                    TIMEOUT,
                    () -> http.get(address() + "/healthz").status() == 200);
            started.awaitUntil(
                    name + " is registered",
                    TIMEOUT,
                    () -> http.get(master() + "/dir/status").text().contains(address()));
        }
    }

    /** A filer in the cluster, with its metadata on disk. */
    final class Filer {
        private final PortPair ports = PortPair.reserve();
        private @Nullable ManagedProcess process;

        String address() {
            return HOST + ":" + ports.http();
        }

        void kill() throws InterruptedException {
            if (process != null) process.kill();
        }

        /** Starts the filer and waits until it is healthy. */
        void start() throws InterruptedException {
            ManagedProcess started = ManagedProcess.start(WeedLauncher.plan(
                    "filer",
                    directory.path(),
                    List.of(
                            "filer",
                            "-ip=" + HOST,
                            "-port=" + ports.http(),
                            "-defaultStoreDir=" + directory.resolve("names"),
                            "-master=" + master())));
            process = started;
            started.awaitUntil(
                    "the filer is healthy",
                    TIMEOUT,
                    () -> http.get(address() + "/healthz").status() == 200);
        }
    }

    /** Pauses a process and waits until all its threads have stopped. */
    static void hang(ManagedProcess process) throws InterruptedException {
        process.signal(Signal.STOP);
        Path tasks = Path.of("/proc", Long.toString(process.pid()), "task");
        Await.until("process " + process.pid() + " is stopped", TIMEOUT, () -> {
            try (Stream<Path> all = Files.list(tasks)) {
                return all.allMatch(VolumeCluster::isStopped);
            }
        });
    }

    private static boolean isStopped(Path task) {
        try {
            return Files.readString(task.resolve("status")).contains("State:\tT");
        } catch (IOException e) {
            return true;
        }
    }

    VolumeCluster(TestDirectory directory, HttpFiles http) {
        this.directory = directory;
        this.http = http;
    }

    /**
     * Starts the master.
     *
     * @param flags flags in addition to those for its address and directory
     */
    void startMaster(String... flags) throws InterruptedException {
        List<String> arguments = new ArrayList<>(
                List.of("master", "-ip=" + HOST, "-port=" + masterPorts.http(), "-mdir=" + directory.resolve("mdir")));
        arguments.addAll(List.of(flags));
        ProcessPlan plan = WeedLauncher.plan("master", directory.path(), arguments);
        ManagedProcess started = ManagedProcess.start(masterHostsFile
                .map(file -> WeedLauncher.withJavaOption(plan, "-Djdk.net.hosts.file=" + file))
                .orElse(plan));
        master = started;
        started.awaitUntil(
                "the master is healthy",
                TIMEOUT,
                () -> http.get(master() + "/cluster/healthz").status() == 200);
    }

    /** Makes the volume servers advertise {@code localhost}, which the master looks up in this file. Call it first. */
    void resolveServersWith(Path hostsFile) {
        serverHost = "localhost";
        masterHostsFile = Optional.of(hostsFile);
    }

    int masterGrpcPort() {
        return masterPorts.grpc();
    }

    Filer startFiler() throws InterruptedException {
        Filer created = new Filer();
        filer = created;
        created.start();
        return created;
    }

    Server startServer(String name, String rack) throws InterruptedException {
        Server server = new Server(name, rack);
        servers.add(server);
        server.start();
        return server;
    }

    String master() {
        return HOST + ":" + masterPorts.http();
    }

    ManagedProcess masterProcess() {
        if (master == null) throw new IllegalStateException("the master is not started");
        return master;
    }

    /** Returns the server with the given address. */
    Server at(String address) {
        return servers.stream()
                .filter(server -> server.address().equals(address))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("no server at " + address));
    }

    /** Returns the locations of a volume according to the master. */
    List<String> locations(Object volume) throws IOException, InterruptedException {
        JsonNode json = http.get(master() + "/dir/lookup?volumeId=" + volume).json();
        List<String> urls = new ArrayList<>();
        json.path("locations").forEach(location -> urls.add(location.path("url").asString()));
        return urls;
    }

    /** Assigns a file id; returns empty on 503. */
    Optional<HttpFiles.Assignment> tryAssign(String replication) throws IOException, InterruptedException {
        return http.tryAssign(master(), "?replication=" + replication);
    }

    @Override
    public void close() {
        if (filer != null) {
            if (filer.process != null) filer.process.close();
            filer.ports.close();
        }
        for (Server server : servers) {
            if (server.process != null) server.process.close();
            server.ports.close();
        }
        if (master != null) master.close();
        masterPorts.close();
    }
}
