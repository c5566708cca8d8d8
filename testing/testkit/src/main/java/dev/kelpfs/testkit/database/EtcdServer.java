package dev.kelpfs.testkit.database;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.process.Signal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A local single-node etcd that keeps its data across restarts and accepts requests of up to 10 MiB. */
public final class EtcdServer implements DatabaseServer {
    private final PortPair ports;
    private final ProcessPlan plan;
    private ManagedProcess process;

    private EtcdServer(PortPair ports, ProcessPlan plan) throws InterruptedException {
        this.ports = ports;
        this.plan = plan;
        this.process = start();
    }

    /** Starts the server. Skips the test if etcd is not installed. */
    public static EtcdServer start(Path directory) throws InterruptedException {
        Path executable = DatabaseServer.executable("etcd").orElseGet(() -> {
            String reason = "skipping etcd tests: etcd is not installed (Debian: apt install etcd-server)";
            // Print the reason, because Maven reports nothing when a whole class is skipped.
            System.out.println(reason);
            return abort(reason);
        });
        PortPair ports = PortPair.reserve();
        String clients = "http://127.0.0.1:" + ports.http();
        String members = "http://127.0.0.1:" + ports.grpc();
        return new EtcdServer(
                ports,
                ProcessPlan.of(
                        "etcd",
                        directory,
                        List.of(
                                executable.toString(),
                                "--data-dir",
                                directory.resolve("data").toString(),
                                "--max-request-bytes",
                                "10485760",
                                "--listen-client-urls",
                                clients,
                                "--advertise-client-urls",
                                clients,
                                "--listen-peer-urls",
                                members,
                                "--initial-advertise-peer-urls",
                                members,
                                "--initial-cluster",
                                "default=" + members)));
    }

    @Override
    public String address() {
        return "127.0.0.1:" + ports.http();
    }

    private ManagedProcess start() throws InterruptedException {
        ManagedProcess started = ManagedProcess.start(plan);
        HttpRequest health = HttpRequest.newBuilder(URI.create("http://" + address() + "/health"))
                .timeout(Duration.ofSeconds(5))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            started.awaitUntil(
                    "etcd is healthy",
                    Duration.ofSeconds(60),
                    () -> http.send(health, HttpResponse.BodyHandlers.ofString())
                            .body()
                            .contains("\"true\""));
        }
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
        ports.close();
    }
}
