package dev.kelpfs.benchmarks.failover;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** An HTTP client for text responses. Thread-safe. */
final class TextClient implements AutoCloseable {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /**
     * Sends a GET request.
     *
     * @param timeout the request timeout
     */
    HttpResponse<String> get(String hostAndPath, Duration timeout) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://" + hostAndPath))
                        .timeout(timeout)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /**
     * Sends a GET request and returns the response body.
     *
     * @throws IOException if the status is not 200, or the request times out
     */
    String text(String hostAndPath) throws IOException, InterruptedException {
        HttpResponse<String> response = get(hostAndPath, Duration.ofSeconds(30));
        if (response.statusCode() != 200)
            throw new IOException(hostAndPath + " returned " + response.statusCode() + " " + response.body());
        return response.body();
    }

    /**
     * Sends a PUT request once.
     *
     * @throws IOException if the status is not 200, or the request times out
     */
    void put(String hostAndPath, String body, Duration timeout) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create("http://" + hostAndPath))
                        .PUT(HttpRequest.BodyPublishers.ofString(body))
                        .timeout(timeout)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200)
            throw new IOException(hostAndPath + " returned " + response.statusCode() + " " + response.body());
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
