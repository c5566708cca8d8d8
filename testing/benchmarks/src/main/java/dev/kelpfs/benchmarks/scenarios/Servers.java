package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts Kelp servers in a workspace, with default flags unless stated. */
final class Servers {
    static final String ACCESS_KEY = "benchmark";
    static final String SECRET_KEY = "benchmark-secret";

    /** A master and a volume server, in one process or in two. */
    record BlobStore(Endpoint master, Endpoint volume) {
        /** Waits until the master assigns file ids with these query parameters. */
        BlobStore awaitWritable(Workspace workspace, String parameters) throws InterruptedException {
            volume.process()
                    .awaitUntil(
                            "a file id can be assigned",
                            Workspace.STARTUP_TIMEOUT,
                            () -> !workspace
                                    .http()
                                    .assign(master.address(), 1, parameters)
                                    .isEmpty());
            return this;
        }

        /** Returns another port of the volume server's process, once it is open. */
        Endpoint awaitOpen(InetSocketAddress address) throws InterruptedException {
            return new Endpoint(volume.process(), address).awaitOpen();
        }
    }

    private Servers() {}

    /** Starts {@code weed master} and {@code weed volume}. */
    static BlobStore separate(Workspace workspace) throws InterruptedException {
        Endpoint master = master(workspace, "");
        return new BlobStore(master, volume(workspace, master, "data", "")).awaitWritable(workspace, "");
    }

    /** Starts {@code weed server} without waiting for it. */
    static BlobStore launchCombined(Workspace workspace, String... flags) {
        InetSocketAddress master = workspace.reserve();
        InetSocketAddress volume = workspace.reserve();
        ProcessPlan plan = workspace
                .weed(
                        "server",
                        "server",
                        "-ip=" + Workspace.HOST,
                        "-dir=data",
                        "-master.port=" + master.getPort(),
                        "-volume.port=" + volume.getPort())
                .withArguments(flags);
        // With a key, the other protocols would require a login too.
        if (List.of(flags).contains("-s3"))
            plan = plan.withEnvironment("AWS_ACCESS_KEY_ID", ACCESS_KEY)
                    .withEnvironment("AWS_SECRET_ACCESS_KEY", SECRET_KEY);
        ManagedProcess process = workspace.start(plan);
        return new BlobStore(new Endpoint(process, master), new Endpoint(process, volume));
    }

    /** Starts {@code weed server} and waits until it is writable. */
    static BlobStore combined(Workspace workspace, String... flags) throws InterruptedException {
        return launchCombined(workspace, flags).awaitWritable(workspace, "");
    }

    static Endpoint master(Workspace workspace, String javaOptions, String... flags) throws InterruptedException {
        InetSocketAddress address = workspace.reserve();
        ProcessPlan plan = plan(workspace, "master", address, javaOptions)
                .withArguments("-mdir=mdir")
                .withArguments(flags);
        return workspace.listen(plan, address);
    }

    /** Starts a volume server without waiting for it. */
    static Endpoint volume(Workspace workspace, Endpoint master, String directory, String javaOptions) {
        InetSocketAddress address = workspace.reserve();
        ProcessPlan plan = plan(workspace, "volume", address, javaOptions)
                .withArguments("-dir=" + directory, "-max=100", "-mserver=" + master.hostPort());
        return new Endpoint(workspace.start(plan), address);
    }

    /** Starts volume servers with the directories {@code data0} and up, and waits until the master lists them all. */
    static List<Endpoint> volumes(Workspace workspace, Endpoint master, int count) throws InterruptedException {
        List<Endpoint> servers = IntStream.range(0, count)
                .mapToObj(i -> volume(workspace, master, "data" + i, ""))
                .toList();
        for (Endpoint server : servers) {
            server.process()
                    .awaitUntil(
                            "the master lists " + server.hostPort(),
                            Workspace.STARTUP_TIMEOUT,
                            () -> new String(
                                            workspace.http().get(master.address(), "/dir/status"),
                                            StandardCharsets.UTF_8)
                                    .contains(server.hostPort()));
        }
        return servers;
    }

    private static ProcessPlan plan(
            Workspace workspace, String command, InetSocketAddress address, String javaOptions) {
        ProcessPlan plan = workspace.weed(
                command + "-" + address.getPort(), command, "-ip=" + Workspace.HOST, "-port=" + address.getPort());
        return javaOptions.isEmpty() ? plan : plan.withEnvironment("KELP_JAVA_OPTS", javaOptions);
    }

    /** Looks for a program on the PATH and in one more directory. */
    static Optional<Path> find(String program, String directory) {
        return Stream.of((System.getenv().getOrDefault("PATH", "") + File.pathSeparator + directory)
                        .split(File.pathSeparator))
                .map(entry -> Path.of(entry, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
