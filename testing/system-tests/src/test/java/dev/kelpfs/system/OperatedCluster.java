package dev.kelpfs.system;

import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The processes and disks of a cluster as an operator manages them: a master, a filer, and volume servers with two
 * disks each.
 */
final class OperatedCluster implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final TestDirectory directory;
    private final HttpFiles http;
    private final PortPair masterPorts = PortPair.reserve();
    private final PortPair filerPorts = PortPair.reserve();
    private final List<Server> servers = new ArrayList<>();
    private @Nullable ManagedProcess master;
    private @Nullable ManagedProcess filer;

    /** A volume server. */
    final class Server {
        private final String name;
        private PortPair ports = PortPair.reserve();
        private @Nullable ManagedProcess process;

        private Server(String name) {
            this.name = name;
        }

        String address() {
            return HOST + ":" + ports.http();
        }

        /** Returns the server's data directories. */
        List<Path> disks() {
            return List.of(directory.resolve(name + "-1"), directory.resolve(name + "-2"));
        }

        /**
         * Starts the server.
         *
         * @param flags flags in addition to those for its address and disks
         */
        void start(String... flags) throws IOException, InterruptedException {
            for (Path disk : disks()) Files.createDirectories(disk);
            List<String> arguments = new ArrayList<>(List.of(
                    "volume",
                    "-ip=" + HOST,
                    "-port=" + ports.http(),
                    "-mserver=" + master(),
                    "-max=20",
                    "-preStopSeconds=0",
                    "-dir=" + disks().stream().map(Path::toString).collect(Collectors.joining(","))));
            arguments.addAll(List.of(flags));
            ManagedProcess started = ManagedProcess.start(WeedLauncher.plan(name, directory.path(), arguments));
            process = started;
            started.awaitUntil(
                    name + " is registered",
                    VolumeCluster.TIMEOUT,
                    () -> http.get(master() + "/dir/status").text().contains(address()));
        }

        void kill() throws InterruptedException {
            if (process != null) process.kill();
        }

        /** Stops the server gracefully, as an operator would. */
        void stop() throws InterruptedException {
            if (process != null) process.stop(VolumeCluster.TIMEOUT);
        }

        /** Changes the server's address, effective from its next start. */
        void changeAddress() {
            ports.close();
            ports = PortPair.reserve();
        }
    }

    OperatedCluster(TestDirectory directory, HttpFiles http, int servers) throws IOException, InterruptedException {
        this.directory = directory;
        this.http = http;
        startMaster();
        for (int i = 1; i <= servers; i++) {
            Server server = new Server("data" + i);
            this.servers.add(server);
            server.start();
        }
        startFiler();
    }

    List<Server> servers() {
        return servers;
    }

    String master() {
        return HOST + ":" + masterPorts.http();
    }

    String filer() {
        return HOST + ":" + filerPorts.http();
    }

    void startMaster() throws InterruptedException {
        ManagedProcess started = ManagedProcess.start(WeedLauncher.plan(
                "master",
                directory.path(),
                List.of(
                        "master",
                        "-ip=" + HOST,
                        "-port=" + masterPorts.http(),
                        "-mdir=" + directory.resolve("mdir"),
                        "-volumeSizeLimitMB=64")));
        master = started;
        started.awaitUntil(
                "the master is healthy",
                VolumeCluster.TIMEOUT,
                () -> http.get(master() + "/cluster/healthz").status() == 200);
    }

    void killMaster() throws InterruptedException {
        if (master != null) master.kill();
    }

    void startFiler() throws InterruptedException {
        ManagedProcess started = ManagedProcess.start(WeedLauncher.plan(
                "filer",
                directory.path(),
                List.of(
                        "filer",
                        "-ip=" + HOST,
                        "-port=" + filerPorts.http(),
                        "-defaultStoreDir=" + directory.resolve("names"),
                        "-master=" + master())));
        filer = started;
        started.awaitUntil(
                "the filer is healthy",
                VolumeCluster.TIMEOUT,
                () -> http.get(filer() + "/healthz").status() == 200);
    }

    void killFiler() throws InterruptedException {
        if (filer != null) filer.kill();
    }

    /** Runs shell commands, which may acquire the admin lock. */
    ToolResult shell(String commands) throws IOException, InterruptedException {
        return ToolResult.run(directory, commands, "shell", "-master=" + master());
    }

    /** Returns a path for data that is taken out of the cluster. */
    Path outside(String name) {
        return directory.resolve(name);
    }

    static void delete(Path directory) throws IOException {
        List<Path> all;
        try (Stream<Path> found = Files.walk(directory)) {
            all = found.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : all) Files.delete(each);
    }

    @Override
    public void close() {
        if (filer != null) filer.close();
        for (Server server : servers) {
            if (server.process != null) server.process.close();
            server.ports.close();
        }
        if (master != null) master.close();
        masterPorts.close();
        filerPorts.close();
    }
}
