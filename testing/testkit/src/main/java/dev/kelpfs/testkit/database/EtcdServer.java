package dev.kelpfs.testkit.database;

import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A local single-node etcd that keeps its data across restarts and accepts requests of up to 10 MiB. */
public final class EtcdServer extends DatabaseServer {

    private EtcdServer(PortPair ports, ProcessPlan plan) {
        super(ports, plan);
    }

    /** Starts the server. Skips the test if etcd is not installed. */
    public static EtcdServer start(Path directory) throws InterruptedException {
        Path executable = executable("etcd")
                .orElseGet(() -> skip("skipping etcd tests: etcd is not installed (Debian: apt install etcd-server)"));
        PortPair ports = PortPair.reserve();
        String clients = "http://127.0.0.1:" + ports.http();
        String members = "http://127.0.0.1:" + ports.grpc();
        return started(new EtcdServer(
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
                                "default=" + members))));
    }

    @Override
    ManagedProcess start(ProcessPlan plan) throws InterruptedException {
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
}
