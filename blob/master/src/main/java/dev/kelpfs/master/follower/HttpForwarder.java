package dev.kelpfs.master.follower;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.core.tls.LazyHttpClient;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.ProxyHeaders;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards HTTP requests to the leader over at most one hop, streaming bodies in both directions. Forwarded requests
 * are marked with a header, and a non-leader rejects them instead of forwarding them again. Thread-safe.
 */
public final class HttpForwarder implements AutoCloseable {
    /** Request header naming the master that forwarded the request. */
    public static final String FORWARDED = "X-Kelp-Forwarded-By";
    /** Response header indicating that this master is not the leader and did not process the request. */
    public static final String NOT_LEADER = "X-Kelp-Not-Leader";

    private static final Logger LOG = LoggerFactory.getLogger(HttpForwarder.class);
    private static final String FORWARDED_FOR = "X-Forwarded-For";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(130);
    /**
     * Timeouts for slow requests. A vacuum is disk-bound and may run for hours; the leader allows 30 minutes for an
     * upload.
     */
    private static final Map<String, Duration> SLOW_PATH_TIMEOUTS =
            Map.of("/vol/vacuum", Duration.ofHours(24), "/submit", Duration.ofMinutes(31));

    private static final int SMALL_BODY_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = 16 << 10;

    /** Paths that are not idempotent, even though clients call them with GET. */
    private static final Set<String> NON_IDEMPOTENT_PATHS =
            Set.of("/vol/grow", "/vol/vacuum", "/col/delete", "/submit");

    private final LeaderWaitQueue waitQueue;
    private final LeaderResponseWaiter responseWaiter;
    private final PendingLeadership pendingLeadership;
    private final ServerAddress self;
    private final ExecutorService threads;
    private final PeerHttpSettings outgoing;
    /** Created lazily, because only followers forward requests. */
    private final LazyHttpClient http;

    /**
     * Creates a forwarder.
     *
     * @param threads runs the HTTP client's tasks; owned by the caller
     * @param outgoing the settings for connections between masters
     */
    public HttpForwarder(
            LeaderWaitQueue waitQueue,
            LeaderResponseWaiter responseWaiter,
            PendingLeadership pendingLeadership,
            ServerAddress self,
            ExecutorService threads,
            PeerHttpSettings outgoing) {
        this.pendingLeadership = pendingLeadership;
        this.outgoing = outgoing;
        this.waitQueue = waitQueue;
        this.responseWaiter = responseWaiter;
        this.self = self;
        this.threads = threads;
        this.http = new LazyHttpClient(() -> outgoing.client()
                .connectTimeout(CONNECT_TIMEOUT)
                .followRedirects(HttpClient.Redirect.NEVER)
                .executor(threads));
    }

    /**
     * Forwards the request and relays the leader's response, or responds with 503 if no leader responds in time. Runs
     * on the event loop.
     */
    public void forward(Exchange exchange) {
        if (!pendingLeadership.isTermStarting()) {
            toLeader(exchange);
            return;
        }
        threads.execute(() -> {
            try {
                pendingLeadership.await();
            } catch (InterruptedException e) {
                exchange.respond(unavailable("this master is shutting down"));
                return;
            }
            exchange.later(() -> handleLocally(exchange));
        });
    }

    /**
     * Sends the leader a test request. The HTTP client's first use takes 250 ms in a cold JVM, which would otherwise
     * delay the first request after a failover.
     */
    public void warmUp() throws InterruptedException {
        try {
            waitQueue.callLeader(leader -> {
                URI probeUri = URI.create(outgoing.scheme() + leader.address().http() + "/cluster/healthz");
                return http.get()
                        .send(
                                HttpRequest.newBuilder(probeUri)
                                        .timeout(CONNECT_TIMEOUT)
                                        .build(),
                                BodyHandlers.discarding());
            });
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception failure) {
            LOG.debug("The leader did not respond to a liveness probe", failure);
        }
    }

    private void handleLocally(Exchange exchange) {
        try {
            if (!pendingLeadership.tryRespond(exchange)) toLeader(exchange);
        } catch (Exception e) {
            exchange.fail(e);
        }
    }

    private void toLeader(Exchange exchange) {
        if (exchange.request().headers().contains(FORWARDED)) {
            exchange.respond(unavailable("this master is not the leader; try again shortly")
                    .header(NOT_LEADER, "1"));
        } else {
            exchange.offload(this::forward);
        }
    }

    private Response forward(Request request) throws Exception {
        boolean idempotent = isIdempotent(request.isRead(), request.path());
        Body body = Body.of(request);
        try {
            return waitQueue.callLeader(leader -> forwardTo(leader, request, body, idempotent && body.isBuffered()));
        } catch (LeaderWaitQueue.NoLeaderException e) {
            return unavailable(String.valueOf(e.getMessage()));
        } catch (LeaderResponseWaiter.LeaderLostException e) {
            return Response.error(502, String.valueOf(e.getMessage()));
        } catch (IOException failure) {
            return Response.error(
                    502,
                    "the leader did not respond: " + failure.getMessage() + "; the outcome of the request is unknown");
        }
    }

    /**
     * Returns whether a request is safe to retry.
     *
     * @param read whether the method is GET or HEAD
     */
    static boolean isIdempotent(boolean read, String path) {
        return path.equals("/dir/assign") || (read && !NON_IDEMPOTENT_PATHS.contains(path));
    }

    private static Response unavailable(String reason) {
        return Response.json(503, "{\"error\":" + JsonText.quote(reason) + "}").header("Retry-After", "1");
    }

