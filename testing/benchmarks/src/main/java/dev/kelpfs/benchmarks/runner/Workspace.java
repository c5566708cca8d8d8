package dev.kelpfs.benchmarks.runner;

import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A temporary directory with the processes and ports that use it. Closing releases them in reverse order. */
public final class Workspace implements Closeable {
    public static final String HOST = "127.0.0.1";
    public static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);

    private final Deque<AutoCloseable> owned = new ArrayDeque<>();
    private final Path weed;
    private final Path directory;
    private final HttpFiles http;

    Workspace(Path weed, Path parent) throws IOException {
        this.weed = weed;
        this.directory = Files.createTempDirectory(parent, "kelp-bench-");
        own(() -> RealDisk.create().deleteTree(directory));
        this.http = own(new HttpFiles(Duration.ofSeconds(60)));
    }

    /** Creates an empty workspace for the same checkout, which the caller closes. */
    public Workspace nested() throws IOException {
        return new Workspace(weed, directory);
    }

    public Path directory() {
        return directory;
    }

    public Path resolve(String name) {
        return directory.resolve(name);
    }

    public HttpFiles http() {
        return http;
    }

    /** Closes the resource together with this workspace. */
    public <T extends AutoCloseable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    /** Reserves a port on the loopback address, and the gRPC port that belongs to it. */
    public InetSocketAddress reserve() {
        return new InetSocketAddress(HOST, own(PortPair.reserve()).http());
    }

    /** Describes a {@code weed} process of the checkout under test, which logs to a file with the given name. */
    public ProcessPlan weed(String name, String... arguments) {
        return ProcessPlan.of(name, directory, List.of(weed.toString())).withArguments(arguments);
    }

    /** Starts a process that is killed when this workspace closes. */
    public ManagedProcess start(ProcessPlan plan) {
        return own(ManagedProcess.start(plan));
    }

    /** Starts a process and waits until it accepts connections. */
    public Endpoint listen(ProcessPlan plan, InetSocketAddress address) throws InterruptedException {
        return new Endpoint(start(plan), address).awaitOpen();
    }

    /** Starts a class of this module with the servers' collector. Its arguments follow the host and the port. */
    public Endpoint java(Class<?> main, String... arguments) throws InterruptedException {
        InetSocketAddress address = reserve();
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseParallelGC",
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                HOST,
                Integer.toString(address.getPort()));
        return listen(ProcessPlan.of(main.getSimpleName(), directory, command).withArguments(arguments), address);
    }

    /** Runs a shell command in the directory, and fails unless it succeeds within an hour. */
    public void shell(String line) throws IOException, InterruptedException {
        try (ManagedProcess shell = ManagedProcess.start(ProcessPlan.of("sh", directory, List.of("sh", "-ec", line)))) {
            if (shell.awaitExit(Duration.ofHours(1)) != 0)
                throw new IOException(line + " failed:\n" + shell.log().tail());
        }
    }

    @Override
    public void close() throws IOException {
        IOException failure = new IOException("failed to clean up " + directory);
        while (!owned.isEmpty()) {
            try {
                owned.pop().close();
            } catch (Exception e) {
                failure.addSuppressed(e);
            }
        }
        if (failure.getSuppressed().length > 0) throw failure;
    }
}
