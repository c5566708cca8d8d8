package dev.kelpfs.benchmarks.failover;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** An HTTP client for text responses. Thread-safe. */
final class TextClient implements AutoCloseable {
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /**
     * Sends a GET request.
     *
     * @param timeout the request timeout
     */
    HttpResponse<String> ask(String hostAndPath, Duration limit) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create("http://" + hostAndPath)).timeout(limit).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /**
     * Sends a GET request and returns the response body.
     *
     * @throws IOException if the status is not 200, or the request times out
     */
    String text(String hostAndPath) throws IOException, InterruptedException {
        HttpResponse<String> answer = ask(hostAndPath, Duration.ofSeconds(30));
        if (answer.statusCode() != 200) throw new IOException(hostAndPath + " returned " + answer.statusCode() + " " + answer.body());
        return answer.body();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
