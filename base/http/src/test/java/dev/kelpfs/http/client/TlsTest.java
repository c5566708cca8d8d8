package dev.kelpfs.http.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.HttpTimeouts;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.http.client.PeerClient.PeerException;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.tls.TestAuthority;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Tests HTTP over TLS between servers, and with misconfigured clients. */
class TlsTest {
    private static final Duration LIMIT = Await.MAX_TIMEOUT;
    private static final String PROTOCOL = "test-1";
    private static final int MIB = 1 << 20;
    private static final TestAuthority AUTHORITY = TestAuthority.named("kelp test");

    private final HttpRuntime runtime = HttpRuntime.start(2, InstantSource.system(), Ticker.system());
    private final Map<String, String> files = new HashMap<>();
    private final Map<String, String> settings = new HashMap<>();

    TlsTest() {
        TestAuthority.Issued server = AUTHORITY.issue("volume1");
        files.putAll(Map.of(
                "ca.crt", AUTHORITY.certificate(), "server.crt", server.certificate(), "server.key", server.key()));
        set("https.volume.cert", "server.crt");
        set("https.volume.key", "server.key");
        set("https.client.enabled", "true");
        set("https.client.ca", "ca.crt");
    }

    @AfterEach
    void stop() {
        runtime.close();
    }

    private void set(String key, String value) {
        settings.put(Configuration.variable(key), value);
    }

    private TlsSettings tls() throws ConfigurationException {
        return new TlsSettings(Configuration.of(settings), path -> Optional.ofNullable(files.get(path.toString())));
    }

    private HttpServer serve(Routes.Builder routes) throws Exception {
        return HttpServer.start(
                runtime,
                HttpServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                        .withTimeouts(HttpTimeouts.defaults().withDrain(Duration.ofMillis(200)))
                        .withTls(tls().server("volume").http()),
                routes.build());
    }

    private HttpServer echo() throws Exception {
        return serve(Routes.builder()
                .fallback(EventLoopHandler.blocking(request -> Response.of(200).body(readAll(request.body())))));
    }

