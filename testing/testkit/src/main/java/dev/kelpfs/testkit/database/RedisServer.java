package dev.kelpfs.testkit.database;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A local Redis server that keeps its data across restarts. */
public final class RedisServer implements DatabaseServer {
    private final PortPair port;
    private final ProcessPlan plan;
    private ManagedProcess process;

    private RedisServer(PortPair port, ProcessPlan plan) throws InterruptedException {
        this.port = port;
        this.plan = plan.withArguments("--port", String.valueOf(port.http()), "--bind", "127.0.0.1");
        this.process = start();
    }

    /**
     * Starts the server. Skips the test if Redis is not installed.
     *
     * @param options additional command-line options
     */
    public static RedisServer start(Path directory, String... options) throws InterruptedException {
        return new RedisServer(
                PortPair.reserve(),
                ProcessPlan.of(
                                "redis",
                                directory,
                                List.of(
                                        executable().toString(),
                                        "--dir",
                                        directory.toString(),
                                        "--save",
                                        "",
                                        "--appendonly",
                                        "yes",
                                        "--appendfsync",
                                        "always"))
                        .withArguments(options));
    }

    /**
     * Starts a Redis Sentinel. Skips the test if Redis is not installed.
     *
     * @param configuration the configuration file, which Sentinel rewrites
     */
    public static RedisServer sentinel(Path configuration) throws InterruptedException {
        Path directory = requireNonNull(configuration.toAbsolutePath().getParent());
        return new RedisServer(
                PortPair.reserve(),
                ProcessPlan.of(
                        "sentinel",
                        directory,
                        List.of(executable().toString(), configuration.toString(), "--sentinel")));
    }

    private static Path executable() {
        return DatabaseServer.executable("redis-server")
                .or(() -> DatabaseServer.executable("valkey-server"))
                .orElseGet(() -> {
                    String reason =
                            "skipping Redis tests: redis-server is not installed (Debian: apt install redis-server)";
                    // Print the reason, because Maven reports nothing when a whole class is skipped.
                    System.out.println(reason);
                    return abort(reason);
                });
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port.http();
    }

    private ManagedProcess start() throws InterruptedException {
        ManagedProcess started = ManagedProcess.start(plan);
        started.awaitUntil("Redis responds", Duration.ofSeconds(60), () -> {
            try (Socket socket = new Socket("127.0.0.1", port.http())) {
                socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
                return socket.getInputStream().read() == '+';
            }
        });
        return started;
    }

    @Override
    public void pause(boolean isPaused) {
        process.signalAll(isPaused ? Signal.STOP : Signal.CONT);
    }

    @Override
    public void kill() throws InterruptedException {
        process.kill();
    }

    @Override
    public void killAndStart() throws InterruptedException {
        process.kill();
        process = start();
    }

    @Override
    public void close() {
        process.close();
        port.close();
    }
}
