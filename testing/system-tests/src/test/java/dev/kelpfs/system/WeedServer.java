package dev.kelpfs.system;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code ./weed server}: a master and a volume server in one process, which can be killed and restarted on the
 * same ports.
 */
final class WeedServer implements AutoCloseable {
    static final Duration START_TIMEOUT = Await.MAX_TIMEOUT;
    static final Duration STOP_TIMEOUT = Await.MAX_TIMEOUT;
    private static final String HOST = "127.0.0.1";

    private final TestDirectory directory;
    private final HttpFiles http;
    private final List<String> extra;
    private final PortPair masterPorts = PortPair.reserve();
    private final PortPair volumePorts = PortPair.reserve();
    private final PortPair filerPorts = PortPair.reserve();
    private boolean hasFiler;
    private @Nullable ManagedProcess process;

    WeedServer(TestDirectory directory, HttpFiles http, String... extraArguments) {
        this.directory = directory;
        this.http = http;
        this.extra = List.of(extraArguments);
    }

    /** Adds a filer. */
    WeedServer withFiler() {
        hasFiler = true;
        return this;
    }

    /** Starts the process and waits until all its servers are healthy. */
    WeedServer start() throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(
                "server",
                "-ip=" + HOST,
                "-dir=" + data(),
                "-master.port=" + masterPorts.http(),
                "-volume.port=" + volumePorts.http(),
                "-volume.preStopSeconds=0"));
        if (hasFiler) arguments.addAll(List.of("-filer", "-filer.port=" + filerPorts.http()));
        arguments.addAll(extra);
        ManagedProcess started = ManagedProcess.start(WeedLauncher.plan("server", directory.path(), arguments));
        process = started;
        started.awaitUntil(
                "the volume server is healthy",
                START_TIMEOUT,
                () -> http.get(volume() + "/healthz").status() == 200);
        started.awaitUntil(
                "the master is healthy",
                START_TIMEOUT,
                () -> http.get(master() + "/cluster/healthz").status() == 200);
        if (hasFiler)
            started.awaitUntil(
                    "the filer is healthy",
                    START_TIMEOUT,
                    () -> http.get(filer() + "/healthz").status() == 200);
        return this;
    }

    ManagedProcess process() {
        if (process == null) throw new IllegalStateException("not started");
        return process;
    }

    /** Returns the master's host and port. */
    String master() {
        return HOST + ":" + masterPorts.http();
    }

    /** Returns the volume server's host and port. */
    String volume() {
        return HOST + ":" + volumePorts.http();
    }

    /** Returns the filer's host and port. */
    String filer() {
        return HOST + ":" + filerPorts.http();
    }

    /** Returns the data directory. */
    Path data() {
        return directory.resolve("data");
    }

    @Override
    public void close() {
        if (process != null) process.close();
        masterPorts.close();
        volumePorts.close();
        filerPorts.close();
    }
}
