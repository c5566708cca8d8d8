package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.ceiling.BaselineServer;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The processes under test: the Netty baseline server, a master and a volume server. They use default memory limits and
 * have enough slots for all volumes of one collection.
 */
final class MeasuredServers implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern BASELINE_READY = Pattern.compile("^baseline server ready on");

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final HttpFiles http;
    private final Path weed;
    private final TestDirectory directory;
    private final Process baseline;
    private final Process master;
    private final Process volume;

    /** A process and its HTTP address. */
    @SuppressWarnings(
            "AvoidCommonTypeNames") // Shadowing java.lang.Process is harmless, because this class does not use it.
    record Process(ManagedProcess process, InetSocketAddress address) {}

    private MeasuredServers(HttpFiles http, Path weed, TestDirectory directory) throws InterruptedException {
        this.http = http;
        this.weed = weed;
        this.directory = directory;
        try {
            baseline = startBaseline();
            master = startMaster();
            volume = startVolume();
        } catch (RuntimeException | InterruptedException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Starts all three processes and waits until a file id can be assigned. */
    static MeasuredServers start(HttpFiles http, Path weed, TestDirectory directory) throws InterruptedException {
        return new MeasuredServers(http, weed, directory);
    }

    Process baseline() {
        return baseline;
    }

    Process master() {
        return master;
    }

    Process volume() {
        return volume;
    }

    @Override
    public void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("failed to release a process or port", e);
            }
        }
    }

    private Process startBaseline() throws InterruptedException {
        InetSocketAddress address = reserve();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Use the same garbage collector as the volume server.
        command.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseParallelGC",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                BaselineServer.class.getName(),
                HOST,
                Integer.toString(address.getPort())));
        ManagedProcess process = run(ProcessPlan.of("ceiling", directory.path(), command));
        process.awaitLine(BASELINE_READY, STARTUP_TIMEOUT);
        return new Process(process, address);
    }

    private Process startMaster() throws InterruptedException {
        InetSocketAddress address = reserve();
        ManagedProcess process = run(weed("master")
                .withArguments(
                        "master", "-ip=" + HOST, "-port=" + address.getPort(), "-mdir=" + directory.resolve("mdir")));
        process.awaitUntil("the master is listening", STARTUP_TIMEOUT, () -> canConnect(address));
        return new Process(process, address);
    }

    private Process startVolume() throws InterruptedException {
        InetSocketAddress address = reserve();
        ManagedProcess process = run(weed("volume")
                .withArguments(
                        "volume",
                        "-ip=" + HOST,
                        "-port=" + address.getPort(),
                        "-dir=" + directory.resolve("data"),
                        "-max=30",
                        "-mserver=" + HttpFiles.hostPort(master.address())));
        process.awaitUntil("a file id can be assigned", STARTUP_TIMEOUT, () -> {
            http.assign(master.address(), 1);
            return true;
        });
        return new Process(process, address);
    }

    private ProcessPlan weed(String name) {
        return ProcessPlan.of(name, directory.path(), List.of(weed.toString()));
    }

    private InetSocketAddress reserve() {
        PortPair ports = PortPair.reserve();
        open.push(ports);
        return new InetSocketAddress(HOST, ports.http());
    }

    private ManagedProcess run(ProcessPlan plan) {
        ManagedProcess process = ManagedProcess.start(plan);
        open.push(process);
        return process;
    }

    static boolean canConnect(InetSocketAddress address) throws IOException {
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            return socket.isConnected();
        }
    }
}
