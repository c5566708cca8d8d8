package dev.kelpfs.identity.provider;

import dev.kelpfs.core.tls.HttpCalls;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Sends HTTP requests to identity providers, with a timeout of a few seconds. Redirects are not followed. */
final class WebRequests {
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private WebRequests() {}

    record Response(int status, String body) {}

    static Response send(HttpRequest.Builder builder) throws IOException {
        HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
        try {
            HttpResponse<String> response = HttpCalls.send(
                    client,
                    builder.header("Accept", "application/json"),
                    BodyHandlers.limiting(BodyHandlers.ofString(StandardCharsets.UTF_8), MAX_RESPONSE_BYTES),
                    TIMEOUT);
            return new Response(response.statusCode(), response.body());
        } catch (IOException e) {
            // The JDK's exception has no message when the connection is refused.
            throw e.getMessage() == null ? new IOException(builder.build().uri() + " is unreachable", e) : e;
        } finally {
            client.shutdownNow();
        }
    }
}
