package dev.kelpfs.client;

import dev.kelpfs.core.PublicUrl;
import dev.kelpfs.core.tls.LazyHttpClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Sends HTTP requests to volume servers. Every wait has a timeout. Thread-safe; every call blocks. */
final class VolumeServerClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** Minimum expected upload throughput, used to derive timeouts. */
    private static final long MIN_BYTES_PER_SECOND = 1 << 20;

    private static final int MAX_REASON_BYTES = 1000;

    private final LazyHttpClient http;
    private final ClientOptions options;

    VolumeServerClient(ClientOptions options, Executor threads) {
        this.options = options;
        this.http = new LazyHttpClient(() -> options.tls()
                .http()
                .client()
                .connectTimeout(CONNECT_TIMEOUT)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .executor(threads));
    }

    /** A response with an unread body. The caller must close it. */
    record Response(HttpRequest request, int status, HttpHeaders headers, InputStream body) implements AutoCloseable {
        boolean isOk() {
            return status >= 200 && status < 300;
        }

        String header(String name) {
            return headers.firstValue(name).orElse("");
        }

        String etag() {
            return header("ETag").replace("\"", "");
        }

        /** Reads the error message, closes the response, and returns the corresponding exception. */
        KelpException toException() {
            String reason;
            try (InputStream in = body) {
                reason = new String(in.readNBytes(MAX_REASON_BYTES), StandardCharsets.UTF_8).strip();
            } catch (IOException e) {
                reason = "(error message truncated: " + e.getMessage() + ")";
            }
            return new KelpException(
                    request.method() + " " + request.uri() + " returned " + status
                            + (reason.isEmpty() ? "" : ": " + reason),
                    status);
        }

        /** Drains a short remainder of the body, so that the connection can be reused. */
        @Override
        public void close() {
            try (InputStream in = body) {
                in.readNBytes(MAX_REASON_BYTES);
            } catch (IOException e) {
                // Ignore: the body was being discarded anyway.
            }
        }
    }

    /** Returns whether requests are proxied through a filer, which does not forward gRPC calls to volume servers. */
    boolean isThroughFiler() {
        return !options.behavior().filer().isEmpty();
    }

    /** Returns the {@code host:port} at which this client reaches a server. */
    String addressOf(Location server) {
        if (isThroughFiler()) return options.behavior().filer();
        return options.behavior().publicUrls() ? server.publicUrl() : server.url();
    }

    /**
     * Starts building a request.
     *
     * @param pathAndQuery the file's path and query, without the leading slash
     */
    HttpRequest.Builder request(Location server, String pathAndQuery, String token) {
        // Source: docs/protocol/filer-http.md, Chunk proxy.
        String path = isThroughFiler() ? "/?proxyChunkId=" + pathAndQuery.replace('?', '&') : "/" + pathAndQuery;
        URI uri = URI.create(PublicUrl.of(options.tls().http().scheme(), addressOf(server), path));
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri).timeout(options.requestTimeout());
        return token.isEmpty() ? builder : builder.header("Authorization", "Bearer " + token);
    }

    /** Returns the time allowed for transferring an upload's bytes. */
    static Duration transferTime(long uploadBytes) {
        return Duration.ofSeconds(uploadBytes / MIN_BYTES_PER_SECOND);
    }

    /**
     * Sends a request.
     *
     * @throws KelpException if there was no response; the request may or may not have arrived
     */
    Response send(HttpRequest request) throws KelpException {
        return send(request, false, BodyTimeout.DEFAULT);
    }

    /**
     * Sends a request, using a blocking socket for large plaintext reads.
     *
     * @param large whether this is a GET for at least {@link BlockingReads#MIN_BYTES} bytes
     */
    Response send(HttpRequest request, boolean large, BodyTimeout bodyTimeout) throws KelpException {
        try {
            Duration idleTimeout = TimeLimit.shorter(options.requestTimeout(), TimeLimit.IDLE_TIMEOUT);
            if (large && options.tls().http().tls().isEmpty())
                return BlockingReads.get(request, CONNECT_TIMEOUT, idleTimeout, bodyTimeout);
            HttpResponse<InputStream> response = http.get()
                    .send(
                            request,
                            head -> new ReadTimeoutInputStream(
                                    bodyTimeout.of(head.headers(), idleTimeout), bodyTimeout.onExpiry()));
            return new Response(request, response.statusCode(), response.headers(), response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KelpException(request.method() + " " + request.uri() + " was interrupted", e);
        } catch (IOException e) {
            throw new KelpException(request.method() + " " + request.uri() + " failed: " + e, e);
        }
    }
}
