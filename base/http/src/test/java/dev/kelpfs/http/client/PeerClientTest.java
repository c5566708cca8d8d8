package dev.kelpfs.http.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.HttpTimeouts;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.http.client.PeerClient.PeerException;
import dev.kelpfs.testkit.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests exchanges with healthy and faulty peers. */
class PeerClientTest {
    private static final int LIMIT_SECONDS = 60;
    private static final int MIB = 1 << 20;

    private final HttpRuntime runtime = HttpRuntime.start(2, InstantSource.system(), Ticker.system());
    private final PeerClient client = new PeerClient(runtime, Ticker.system(), "echo", PeerHttpSettings.PLAIN);
    private final Set<Integer> connections = ConcurrentHashMap.newKeySet();

    @AfterEach
    void stop() {
        client.close();
        runtime.close();
    }

    private HttpServer server(Routes.Builder routes, Duration idle) throws IOException {
        return HttpServer.start(
                runtime,
                HttpServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                        .withTimeouts(HttpTimeouts.defaults().withIdle(idle).withDrain(Duration.ofMillis(200))),
                routes.build());
    }

    /** Echoes the request and records the connections. */
    private HttpServer echo() throws IOException {
        return server(
                Routes.builder().fallback(EventLoopHandler.blocking(request -> {
                    connections.add(request.remoteAddress().getPort());
                    byte[] body = readAll(request.body());
                    return Response.of(201)
                            .header("X-Sent", request.header("X-Sent").orElse(""))
                            .body(body);
                })),
                Duration.ofSeconds(30));
    }

