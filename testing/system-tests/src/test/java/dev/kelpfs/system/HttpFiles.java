package dev.kelpfs.system;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.net.SimulatedNetwork;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A simple HTTP client for files, which can also reach the machines of a {@link SimulatedNetwork}. Thread-safe. */
final class HttpFiles implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ASSIGN_TIMEOUT = Await.MAX_TIMEOUT;

    private final HttpClient http;
    private final Duration timeout;

    HttpFiles() {
        this(TIMEOUT);
    }

    /**
     * Creates a client.
     *
     * @param timeout the request timeout; needed because a paused process accepts connections but does not respond
     */
    HttpFiles(Duration timeout) {
        this.timeout = timeout;
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .build();
    }

    /** An assigned file id and its server. */
    record Assignment(FileId id, String url) {}

    FullResponse get(String url) throws IOException, InterruptedException {
        return send(request(url).GET());
    }

    FullResponse delete(String url) throws IOException, InterruptedException {
        return send(request(url).DELETE());
    }

    FullResponse head(String url) throws IOException, InterruptedException {
        return send(request(url).method("HEAD", BodyPublishers.noBody()));
    }

    FullResponse post(String url, String type, byte[] body) throws IOException, InterruptedException {
        return send(request(url).header("Content-Type", type).POST(BodyPublishers.ofByteArray(body)));
    }

    /** Sends a multipart form with one file, like a browser. */
    FullResponse postForm(String url, String fileName, String type, byte[] content)
            throws IOException, InterruptedException {
        String boundary = "----kelp-test-boundary";
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(("--" + boundary + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + fileName
                        + "\"\r\nContent-Type: " + type + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
        body.writeBytes(content);
        body.writeBytes(("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.US_ASCII));
        return post(url, "multipart/form-data; boundary=" + boundary, body.toByteArray());
    }

    FullResponse send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        return new FullResponse(response.statusCode(), response.headers(), response.body());
    }

    HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create("http://" + SimulatedNetwork.reach(url)))
                .timeout(timeout);
    }

    /** Assigns a file id, retrying on 503 and while the master is down. */
    Assignment assign(String master) throws InterruptedException {
        return Await.value("a file id is assigned by " + master, ASSIGN_TIMEOUT, () -> tryAssign(master));
    }

    /**
     * Makes a single attempt to assign a file id.
     *
     * @return empty on 503
     */
    Optional<Assignment> tryAssign(String master) throws IOException, InterruptedException {
        return tryAssign(master, "");
    }

    /** Like {@link #tryAssign(String)}, but with a query string, including its question mark. */
    Optional<Assignment> tryAssign(String master, String query) throws IOException, InterruptedException {
        FullResponse response = get(master + "/dir/assign" + query);
        if (response.status() == 503) return Optional.empty();
        if (response.status() != 200) throw new IOException("assign: " + response);
        JsonNode json = response.json();
        return Optional.of(new Assignment(
                FileId.parse(json.get("fid").asString()), json.get("url").asString()));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
