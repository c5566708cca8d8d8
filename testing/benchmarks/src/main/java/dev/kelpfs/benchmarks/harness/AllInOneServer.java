package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs {@code weed server -filer}: a master, a volume server and a filer in one process, with default flags. */
final class AllInOneServer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);

    private final PortPair masterPort = PortPair.reserve();
    private final PortPair volumePort = PortPair.reserve();
    private final PortPair filerPort = PortPair.reserve();
    private final ManagedProcess process;

    private AllInOneServer(Path weed, TestDirectory directory, String... extraFlags) {
        this.process = ManagedProcess.start(ProcessPlan.of(
                        "server",
                        directory.path(),
                        List.of(
                                weed.toString(),
                                "server",
                                "-filer",
                                "-ip=" + HOST,
                                "-dir=" + directory.resolve("data"),
                                "-master.port=" + masterPort.http(),
                                "-volume.port=" + volumePort.http(),
                                "-filer.port=" + filerPort.http()))
                .withArguments(extraFlags));
    }

    /**
     * Starts the server and waits until a file can be stored by path.
     *
     * @param extraFlags additional command-line flags
     */
    static AllInOneServer start(HttpFiles http, Path weed, TestDirectory directory, String... extraFlags)
            throws InterruptedException {
        AllInOneServer started = new AllInOneServer(weed, directory, extraFlags);
        boolean complete = false;
        try {
            for (InetSocketAddress server : List.of(started.master(), started.volume(), started.filer())) {
                started.process.awaitUntil(server + " is listening", STARTUP_TIMEOUT, () -> {
                    try (Socket connection = new Socket()) {
                        connection.connect(server);
                        return true;
                    }
                });
            }
            started.process.awaitUntil("a file can be stored by path", STARTUP_TIMEOUT, () -> {
                http.put(started.filer(), "/first", new byte[1]);
                return true;
            });
            complete = true;
            return started;
        } finally {
            if (!complete) started.close();
        }
    }

    InetSocketAddress master() {
        return new InetSocketAddress(HOST, masterPort.http());
    }

    InetSocketAddress volume() {
        return new InetSocketAddress(HOST, volumePort.http());
    }

    InetSocketAddress filer() {
        return new InetSocketAddress(HOST, filerPort.http());
    }

    ManagedProcess process() {
        return process;
    }

    /** Returns the user and system CPU time used so far. */
    Duration cpuTime() throws IOException {
        return process.status().cpuTime();
    }

    @Override
    public void close() {
        process.close();
        List.of(masterPort, volumePort, filerPort).forEach(PortPair::close);
    }
}