    private Response forwardTo(LeaderTracker.Leader leader, Request request, Body body, boolean idempotent)
            throws IOException, InterruptedException, LeaderWaitQueue.RetryableException,
                    LeaderResponseWaiter.LeaderLostException {
        String target = ForwardedTarget.of(request.rawPath(), request.rawQuery());
        HttpRequest.Builder builder = HttpRequest.newBuilder(
                        URI.create(outgoing.scheme() + leader.address().http() + target))
                .timeout(SLOW_PATH_TIMEOUTS.getOrDefault(request.path(), RESPONSE_TIMEOUT))
                .method(method(request), body.publisher());
        for (Map.Entry<String, String> header : request.headers()) {
            boolean passed = ProxyHeaders.isForwarded(header.getKey())
                    && !header.getKey().equalsIgnoreCase(FORWARDED_FOR);
            if (passed) builder.header(header.getKey(), header.getValue());
        }
        String peer = request.remoteAddress().getAddress().getHostAddress();
        builder.header(
                FORWARDED_FOR,
                request.header(FORWARDED_FOR)
                        .map(before -> before + ", " + peer)
                        .orElse(peer));
        builder.header(FORWARDED, self.http());
        HttpResponse<InputStream> response = send(builder.build(), leader, idempotent, body);
        if (response.headers().firstValue(NOT_LEADER).isPresent()) {
            response.body().close();
            if (body.isBuffered())
                throw new LeaderWaitQueue.RetryableException(leader.address().http() + " is not the leader", null);
            return unavailable("the leader changed while the request was in flight; try again shortly");
        }
        try {
            return response(response, request);
        } catch (IOException failure) {
            if (idempotent)
                throw new LeaderWaitQueue.RetryableException(
                        "the response from " + leader.address().http() + " was truncated: " + failure, failure);
            throw failure;
        }
    }

    /**
     * Returns the HTTP method for the forwarded request. The JDK client retries a GET up to four times if the
     * connection closes without a response, so non-idempotent requests are sent as POST. The leader accepts any method
     * on these paths. {@code /submit} is not converted, because a GET on it has no effect.
     */
    private static String method(Request request) {
        boolean changes = request.isRead()
                && !isIdempotent(true, request.path())
                && !request.path().equals("/submit");
        return changes ? "POST" : request.method().name();
    }

    private HttpResponse<InputStream> send(
            HttpRequest request, LeaderTracker.Leader leader, boolean idempotent, Body body)
            throws IOException, InterruptedException, LeaderWaitQueue.RetryableException,
                    LeaderResponseWaiter.LeaderLostException {
        try {
            return responseWaiter.await(
                    leader, http.get().sendAsync(request, BodyHandlers.ofInputStream()), idempotent);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            boolean notSent = body.isUnsent()
                    && (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException);
            if (notSent || (idempotent && cause instanceof IOException)) {
                throw new LeaderWaitQueue.RetryableException(
                        leader.address().http() + " did not respond: " + cause, cause);
            }
            throw cause instanceof IOException known ? known : new IOException(cause);
        }
    }

    private static Response response(HttpResponse<InputStream> response, Request request) throws IOException {
        Response reply = Response.of(response.statusCode());
        response.headers().map().forEach((name, values) -> {
            if (!ProxyHeaders.isForwarded(name)) return;
            values.forEach(value -> reply.addHeader(name, value));
        });
        long length = response.headers().firstValueAsLong("Content-Length").orElse(-1);
        if (request.method().name().equals("HEAD")) {
            response.body().close();
            return length < 0 ? reply : reply.headLength(length);
        }
        // Buffer small responses, so that the request can be retried on the next leader if the response is truncated.
        if (length >= 0 && length <= SMALL_BODY_BYTES) {
            try (InputStream body = response.body()) {
                return reply.body(body.readAllBytes());
            }
        }
        return length > 0
                ? reply.stream(length, sink -> copy(response, sink))
                : reply.stream(sink -> copy(response, sink));
    }

    private static void copy(HttpResponse<InputStream> response, BodySink sink)
            throws IOException, InterruptedException {
        try (InputStream in = response.body()) {
            byte[] buffer = new byte[BUFFER_BYTES];
            int read = in.read(buffer);
            while (read >= 0) {
                sink.write(ByteBuffer.wrap(buffer, 0, read));
                read = in.read(buffer);
            }
        }
    }

    @Override
    public void close() {
        http.ifCreated().ifPresent(HttpClient::shutdownNow);
    }

    /** A request body. Small bodies are buffered so that they can be resent; larger ones are streamed once. */
    private static final class Body {
        private final byte[] buffered;
        private final BodyReader rest;
        private final boolean small;
        private boolean readStarted;

        private Body(byte[] buffered, BodyReader rest, boolean small) {
            this.buffered = buffered;
            this.rest = rest;
            this.small = small;
        }

        static Body of(Request request) throws IOException {
            long length = request.contentLength();
            if (length < 0 || length > SMALL_BODY_BYTES) return new Body(new byte[0], request.body(), false);
            ByteBuffer content = ByteBuffer.allocate((int) length);
            while (content.hasRemaining() && request.body().read(content) != BodyReader.END) {}
            return new Body(content.array(), BodyReader.empty(), true);
        }

        boolean isBuffered() {
            return small;
        }

        /** Returns whether the body is buffered or not yet consumed, so that the request can be retried. */
        boolean isUnsent() {
            return small || !readStarted;
        }

        BodyPublisher publisher() {
            if (small) return buffered.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(buffered);
            return BodyPublishers.ofInputStream(() -> {
                readStarted = true;
                return new BodyInputStream(rest);
            });
        }
    }
}
