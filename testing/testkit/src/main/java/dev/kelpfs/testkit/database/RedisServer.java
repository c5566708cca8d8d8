package dev.kelpfs.testkit.database;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A local Redis server that keeps its data across restarts. */
public final class RedisServer extends DatabaseServer {

    private RedisServer(PortPair ports, ProcessPlan plan) {
        super(ports, plan.withArguments("--port", String.valueOf(ports.http()), "--bind", "127.0.0.1"));
    }

    /**
     * Starts the server. Skips the test if Redis is not installed.
     *
     * @param options additional command-line options
     */
    public static RedisServer start(Path directory, String... options) throws InterruptedException {
        return started(new RedisServer(
                PortPair.reserve(),
                ProcessPlan.of(
                                "redis",
                                directory,
                                List.of(
                                        redis().toString(),
                                        "--dir",
                                        directory.toString(),
                                        "--save",
                                        "",
                                        "--appendonly",
                                        "yes",
                                        "--appendfsync",
                                        "always"))
                        .withArguments(options)));
    }

    /**
     * Starts a Redis Sentinel. Skips the test if Redis is not installed.
     *
     * @param configuration the configuration file, which Sentinel rewrites
     */
    public static RedisServer sentinel(Path configuration) throws InterruptedException {
        Path directory = requireNonNull(configuration.toAbsolutePath().getParent());
        return started(new RedisServer(
                PortPair.reserve(),
                ProcessPlan.of(
                        "sentinel", directory, List.of(redis().toString(), configuration.toString(), "--sentinel"))));
    }

    private static Path redis() {
        return executable("redis-server")
                .or(() -> executable("valkey-server"))
                .orElseGet(() ->
                        skip("skipping Redis tests: redis-server is not installed (Debian: apt install redis-server)"));
    }

    @Override
    ManagedProcess start(ProcessPlan plan) throws InterruptedException {
        ManagedProcess started = ManagedProcess.start(plan);
        started.awaitUntil("Redis responds", Duration.ofSeconds(60), () -> {
            try (Socket socket = new Socket("127.0.0.1", ports.http())) {
                socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
                return socket.getInputStream().read() == '+';
            }
        });
        return started;
    }
}