    private static byte[] readAll(BodyReader body) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ByteBuffer piece = ByteBuffer.allocate(100_000);
        while (body.read(piece) >= 0) {
            all.write(piece.array(), 0, piece.position());
            piece.clear();
        }
        return all.toByteArray();
    }

    private static PeerRequest to(int port, HttpMethod method, String target) {
        return PeerRequest.of(method, "127.0.0.1:" + port, target);
    }

    private static PeerRequest with(PeerRequest request, List<ByteBuf> body) {
        return new PeerRequest(
                request.method(), request.peer(), request.target(), request.headers(), body, request.timeout());
    }

    private PeerOutcome send(PeerRequest request) throws Exception {
        CompletableFuture<PeerOutcome> outcome = new CompletableFuture<>();
        client.send(request, outcome::complete);
        return outcome.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void manyExchangesShareFewConnections() throws Exception {
        try (HttpServer server = echo()) {
            for (int i = 0; i < 50; i++) {
                ByteBuf body = Unpooled.copiedBuffer("number " + i, StandardCharsets.US_ASCII);
                PeerOutcome outcome = send(
                        with(to(server.port(), HttpMethod.POST, "/a?b=c").header("X-Sent", "v" + i), List.of(body)));
                assertThat(outcome).isInstanceOfSatisfying(PeerOutcome.Responded.class, response -> {
                    assertThat(response.status()).isEqualTo(201);
                    assertThat(response.headers().get("x-sent")).startsWith("v");
                    assertThat(response.text()).startsWith("number ");
                });
                assertThat(body.refCnt()).as("the caller's buffer").isEqualTo(1);
                assertThat(body.readableBytes()).isEqualTo(("number " + i).length());
                body.release();
            }
            assertThat(connections).as("at most one per event loop").hasSizeBetween(1, 2);
        }
    }

    @Test
    void transfersLargeFragmentedBody() throws Exception {
        byte[] content = new Seed(1).bytes(20 * MIB);
        List<ByteBuf> pieces = new ArrayList<>();
        for (int at = 0; at < content.length; at += MIB) pieces.add(Unpooled.wrappedBuffer(content, at, MIB));
        try (HttpServer server = echo();
                PeerResponse response = client.open(with(to(server.port(), HttpMethod.POST, "/x"), pieces))) {
            assertThat(response.status()).isEqualTo(201);
            assertThat(response.contentLength()).isEqualTo(content.length);
            assertThat(readAll(response.body())).isEqualTo(content);
        }
    }

    @Test
    void slowReaderAppliesBackpressure() throws Exception {
        byte[] content = new Seed(2).bytes(MIB);
        List<Integer> written = Collections.synchronizedList(new ArrayList<>());
        HttpServer server = server(
                Routes.builder()
                        .fallback(EventLoopHandler.blocking(_ -> Response.of(200).stream(sink -> {
                            for (int i = 0; i < 64; i++) {
                                sink.write(ByteBuffer.wrap(content));
                                written.add(i);
                            }
                        }))),
                Duration.ofSeconds(30));
        try (server;
                PeerResponse response = client.open(to(server.port(), HttpMethod.GET, "/x"))) {
            assertThat(response.contentLength()).isEqualTo(PeerResponse.UNKNOWN_LENGTH);
            ByteBuffer first = ByteBuffer.allocate(100);
            response.body().read(first);
            assertThat(written).as("MiB sent while the reader is stalled").hasSizeLessThan(32);
            byte[] rest = readAll(response.body());
            assertThat((long) first.position() + rest.length).isEqualTo(64L * MIB);
        }
    }

    @Test
    void replacesStalePooledConnection() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                // Advertises keep-alive, then closes the connection on the next request.
                for (int i = 0; i < 2; i++) {
                    try (Socket socket = listener.accept()) {
                        readHead(socket);
                        socket.getOutputStream()
                                .write(("HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n" + i)
                                        .getBytes(StandardCharsets.US_ASCII));
                        if (i == 0) readHead(socket);
                    } catch (IOException e) {
                        return;
                    }
                }
            });
            PeerRequest request = to(listener.getLocalPort(), HttpMethod.GET, "/x");
            CompletableFuture<String> texts = new CompletableFuture<>();
            // Send both from one event loop so that they use the same connection.
            client.send(request, first -> client.send(request, second -> texts.complete(text(first) + text(second))));
            assertThat(texts.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("01");
        }
    }

    private static String text(PeerOutcome outcome) {
        return outcome instanceof PeerOutcome.Responded response ? response.text() : outcome.toString();
    }

    private static void readHead(Socket socket) throws IOException {
        int ends = 0;
        while (ends < 2) {
            int b = socket.getInputStream().read();
            if (b < 0) throw new IOException("closed");
            if (b == '\n') ends++;
            else if (b != '\r') ends = 0;
        }
    }

    @Test
    void timeoutNamesUnresponsivePeer() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            PeerRequest request =
                    to(silent.getLocalPort(), HttpMethod.GET, "/x").withTimeout(Duration.ofMillis(300));
            assertThat(send(request)).isInstanceOfSatisfying(PeerOutcome.Failed.class, failed -> {
                assertThat(failed.kind()).isEqualTo(PeerFailure.TIMEOUT);
                assertThat(failed.reason())
                        .contains("127.0.0.1:" + silent.getLocalPort())
                        .contains("did not respond");
            });
            ByteBuf large = Unpooled.wrappedBuffer(new byte[32 * MIB]);
            assertThat(send(with(request, List.of(large))))
                    .isInstanceOfSatisfying(
                            PeerOutcome.Failed.class,
                            failed -> assertThat(failed.reason()).contains("accepted no data"));
            assertThat(large.refCnt()).isEqualTo(1);
        }
    }

    @Test
    void reportsUnreachableOrInvalidPeer() throws Exception {
        for (String peer : List.of("127.0.0.1:1", "no.such.name.invalid:80", "nonsense", "127.0.0.1:99999")) {
            assertThat(send(PeerRequest.of(HttpMethod.GET, peer, "/")))
                    .isInstanceOfSatisfying(PeerOutcome.Failed.class, failed -> {
                        assertThat(failed.kind()).isEqualTo(PeerFailure.REFUSED);
                        assertThat(failed.reason()).contains(peer);
                    });
        }
    }

    @Test
    void resolvesHostName() throws Exception {
        try (HttpServer server = echo()) {
            assertThat(send(PeerRequest.of(HttpMethod.GET, "localhost:" + server.port(), "/x")))
                    .isInstanceOf(PeerOutcome.Responded.class);
        }
    }

    @Test
    void truncatedResponseFails() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (Socket socket = listener.accept()) {
                    readHead(socket);
                    socket.getOutputStream()
                            .write("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\nabc"
                                    .getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    assertThat(e).hasMessage("closed");
                }
            });
            try (PeerResponse response = client.open(to(listener.getLocalPort(), HttpMethod.GET, "/x"))) {
                assertThatThrownBy(() -> readAll(response.body()))
                        .isInstanceOf(PeerException.class)
                        .hasMessageContaining("closed");
            }
        }
    }

    @Test
    void rejectsNonHttpResponse() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (Socket socket = listener.accept()) {
                    readHead(socket);
                    socket.getOutputStream().write("hello there, stranger\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    assertThat(e).hasMessage("closed");
                }
            });
            assertThat(send(to(listener.getLocalPort(), HttpMethod.GET, "/x")))
                    .isInstanceOfSatisfying(
                            PeerOutcome.Failed.class,
                            failed -> assertThat(failed.reason()).contains("malformed HTTP response"));
        }
    }

    @Test
    void limitsBufferedResponseSize() throws Exception {
        try (HttpServer server = server(
                Routes.builder()
                        .fallback(
                                EventLoopHandler.blocking(_ -> Response.of(200).body(new byte[MIB]))),
                Duration.ofSeconds(30))) {
            assertThat(send(to(server.port(), HttpMethod.GET, "/x")))
                    .isInstanceOfSatisfying(
                            PeerOutcome.Failed.class,
                            failed -> assertThat(failed.reason()).contains("response larger than"));
        }
    }

    @Test
    void preventsHeaderAndRequestInjection() throws Exception {
        CompletableFuture<Request> seen = new CompletableFuture<>();
        try (HttpServer server = server(
                Routes.builder().fallback(exchange -> {
                    seen.complete(exchange.request());
                    exchange.respond(Response.of(200));
                }),
                Duration.ofSeconds(30))) {
            send(to(server.port(), HttpMethod.GET, "/x").header("X-A", "b\r\nX-C: d"));
            assertThat(seen.get().headers().get("X-A")).isEqualTo("b  X-C: d");
            assertThat(seen.get().headers().contains("X-C")).isFalse();
        }
        assertThatThrownBy(() -> PeerRequest.of(HttpMethod.GET, "a:1", "/x HTTP/1.1\r\n"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> PeerRequest.of(HttpMethod.GET, "a:1", "/x").header("A: b", "c"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void queuesRequestsBeyondPoolSize() throws Exception {
        try (HttpServer server = echo()) {
            List<CompletableFuture<PeerOutcome>> all = new ArrayList<>();
            for (int i = 0; i < 1000; i++) {
                CompletableFuture<PeerOutcome> outcome = new CompletableFuture<>();
                client.send(to(server.port(), HttpMethod.GET, "/x"), outcome::complete);
                all.add(outcome);
            }
            for (CompletableFuture<PeerOutcome> one : all) {
                assertThat(one.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isInstanceOf(PeerOutcome.Responded.class);
            }
            assertThat(connections).as("connections across two event loops").hasSizeLessThanOrEqualTo(128);
        }
    }
}
