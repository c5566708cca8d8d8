package dev.kelpfs.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpTimeouts;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServerTest {
    private static final String HOST = "127.0.0.1";
    /** A method that has an entry in the permission table. */
    private static final MethodDescriptor<HealthCheckRequest, HealthCheckRequest> PING =
            HealthGrpc.getCheckMethod().toBuilder(
                            HealthGrpc.getCheckMethod().getRequestMarshaller(),
                            HealthGrpc.getCheckMethod().getRequestMarshaller())
                    .setFullMethodName("master_pb.Seaweed/Ping")
                    .build();

    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpRuntime http = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
    private final RpcRuntime rpc = RpcRuntime.start(1, handlers);
    private final HttpClient client = HttpClient.newHttpClient();
    private final AtomicLong aheadNanos = new AtomicLong();
    private final ServerEnvironment environment = new ServerEnvironment(
            InstantSource.system(),
            () -> System.nanoTime() + aheadNanos.get(),
            new SecureRandom(),
            new MemoryDisk(),
            http,
            rpc,
            new PrometheusRegistry(),
            _ -> {});
    private final List<String> events = new ArrayList<>();
    private final CompletableFuture<Exchange> endless = new CompletableFuture<>();

    @AfterEach
    void close() {
        client.close();
        http.close();
        rpc.close();
        handlers.shutdownNow();
    }

    private Server start(Listeners listeners) throws IOException {
        return Server.start("master", new ServerSettings(HOST, listeners), environment, server -> {
            server.addComponent(() -> events.add("store closed"));
            server.grpc(ServerServiceDefinition.builder("master_pb.Seaweed")
                    .addMethod(PING, ServerCalls.asyncUnaryCall((name, response) -> {
                        response.onNext(name);
                        response.onCompleted();
                    }))::build);
            server.http(Routes.builder()
                    .get("/healthz", exchange -> exchange.respond(Response.json(200, "\"" + server.address() + "\"")))
                    .get("/dir/status", exchange -> exchange.respond(Response.of(204)))
                    .get(
                            "/cluster/status",
                            exchange -> exchange.respond(Response.of(200)
                                    .body(server.access().volumeWrites().sign("3,0102030405"))))
                    .build());
            server.http(
                    "public",
                    0,
                    Routes.builder()
                            .get("/readyz", exchange -> exchange.respond(Response.of(204)))
                            .get("/dir/lookup", endless::complete)
                            .build(),
                    options -> options.withTimeouts(HttpTimeouts.defaults().withDrain(Duration.ofHours(1))));
            server.onLeave(() -> events.add("left"));
            server.onReload(() -> events.add("reloaded"));
            server.listen();
            server.addComponent(() -> events.add("streams ended, status "
                    + get(server.address().httpPort(), "/healthz").statusCode()));
        });
    }

    private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + path))
                        .build(),
                BodyHandlers.ofString());
    }

    @Test
    void servesAndReportsAllPorts() throws Exception {
        Counter.builder().name("samples").register(environment.metrics()).inc();
        try (Server server = start(Listeners.ephemeral(HOST).withMetrics(0))) {
            int port = server.address().httpPort();
            HttpResponse<String> response = get(port, "/healthz");
            assertThat(response.body()).isEqualTo("\"" + server.address() + "\"");
            assertThat(response.headers().firstValue("X-Amz-Request-Id")).isPresent();
            assertThat(get(port, "/readyz").body()).isEqualTo("{\"error\":\"404 page not found\"}");
            assertThat(get(server.port("public").orElseThrow(), "/readyz").statusCode())
                    .isEqualTo(204);
            assertThat(get(server.port("metrics").orElseThrow(), "/metrics").body())
                    .contains("samples_total 1.0");
            assertThat(server.port("other")).isEmpty();
            RpcChannels channels = new RpcChannels(rpc);
            HealthCheckRequest sent =
                    HealthCheckRequest.newBuilder().setService("a").build();
            assertThat(ClientCalls.blockingUnaryCall(channels.to(server.address()), PING, CallOptions.DEFAULT, sent))
                    .isEqualTo(sent);
            channels.close();
        }
    }

    @Test
    void closesPartsInReverseAndStreamsBeforePorts() throws Exception {
        Server server = start(Listeners.ephemeral(HOST));
        server.reload();
        server.leave();
        server.leave();
        assertThat(get(server.address().httpPort(), "/healthz").statusCode()).isEqualTo(200);
        server.close();
        server.close();
        assertThat(events).containsExactly("reloaded", "left", "streams ended, status 200", "store closed");
        assertThatThrownBy(() -> get(server.address().httpPort(), "/healthz")).isInstanceOf(IOException.class);
    }

    /** Containers are killed ten seconds after the stop signal. */
    @Test
    void overdueShutdownSkipsDrain() throws Exception {
        Server server = start(Listeners.ephemeral(HOST));
        try (Socket waiting = new Socket(HOST, server.port("public").orElseThrow())) {
            waiting.getOutputStream()
                    .write("GET /dir/lookup HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            endless.get(1, TimeUnit.MINUTES);
            server.leave();
            aheadNanos.set(Duration.ofSeconds(9).toNanos());
            server.close();
            assertThat(waiting.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void updatesWhiteListAndKeysAtRuntime() throws Exception {
        try (Server server = start(Listeners.ephemeral(HOST))) {
            int port = server.address().httpPort();
            assertThat(get(port, "/dir/status").statusCode()).isEqualTo(204);
            assertThat(get(port, "/cluster/status").body()).isEmpty();
            server.updateSecurity(
                    SecuritySettings.OPEN.withWhiteList("10.0.0.0/8").withVolumes(TokenSettings.of("key", "")));
            assertThat(get(port, "/dir/status").statusCode()).isEqualTo(401);
            assertThat(get(port, "/cluster/status").body()).contains(".");
            assertThatThrownBy(() -> server.updateSecurity(SecuritySettings.OPEN.withWhiteList("nonsense")))
                    .hasMessageContaining("nonsense");
            assertThat(get(port, "/dir/status").statusCode()).as("unchanged").isEqualTo(401);
        }
    }

    @Test
    void closesStartedPartsWhenPortIsInUse() throws Exception {
        try (Server first = start(Listeners.ephemeral(HOST))) {
            Listeners taken = new Listeners(HOST, first.address().httpPort(), 0, HOST, OptionalInt.empty());
            assertThatThrownBy(() -> start(taken))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(HOST + ":" + first.address().httpPort());
            assertThat(events).containsExactly("store closed");
        }
    }
}