    private PeerClient client(PeerHttpSettings outgoing) {
        return new PeerClient(runtime, Ticker.system(), PROTOCOL, outgoing);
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

    private static PeerRequest to(HttpServer server, HttpMethod method) {
        return PeerRequest.of(method, "localhost:" + server.port(), "/x");
    }

    @Test
    void transfersLargeBodiesOverPooledConnections() throws Exception {
        byte[] content = new Seed(1).bytes(8 * MIB);
        List<ByteBuf> pieces = new ArrayList<>();
        for (int at = 0; at < content.length; at += MIB) pieces.add(Unpooled.wrappedBuffer(content, at, MIB));
        PeerRequest request = to(echo(), HttpMethod.POST);
        request = new PeerRequest(request.method(), request.peer(), request.target(), List.of(), pieces, LIMIT);
        try (PeerClient client = client(tls().outgoingHttp())) {
            for (int i = 0; i < 2; i++) {
                try (PeerResponse response = client.open(request)) {
                    assertThat(readAll(response.body())).isEqualTo(content);
                }
            }
            assertThat(client.scheme()).isEqualTo("https://");
        }
    }

    /**
     * Encrypted data queued for the peer is not charged to any budget, so many concurrent replica writes could
     * otherwise exhaust buffer memory.
     */
    @Test
    void encryptionRespectsBackpressure() throws Exception {
        ByteBuf content = Unpooled.wrappedBuffer(new Seed(5).bytes(64 * MIB));
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        AtomicLong buffered = new AtomicLong();
        CountDownLatch reads = new CountDownLatch(1);
        HttpServer server = serve(Routes.builder().fallback(EventLoopHandler.blocking(request -> {
            started.complete(true);
            reads.await();
            return Response.of(200).body(checksum(readAll(request.body())));
        })));
        PeerRequest request = to(server, HttpMethod.POST);
        PeerRequest large = new PeerRequest(
                request.method(),
                request.peer(),
                request.target(),
                List.of(),
                List.of(content.slice(0, 10), content.slice(10, 60 * MIB), content.slice(10 + 60 * MIB, 4 * MIB - 10)),
                LIMIT);
        CompletableFuture<PeerOutcome> outcome = new CompletableFuture<>();
        try (server;
                PeerClient client = client(tls().outgoingHttp())) {
            client.send(large, outcome::complete);
            started.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            Await.until("encryption stalls", LIMIT, () -> {
                long now = runtime.bufferBytes();
                return buffered.getAndSet(now) == now;
            });
            assertThat(buffered.get()).as("buffers on both sides").isLessThan(32L * MIB);
            reads.countDown();
            assertThat(outcome.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(
                            PeerOutcome.Responded.class,
                            response -> assertThat(response.text()).isEqualTo(checksum(content.array())));
        } finally {
            reads.countDown();
        }
    }

    private static String checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return bytes.length + " " + checksum.getValue();
    }

    /** BoringSSL serves the RSA and EC keys, and the JDK takes over for the Ed25519 key. */
    @Test
    void presentsEachReloadedCertificateInBothProtocolVersions() throws Exception {
        TlsSettings reloadable = tls();
        HttpServerOptions options = HttpServerOptions.on(
                        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .withTls(reloadable.server("volume").http());
        try (HttpServer server =
                HttpServer.start(runtime, options, Routes.builder().build())) {
            for (KeyPair keys : List.of(
                    TestAuthority.pair("RSA", 2048),
                    TestAuthority.pair("Ed25519", 255),
                    TestAuthority.pair("EC", 384),
                    TestAuthority.pair("EC", 521))) {
                TestAuthority.Issued issued = AUTHORITY.issue("volume1", keys);
                files.putAll(Map.of("server.crt", issued.certificate(), "server.key", issued.key()));
                assertThat(reloadable.refresh()).isEmpty();
                for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
                    SSLContext context =
                            tls().outgoingHttp().tls().orElseThrow().context();
                    try (SSLSocket socket =
                            (SSLSocket) context.getSocketFactory().createSocket("localhost", server.port())) {
                        socket.setEnabledProtocols(new String[] {protocol});
                        socket.startHandshake();
                        assertThat(socket.getSession().getPeerCertificates()[0].getPublicKey())
                                .as(protocol)
                                .isEqualTo(keys.getPublic());
                    }
                }
            }
        }
    }

    /** The JDK disables the suites without forward secrecy, whereas Netty enables them in BoringSSL. */
    @Test
    void rejectsRsaKeyExchange() throws Exception {
        assumeTrue(OpenSsl.isAvailable(), "only BoringSSL can offer such a suite");
        TestAuthority.Issued issued = AUTHORITY.issue("volume1", TestAuthority.pair("RSA", 2048));
        files.putAll(Map.of("server.crt", issued.certificate(), "server.key", issued.key()));
        try (HttpServer server = echo()) {
            assertThat(answersHello(server, "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"))
                    .isTrue();
            assertThat(answersHello(server, "TLS_RSA_WITH_AES_128_GCM_SHA256")).isFalse();
        }
    }

    /** Returns whether the server continues a TLS 1.2 handshake that offers one suite. */
    private static boolean answersHello(HttpServer server, String suite) throws IOException {
        SSLEngine client = SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL)
                .protocols("TLSv1.2")
                .ciphers(List.of(suite))
                .build()
                .newEngine(UnpooledByteBufAllocator.DEFAULT, "localhost", server.port());
        ByteBuffer hello = ByteBuffer.allocate(1 << 15);
        client.wrap(ByteBuffer.allocate(0), hello);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.getOutputStream().write(hello.array(), 0, hello.position());
            // Both records are of the handshake type, unless the server sends an alert.
            return socket.getInputStream().read() == hello.get(0);
        }
    }

    @Test
    void acceptsOnlyConfiguredProtocolVersions() throws Exception {
        SSLContext unrestricted = tls().outgoingHttp().tls().orElseThrow().context();
        for (String version : List.of("1.2", "1.3")) {
            set("tls.min_version", "TLS " + version);
            set("tls.max_version", "TLS " + version);
            try (HttpServer server = echo()) {
                shakeHands(unrestricted, server, "TLSv" + version);
                String other = version.equals("1.2") ? "TLSv1.3" : "TLSv1.2";
                assertThatThrownBy(() -> shakeHands(unrestricted, server, other), other)
                        .isInstanceOf(IOException.class);
            }
        }
    }

    private static void shakeHands(SSLContext context, HttpServer server, String protocol) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", server.port())) {
            socket.setEnabledProtocols(new String[] {protocol});
            socket.startHandshake();
        }
    }

    @Test
    void sendsMessagesOverTls() throws Exception {
        HttpServer server = serve(Routes.builder()
                .fallback(exchange -> exchange.upgradeToMessages(PROTOCOL, (content, sender) -> {
                    String text = content.toString(StandardCharsets.UTF_8);
                    sender.respond(out -> out.writeCharSequence(text + " too", StandardCharsets.UTF_8));
                })));
        EventLoop loop = (EventLoop) runtime.loops().iterator().next();
        CompletableFuture<String> response = new CompletableFuture<>();
        PeerResponseCallback callback = new PeerResponseCallback() {
            @Override
            public void responded(ByteBuf content) {
                response.complete(content.toString(StandardCharsets.UTF_8));
            }

            @Override
            public void failed(PeerFailure kind, String reason) {
                response.complete(reason);
            }
        };
        try (server;
                PeerClient client = client(tls().outgoingHttp())) {
            Await.until(
                    "the peer accepts messages",
                    LIMIT,
                    () -> loop.submit(() -> client.sendMessage(
                                    "127.0.0.1:" + server.port(),
                                    out -> out.writeCharSequence("me", StandardCharsets.UTF_8),
                                    LIMIT,
                                    callback))
                            .get());
            assertThat(response.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("me too");
        }
    }

    @Test
    void disablesSendfile() throws Exception {
        HttpServer server = serve(Routes.builder()
                .fallback(EventLoopHandler.blocking(_ -> Response.of(200).stream(
                        1,
                        sink -> sink.write(ByteBuffer.wrap(new byte[] {(byte) (sink.acceptsFiles() ? 'y' : 'n')}))))));
        try (server;
                PeerClient client = client(tls().outgoingHttp());
                PeerResponse response = client.open(to(server, HttpMethod.GET))) {
            assertThat(readAll(response.body())).isEqualTo(new byte[] {'n'});
        }
    }

    @Test
    void plaintextClientGetsClearError() throws Exception {
        try (HttpServer server = echo();
                PeerClient client = client(PeerHttpSettings.PLAIN);
                PeerResponse response = client.open(to(server, HttpMethod.GET))) {
            assertThat(response.status()).isEqualTo(400);
            assertThat(new String(readAll(response.body()), StandardCharsets.UTF_8))
                    .contains("only accepts HTTPS");
        }
    }

    @Test
    void rejectsUntrustedServerUnlessVerificationIsSkipped() throws Exception {
        TestAuthority.Issued stranger = TestAuthority.named("another").issue("volume1");
        files.putAll(Map.of("server.crt", stranger.certificate(), "server.key", stranger.key()));
        try (HttpServer server = echo()) {
            try (PeerClient client = client(tls().outgoingHttp())) {
                assertThatThrownBy(() -> client.open(to(server, HttpMethod.GET)))
                        .isInstanceOf(PeerException.class)
                        .hasMessageContaining("TLS handshake with");
            }
            set("https.client.insecure_skip_verify", "true");
            try (PeerClient client = client(tls().outgoingHttp());
                    PeerResponse response = client.open(to(server, HttpMethod.GET))) {
                assertThat(response.status()).isEqualTo(200);
            }
        }
    }

    @Test
    void requiresClientCertificateWhenCaIsSet() throws Exception {
        TestAuthority.Issued shown = AUTHORITY.issue("volume2");
        files.putAll(Map.of("client.crt", shown.certificate(), "client.key", shown.key()));
        set("https.volume.ca", "ca.crt");
        try (HttpServer server = echo()) {
            try (PeerClient client = client(tls().outgoingHttp())) {
                assertThatThrownBy(() -> client.open(to(server, HttpMethod.GET)))
                        .isInstanceOf(PeerException.class);
            }
            set("https.client.cert", "client.crt");
            set("https.client.key", "client.key");
            try (PeerClient client = client(tls().outgoingHttp());
                    PeerResponse response = client.open(to(server, HttpMethod.GET))) {
                assertThat(response.status()).isEqualTo(200);
            }
            try (HttpClient client = tls().outgoingHttp().client().build()) {
                assertThat(get(client, server).statusCode()).isEqualTo(200);
            }
        }
    }

    private static HttpResponse<String> get(HttpClient client, HttpServer server) throws Exception {
        URI uri = URI.create("https://localhost:" + server.port() + "/x");
        return client.send(HttpRequest.newBuilder(uri).timeout(LIMIT).build(), BodyHandlers.ofString());
    }

    @RepeatedTest(5)
    void deliversFullResponseBeforeClose() throws Exception {
        byte[] content = new Seed(4).bytes(3 * MIB);
        HttpServer server = serve(Routes.builder()
                .fallback(exchange ->
                        exchange.respond(Response.of(200).body(content).closeConnection())));
        PeerRequest request = to(server, HttpMethod.POST);
        // The server lingers because the rest of the body is unread.
        PeerRequest unwanted = new PeerRequest(
                request.method(),
                request.peer(),
                request.target(),
                List.of(),
                List.of(Unpooled.wrappedBuffer(new byte[2 * MIB])),
                LIMIT);
        try (server;
                PeerClient client = client(tls().outgoingHttp());
                PeerResponse response = client.open(unwanted)) {
            assertThat(readAll(response.body())).isEqualTo(content);
        }
    }
}
