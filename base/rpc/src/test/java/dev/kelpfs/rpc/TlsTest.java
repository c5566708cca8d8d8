package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.Tls;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.testkit.tls.TestAuthority;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests mutual TLS between processes that are configured with certificates. */
class TlsTest {
    private static final TestAuthority AUTHORITY = TestAuthority.named("kelp test");

    private final ExecutorService handlers = Executors.newCachedThreadPool();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    private final Map<String, String> files = new ConcurrentHashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    /** Common name and TLS version of the most recent caller. */
    private final AtomicReference<String> caller = new AtomicReference<>("");

    TlsTest() {
        files.put("ca.crt", AUTHORITY.certificate());
        store("server", AUTHORITY.issue("volume1.example.com"));
        store("client", AUTHORITY.issue("master1"));
        set("grpc.ca", "ca.crt");
        set("grpc.volume.cert", "server.crt");
        set("grpc.volume.key", "server.key");
        set("grpc.master.cert", "client.crt");
        set("grpc.master.key", "client.key");
    }

    @AfterEach
    void stop() {
        runtime.close();
        handlers.shutdownNow();
    }

    private void store(String name, TestAuthority.Issued issued) {
        files.put(name + ".crt", issued.certificate());
        files.put(name + ".key", issued.key());
    }

    private void set(String key, String value) {
        settings.put(Configuration.variable(key), value);
    }

    private TlsSettings tls() throws ConfigurationException {
        return new TlsSettings(Configuration.of(settings), path -> Optional.ofNullable(files.get(path.toString())));
    }

    private RpcServer serve(Optional<Tls> tls) throws IOException {
        SeaweedGrpc.SeaweedImplBase service = new SeaweedGrpc.SeaweedImplBase() {
            @Override
            public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
                observer.onNext(PingResponse.getDefaultInstance());
                observer.onCompleted();
            }
        };
        RpcServerOptions options = RpcServerOptions.on(
                        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .withTls(tls);
        return RpcServer.start(
                runtime,
                options,
                List.of(() -> ServerInterceptors.intercept(service, new CallerRecorder())),
                () -> "id");
    }

