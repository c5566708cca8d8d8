package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The processes under test: an all-in-one {@code weed server -s3}, plus MinIO if it is available. */
final class S3Servers implements AutoCloseable {
    static final String ACCESS_KEY = "benchmark";
    static final String SECRET_KEY = "benchmark-secret";

    private static final String HOST = "127.0.0.1";
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final TestDirectory directory;
    private final InetSocketAddress master;
    private final InetSocketAddress volume;
    private final InetSocketAddress filer;
    private final InetSocketAddress gateway;
    private final ManagedProcess kelp;

    /**
     * Starts Kelp and waits until a file id can be assigned and the gateway is listening.
     *
     * @param flags additional command-line flags
     */
    S3Servers(HttpFiles http, Path weed, TestDirectory directory, String... flags) throws InterruptedException {
        this.directory = directory;
        master = reserve();
        volume = reserve();
        filer = reserve();
        gateway = reserve();
        kelp = run(ProcessPlan.of(
                        "server",
                        directory.path(),
                        List.of(
                                weed.toString(),
                                "server",
                                "-s3",
                                "-ip=" + HOST,
                                "-dir=" + directory.resolve("data"),
                                "-master.port=" + master.getPort(),
                                "-volume.port=" + volume.getPort(),
                                "-filer.port=" + filer.getPort(),
                                "-s3.port=" + gateway.getPort()))
                .withArguments(flags)
                .withEnvironment("AWS_ACCESS_KEY_ID", ACCESS_KEY)
                .withEnvironment("AWS_SECRET_ACCESS_KEY", SECRET_KEY));
        kelp.awaitUntil("a file id can be assigned", STARTUP_TIMEOUT, () -> {
            http.assign(master, 1);
            return canConnect(gateway);
        });
    }

    /** Returns the MinIO server executable, if it is on the PATH or in Go's install directory. */
    static Optional<Path> findMinio() {
        String path = System.getenv().getOrDefault("PATH", "");
        String go = System.getenv().getOrDefault("GOPATH", System.getProperty("user.home") + "/go");
        return Stream.concat(Stream.of(path.split(File.pathSeparator)), Stream.of(go + "/bin"))
                .map(entry -> Path.of(entry, "minio"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Starts MinIO with a single data directory on the same disk.
     *
     * @return its address
     */
    InetSocketAddress startMinio(Path executable) throws InterruptedException {
        InetSocketAddress address = reserve();
        ManagedProcess minio = run(ProcessPlan.of(
                        "minio",
                        directory.path(),
                        List.of(
                                executable.toString(),
                                "server",
                                directory.resolve("minio-data").toString(),
                                "--address",
                                HttpFiles.hostPort(address)))
                .withEnvironment("MINIO_ROOT_USER", ACCESS_KEY)
                .withEnvironment("MINIO_ROOT_PASSWORD", SECRET_KEY)
                .withEnvironment("MINIO_UPDATE", "off")
                .withEnvironment("MINIO_BROWSER", "off"));
        minio.awaitUntil("MinIO is listening", STARTUP_TIMEOUT, () -> canConnect(address));
        return address;
    }

    InetSocketAddress master() {
        return master;
    }

    InetSocketAddress volume() {
        return volume;
    }

    InetSocketAddress filer() {
        return filer;
    }

    InetSocketAddress gateway() {
        return gateway;
    }

    ManagedProcess kelp() {
        return kelp;
    }

    @Override
    public void close() {
        List<Exception> failures = new ArrayList<>();
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty())
            throw new IllegalStateException("failed to release a process or port", failures.getFirst());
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

    private static boolean canConnect(InetSocketAddress address) throws IOException {
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            return socket.isConnected();
        }
    }
}
