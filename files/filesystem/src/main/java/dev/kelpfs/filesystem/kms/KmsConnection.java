package dev.kelpfs.filesystem.kms;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.core.tls.HttpCalls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** HTTP client for OpenBao or Vault. Thread-safe; each call blocks no longer than its deadline. */
final class KmsConnection implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 1 << 16;

    private final KmsSettings settings;
    private final HttpClient client;

    KmsConnection(KmsSettings settings) {
        this.settings = settings;
        this.client = settings.connections()
                .http()
                .client()
                .connectTimeout(settings.timeout())
                // An OpenBao standby may redirect to the leader.
                .followRedirects(HttpClient.Redirect.NORMAL)
                .executor(task -> Thread.ofVirtual().name("kelp-kms").start(task))
                .build();
    }

    /**
     * A KMS response.
     *
     * @param document the JSON body; empty if there is none
     */
    record Response(int status, JsonNode document) {
        boolean isOk() {
            return status == 200 || status == 204;
        }

        /** Returns whether the KMS is sealed, starting or busy, so that a retry may succeed. */
        boolean isRetryable() {
            return status >= 500 || status == 429;
        }

        /** Returns a nested object of the document, or a missing node. */
        JsonNode part(String name) {
            return document.path(name);
        }

        /** Returns the error text reported by the KMS. */
        String problem() {
            String errors = document.path("errors")
                    .valueStream()
                    .map(error -> error.stringValue(""))
                    .map(String::strip)
                    .filter(each -> !each.isEmpty())
                    .collect(Collectors.joining("; "));
            return errors.isEmpty() ? "status " + status : errors;
        }
    }

    /**
     * Sends a POST request. All calls are safe to retry.
     *
     * @param path the path under {@code /v1/}
     * @param token the caller's token; empty for none
     * @throws IOException if there is no response before the deadline
     */
    Response post(String path, JsonObject body, String token, Deadline deadline) throws IOException {
        return send(request(path, token).POST(BodyPublishers.ofString(body.toString())), deadline);
    }

    Response get(String path, String token, Deadline deadline) throws IOException {
        return send(request(path, token).GET(), deadline);
    }

    private HttpRequest.Builder request(String path, String token) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(settings.address() + "/v1/" + path));
        if (token.isEmpty()) return request;
        if (!token.matches("[!-~]+")) throw new IOException("the token contains invalid characters");
        return request.header("X-Vault-Token", token);
    }

    private Response send(HttpRequest.Builder request, Deadline deadline) throws IOException {
        try {
            return sendOnce(request, deadline);
        } catch (ConnectException | HttpTimeoutException | InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            // Retry once: a pooled connection may be stale after a server restart.
            return sendOnce(request, deadline);
        }
    }

    private Response sendOnce(HttpRequest.Builder request, Deadline deadline) throws IOException {
        HttpResponse<byte[]> response = HttpCalls.send(
                client,
                request,
                BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES),
                deadline.remaining());
        return new Response(response.statusCode(), document(response.body()));
    }

    private static JsonNode document(byte[] body) {
        try {
            return JsonTree.object(new String(body, UTF_8));
        } catch (IllegalArgumentException e) {
            // The body is empty or came from a proxy; rely on the status code alone.
            return MissingNode.getInstance();
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    /** The deadline shared by all KMS calls of one request. Immutable. */
    record Deadline(Ticker ticker, long endNanos) {
        static Deadline in(Ticker ticker, Duration time) {
            return new Deadline(ticker, ticker.nanos() + time.toNanos());
        }

        /**
         * Returns the remaining time, which is always positive.
         *
         * @throws HttpTimeoutException if the deadline has passed
         */
        Duration remaining() throws HttpTimeoutException {
            long nanos = endNanos - ticker.nanos();
            if (nanos <= 0) throw new HttpTimeoutException("timed out");
            return Duration.ofNanos(nanos);
        }
    }
}