    private final class CallerRecorder implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            try {
                X509Certificate shown = (X509Certificate) session.getPeerCertificates()[0];
                caller.set(shown.getSubjectX500Principal().getName() + " " + session.getProtocol());
            } catch (IOException e) {
                caller.set("nobody");
            }
            return next.startCall(call, headers);
        }
    }

    private void ping(RpcServer server, Optional<Tls> tls) {
        ping(server.port(), tls);
    }

    private void ping(int port, Optional<Tls> tls) {
        try (RpcChannels channels = new RpcChannels(runtime, tls)) {
            SeaweedGrpc.newBlockingStub(channels.to(new ServerAddress("127.0.0.1", 1, port)))
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .ping(PingRequest.getDefaultInstance());
        }
    }

    private String callerOf(RpcServer server, Optional<Tls> tls) {
        ping(server, tls);
        return caller.get();
    }

    private void assertRejected(RpcServer server, Optional<Tls> tls) {
        caller.set("");
        assertThatThrownBy(() -> ping(server, tls))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("UNAVAILABLE");
        assertThat(caller.get()).isEmpty();
    }

    @Test
    void authenticatesBothSides() throws Exception {
        TlsSettings tls = tls();
        try (RpcServer server = serve(tls.server("volume").grpc())) {
            assertThat(callerOf(server, tls.outgoingGrpc("master"))).isEqualTo("CN=master1 TLSv1.3");
        }
    }

    @Test
    void rejectsClientWithoutTrustedCertificate() throws Exception {
        TlsSettings tls = tls();
        store("client", TestAuthority.named("another").issue("master1"));
        try (RpcServer server = serve(tls.server("volume").grpc())) {
            assertRejected(server, Optional.empty());
            assertRejected(server, tls.outgoingGrpc("master"));
        }
    }

    @Test
    void rejectsServerFromOtherCa() throws Exception {
        store("server", TestAuthority.named("another").issue("volume1"));
        TlsSettings tls = tls();
        try (RpcServer server = serve(tls.server("volume").grpc())) {
            assertRejected(server, tls.outgoingGrpc("master"));
        }
    }

    /** Masters treat a refused connection as a sign that the leader has exited. */
    @Test
    void distinguishesDeadProcessFromTlsRejection() throws Exception {
        Optional<Tls> client = tls().outgoingGrpc("master");
        int port;
        try (RpcServer server = serve(tls().server("volume").grpc())) {
            port = server.port();
            assertThatThrownBy(() -> ping(server, tls().outgoingGrpc("nobody")))
                    .satisfies(failed -> assertThat(ConnectFailures.isRefused(Status.fromThrowable(failed)))
                            .isFalse());
        }
        assertThatThrownBy(() -> ping(port, client))
                .satisfies(failed -> assertThat(ConnectFailures.isRefused(Status.fromThrowable(failed)))
                        .isTrue());
    }

    @Test
    void prefersClientCertificate() throws Exception {
        store("other", AUTHORITY.issue("master1 as a client"));
        set("grpc.master.client_cert", "other.crt");
        set("grpc.master.client_key", "other.key");
        TlsSettings tls = tls();
        try (RpcServer server = serve(tls.server("volume").grpc())) {
            assertThat(callerOf(server, tls.outgoingGrpc("master"))).startsWith("CN=master1 as a client");
        }
    }

    @Test
    void enforcesAllowedCommonNames() throws Exception {
        set("grpc.volume.allowed_commonNames", "filer1, master1");
        TlsSettings listed = tls();
        try (RpcServer server = serve(listed.server("volume").grpc())) {
            assertThat(callerOf(server, listed.outgoingGrpc("master"))).startsWith("CN=master1");
            assertRejected(server, listed.outgoingGrpc("volume"));
        }
        set("grpc.allowed_wildcard_domain", ".example.com");
        TlsSettings suffix = tls();
        try (RpcServer server = serve(suffix.server("volume").grpc())) {
            assertThat(callerOf(server, suffix.outgoingGrpc("volume"))).startsWith("CN=volume1.example.com");
        }
    }

    @Test
    void usesConfiguredTlsVersions() throws Exception {
        set("tls.max_version", "TLS 1.2");
        set("tls.cipher_suites", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384");
        TlsSettings tls = tls();
        try (RpcServer server = serve(tls.server("volume").grpc())) {
            assertThat(callerOf(server, tls.outgoingGrpc("master"))).endsWith("TLSv1.2");
        }
    }

    @Test
    void reloadsValidCertificatesAndIgnoresBrokenOnes() throws Exception {
        TlsSettings tls = tls();
        Optional<Tls> client = tls.outgoingGrpc("master");
        try (RpcServer server = serve(tls.server("volume").grpc())) {
            assertThat(callerOf(server, client)).startsWith("CN=master1 ");

            store("client", AUTHORITY.issue("master1 renewed"));
            assertThat(tls.refresh()).isEmpty();
            assertThat(callerOf(server, client)).startsWith("CN=master1 renewed");

            files.put("client.key", AUTHORITY.issue("somebody").key());
            files.remove("server.crt");
            assertThat(tls.refresh())
                    .hasSize(2)
                    .anySatisfy(problem -> assertThat(problem).contains("client.key", "does not match", "client.crt"))
                    .anySatisfy(problem -> assertThat(problem).contains("server.crt", "does not exist"));
            assertThat(callerOf(server, client)).startsWith("CN=master1 renewed");

            TestAuthority successor = TestAuthority.named("the next one");
            files.put("ca.crt", successor.certificate() + AUTHORITY.certificate());
            store("server", successor.issue("volume1"));
            store("client", successor.issue("master1 at last"));
            assertThat(tls.refresh()).isEmpty();
            assertThat(callerOf(server, client)).startsWith("CN=master1 at last");
        }
    }

    @Test
    void acceptsOpensslKeyFormats() throws Exception {
        TestAuthority.Issued rsa = AUTHORITY.issue("rsa", TestAuthority.pair("RSA", 2048));
        TestAuthority.Issued elliptic = AUTHORITY.issue("ec");
        TestAuthority.Issued edwards = AUTHORITY.issue("ed", TestAuthority.pair("Ed25519", 255));
        files.put("server.crt", "subject=whatever\n" + rsa.certificate());
        files.put("server.key", TestAuthority.pem("RSA PRIVATE KEY", inner(rsa)));
        files.put("client.crt", elliptic.certificate());
        files.put(
                "client.key",
                "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
                        + TestAuthority.pem("EC PRIVATE KEY", inner(elliptic)));
        TlsSettings tls = tls();
        try (RpcServer server = serve(tls.server("volume").grpc())) {
            assertThat(callerOf(server, tls.outgoingGrpc("master"))).startsWith("CN=ec");
            store("client", edwards);
            assertThat(callerOf(server, tls.outgoingGrpc("master"))).startsWith("CN=ed");
        }
    }

    /**
     * Extracts the algorithm-specific key from its PKCS #8 encoding, where it is the content of the trailing octet
     * string.
     */
    private static byte[] inner(TestAuthority.Issued issued) {
        byte[] pkcs8 = issued.pair().getPrivate().getEncoded();
        for (int at = 4; at < pkcs8.length; at++) {
            boolean octets = pkcs8[at] == 4;
            int first = pkcs8[at + 1] & 0xff;
            int header = first < 0x80 ? 2 : first - 0x80 + 2;
            int length = first;
            if (first >= 0x80) length = (pkcs8[at + 2] & 0xff) << 8 | pkcs8[at + 3] & 0xff;
            if (first == 0x81) length = pkcs8[at + 2] & 0xff;
            if (octets && at + header + length == pkcs8.length) {
                return Arrays.copyOfRange(pkcs8, at + header, pkcs8.length);
            }
        }
        throw new AssertionError("no key found in the PKCS #8 encoding");
    }

    @Test
    void rejectsIncompleteOrInvalidSettings() {
        assertInvalid("grpc.volume.key", "", "grpc.volume.cert", "grpc.volume.key is not");
        assertInvalid("grpc.ca", "", "requires grpc.ca");
        assertInvalid("grpc.volume.cert", "nowhere.crt", "nowhere.crt", "does not exist");
        assertInvalid("grpc.volume.cert", "server.key", "no PEM certificate");
        assertInvalid("grpc.volume.key", "client.key", "does not match");
        assertInvalid("grpc.volume.key", "ca.crt", "no PEM private key");
        assertInvalid("tls.min_version", "TLS 1.4", "TLS 1.4", "TLS 1.3");
        assertInvalid("tls.max_version", "TLS 1.1", "tls.max_version");
        assertInvalid("tls.cipher_suites", "ROT13", "ROT13");
        assertInvalid("https.volume.ca", "ca.crt", "https.volume.cert");
        assertInvalid("https.volume.cert", "server.crt", "https.volume.key is not");
        assertInvalid("https.client.enabled", "perhaps", "true or false");
        files.put("locked.key", TestAuthority.pem("ENCRYPTED PRIVATE KEY", new byte[] {1}));
        assertInvalid("grpc.volume.key", "locked.key", "encrypted");
    }

    /**
     * Regression test: the documented file had no certificate for the filer and the S3 gateway, so they served gRPC in
     * plaintext.
     */
    @Test
    void forbidsPlaintextWhenCaIsSet() {
        for (String without : List.of("filer", "s3")) {
            assertThatThrownBy(() -> tls().server(without))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll("grpc.ca", "grpc." + without + ".cert", "plaintext");
        }
        assertThatThrownBy(() -> tls().client())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("grpc.client.cert");
    }

    private void assertInvalid(String key, String value, String... expected) {
        String before = settings.getOrDefault(Configuration.variable(key), "");
        set(key, value);
        assertThatThrownBy(() -> tls().server("volume"))
                .as(key)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(expected);
        set(key, before);
    }

    @Test
    void usesPlaintextWithoutCertificates() throws Exception {
        settings.clear();
        assertThat(tls().server("volume")).satisfies(plain -> {
            assertThat(plain.grpc()).isEmpty();
            assertThat(plain.outgoingGrpc()).isEmpty();
            assertThat(plain.http()).isEmpty();
            assertThat(plain.outgoing().scheme()).isEqualTo("http://");
        });
    }
}
