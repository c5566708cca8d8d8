package dev.kelpfs.identity.provider;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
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
        HttpRequest request =
                builder.timeout(TIMEOUT).header("Accept", "application/json").build();
        try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
            HttpResponse<InputStream> response = client.send(request, BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                byte[] bytes = body.readNBytes(MAX_RESPONSE_BYTES + 1);
                if (bytes.length > MAX_RESPONSE_BYTES)
                    throw new IOException(
                            "response from " + request.uri() + " exceeds " + MAX_RESPONSE_BYTES + " bytes");
                return new Response(response.statusCode(), new String(bytes, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            // The JDK's exception has no message when the connection is refused.
            throw e.getMessage() == null ? new IOException(request.uri() + " is unreachable", e) : e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while requesting " + request.uri());
        }
    }
}
