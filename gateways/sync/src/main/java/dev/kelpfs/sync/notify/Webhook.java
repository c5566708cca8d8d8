package dev.kelpfs.sync.notify;

import dev.kelpfs.core.tls.HttpCalls;
import dev.kelpfs.sync.notify.NotificationQueue.RejectedException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Set;

/** Posts messages to a URL. A 2xx response acknowledges the message. */
final class Webhook implements MessageQueue {
    /**
     * Status codes that mean the request body was rejected. Any other error status indicates a problem with the
     * receiver or its address, which an operator can fix.
     */
    private static final Set<Integer> REJECTION_STATUSES = Set.of(400, 413, 415, 422);

    private static final int GONE = 410;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final URI endpoint;
    private final String token;
    private final Duration timeout;
    /** Endpoint as shown in error messages. The path is omitted because many services embed a secret in it. */
    private final String receiver;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();

    /**
     * Creates a webhook.
     *
     * @param token the bearer token; empty for none
     */
    Webhook(URI endpoint, String token, Duration timeout) {
        this.endpoint = endpoint;
        this.token = token;
        this.timeout = timeout;
        this.receiver = endpoint.getScheme() + "://" + endpoint.getHost()
                + (endpoint.getPort() < 0 ? "" : ":" + endpoint.getPort());
    }

    @Override
    public void send(String key, String json) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json));
        if (!token.isEmpty()) request.header("Authorization", "Bearer " + token);
        int status = status(request);
        if (status / 100 == 2) return;
        String text = receiver + " returned " + status;
        if (REJECTION_STATUSES.contains(status)) throw new RejectedException(text + " for the change to " + key);
        if (status == GONE) throw new GoneException(text + ": the receiver no longer accepts messages");
        throw new IOException(
                status / 100 == 3 ? text + ": the receiver has moved; set the endpoint to the new address" : text);
    }

    private int status(HttpRequest.Builder request) throws IOException {
        try {
            return HttpCalls.send(http, request, BodyHandlers.discarding(), timeout)
                    .statusCode();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (HttpTimeoutException e) {
            throw new IOException(receiver + " did not respond within " + timeout.toSeconds() + " s", e);
        } catch (IOException e) {
            String reason = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
            throw new IOException(receiver + " did not respond: " + reason, e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
