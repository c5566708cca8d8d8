package dev.kelpfs.filerstore.etcd;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.DurationText;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.wire.etcd.AuthGrpc;
import dev.kelpfs.wire.etcd.AuthenticateRequest;
import dev.kelpfs.wire.etcd.KVGrpc;
import dev.kelpfs.wire.etcd.KeyValue;
import dev.kelpfs.wire.etcd.RangeRequest;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Connections to the members of an etcd cluster. Any member can serve any call; if one is down, the next is tried.
 * Thread-safe.
 */
final class EtcdConnections implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
    /** How long to keep retrying while members are unavailable, which allows time for a leader election. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(3);

    private static final long RETRY_BACKOFF_MILLIS = 50;
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final String description;
    private final List<ManagedChannel> members;
    private final Duration timeout;
    private final AuthenticateRequest login;
    private final Ticker ticker = Ticker.system();
    private volatile int member;
    /** The auth token; empty if etcd does not require authentication. */
    private volatile String token = "";
    /** Whether etcd reported that authentication is disabled, although credentials are configured. */
    private volatile boolean isAuthDisabled;

    private EtcdConnections(
            String description, List<ManagedChannel> members, Duration timeout, AuthenticateRequest login) {
        this.description = description;
        this.members = members;
        this.timeout = timeout;
        this.login = login;
    }

    /** Creates the channels without connecting yet. */
    static EtcdConnections open(StoreSettings settings) throws ConfigurationException {
        List<String> servers =
                List.of(settings.text("servers", "localhost:2379").split("\\s*,\\s*"));
        boolean isEncrypted = !(settings.text("tls_ca_file", "") + settings.text("tls_client_crt_file", "")).isEmpty();
        Optional<SslContext> tls = isEncrypted ? Optional.of(tls(settings)) : Optional.empty();
        AuthenticateRequest login = AuthenticateRequest.newBuilder()
                .setName(settings.text("username", ""))
                .setPassword(settings.text("password", ""))
                .build();
        Duration timeout = timeout(settings);
        List<ManagedChannel> members = new ArrayList<>();
        for (String server : servers) {
            if (!server.matches("[^/]+:\\d+")) {
                throw new ConfigurationException(settings.key("servers")
                        + " must be a comma-separated list of hosts and ports such as localhost:2379, got \"" + server
                        + "\" from " + settings.configuration().origin(settings.key("servers")));
            }
            // Brackets in IPv6 addresses must be escaped in a URI path.
            NettyChannelBuilder builder = NettyChannelBuilder.forTarget(
                            "dns:///" + server.replace("[", "%5B").replace("]", "%5D"))
                    .directExecutor()
                    .maxInboundMessageSize(Integer.MAX_VALUE);
            tls.ifPresentOrElse(builder::sslContext, builder::usePlaintext);
            members.add(builder.build());
        }
        return new EtcdConnections("etcd at " + String.join(", ", servers), members, timeout, login);
    }

    private static Duration timeout(StoreSettings settings) throws ConfigurationException {
        String text = settings.text("timeout", "");
        try {
            Duration timeout = text.isEmpty() ? DEFAULT_TIMEOUT : DurationText.parse(text);
            if (timeout.isPositive() && timeout.compareTo(MAX_TIMEOUT) <= 0) return timeout;
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(settings.key("timeout") + ": " + e.getMessage(), e);
        }
        throw new ConfigurationException(settings.key("timeout") + " must be positive and at most 1m, got " + text);
    }

    private static SslContext tls(StoreSettings settings) throws ConfigurationException {
        return new JdkSslContext(
                settings.tls("tls_ca_file", "tls_client_crt_file", "tls_client_key_file"),
                true,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        "h2"),
                ClientAuth.NONE,
                null,
                false);
    }

    /** Returns the value of a key. */
    Optional<ByteString> find(ByteString key) throws IOException {
        RangeRequest one = RangeRequest.newBuilder().setKey(key).build();
        return call(etcd -> etcd.range(one)).getKvsList().stream()
                .map(KeyValue::getValue)
                .findFirst();
    }

    /** Runs an idempotent call, with retries. */
    <T> T call(Function<KVGrpc.KVBlockingStub, T> call) throws IOException {
        // Detach from the caller's gRPC context: with group commit, this thread also writes other clients' changes,
        // which must not be cancelled if its own client disconnects.
        Context client = Context.ROOT.attach();
        try {
            return callWithRetries(call);
        } finally {
            Context.ROOT.detach(client);
        }
    }

    private <T> T callWithRetries(Function<KVGrpc.KVBlockingStub, T> call) throws IOException {
        long begin = ticker.nanos();
        boolean isNewToken = false;
        while (true) {
            int current = member;
            ManagedChannel channel = members.get(current);
            // Other threads may clear the token concurrently.
            String sent = token;
            try {
                if (sent.isEmpty() && !login.getName().isEmpty() && !isAuthDisabled) {
                    sent = authenticate(channel);
                    token = sent;
                    isNewToken = true;
                }
                return call.apply(withOptions(KVGrpc.newBlockingStub(channel), sent));
            } catch (StatusRuntimeException e) {
                boolean isTokenStale =
                        !isNewToken && (isAuthDisabled || !sent.isEmpty()) && rejectsToken(e.getStatus());
                boolean isUnavailable = e.getStatus().getCode() == Status.Code.UNAVAILABLE
                        && ticker.since(begin).compareTo(RETRY_TIMEOUT) < 0;
                // A member that lost power times out instead of refusing connections, so switch to the next member for
                // later calls.
                if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) member = (current + 1) % members.size();
                if (!isTokenStale && !isUnavailable) throw failure(e);
                token = "";
                isAuthDisabled = false;
                if (isUnavailable) failOver(current, e);
            }
        }
    }

    /** Authenticates and returns the token, or an empty string if etcd has authentication disabled. */
    private String authenticate(ManagedChannel channel) {
        try {
            return withOptions(AuthGrpc.newBlockingStub(channel), "")
                    .authenticate(login)
                    .getToken();
        } catch (StatusRuntimeException e) {
            if (!String.valueOf(e.getStatus().getDescription()).contains("authentication is not enabled")) throw e;
            isAuthDisabled = true;
            return "";
        }
    }

    /**
     * Returns whether etcd rejected the auth token. Any user or role change invalidates JWT tokens, and a missing token
     * is reported as an empty user name.
     */
    private static boolean rejectsToken(Status status) {
        String reason = String.valueOf(status.getDescription());
        return status.getCode() == Status.Code.UNAUTHENTICATED
                || reason.contains("revision of auth store is old")
                || reason.contains("user name is empty");
    }

    private <S extends AbstractStub<S>> S withOptions(S stub, String token) {
        S withOptions = stub.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (token.isEmpty()) return withOptions;
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return withOptions.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private void failOver(int current, StatusRuntimeException failed) throws IOException {
        int next = (current + 1) % members.size();
        member = next;
        members.get(next).resetConnectBackoff();
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_BACKOFF_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(failed);
        }
    }

    private IOException failure(StatusRuntimeException failed) {
        String reason = String.valueOf(failed.getStatus().getDescription());
        if (reason.contains("space exceeded")) {
            reason += ". Compact and defragment etcd, then run: etcdctl alarm disarm. Set"
                    + " --auto-compaction-retention to limit its size";
        }
        return new IOException(
                "filer metadata store (" + description + ") failed: "
                        + failed.getStatus().getCode() + ", " + reason,
                failed);
    }

    @Override
    public void close() {
        members.forEach(ManagedChannel::shutdownNow);
    }

    @Override
    public String toString() {
        return description;
    }
}
