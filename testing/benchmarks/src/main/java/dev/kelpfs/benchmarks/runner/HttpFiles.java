package dev.kelpfs.benchmarks.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.FileId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Plain HTTP requests that prepare and check the data of a benchmark. Thread-safe. */
public final class HttpFiles implements AutoCloseable {
    public static final String BINARY = "application/octet-stream";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Duration timeout;
    private final HttpClient http;

    /** Creates a client whose requests fail after the timeout. */
    public HttpFiles(Duration timeout) {
        this.timeout = timeout;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .build();
    }

    /** Assigns consecutive ids, and returns their paths. {@code parameters} is empty or starts with an ampersand. */
    public List<String> assign(InetSocketAddress master, int count, String parameters)
            throws IOException, InterruptedException {
        JsonNode json = JSON.readTree(get(master, "/dir/assign?count=" + count + parameters));
        FileId first = FileId.parse(json.get("fid").asString());
        return IntStream.range(0, json.get("count").asInt())
                .mapToObj(i -> "/" + new FileId(first.volume(), first.key().plus(i), first.cookie()))
                .toList();
    }

    /** Assigns one id, and returns its path. */
    public String assign(InetSocketAddress master) throws IOException, InterruptedException {
        return assign(master, 1, "").getFirst();
    }

    /** Returns the response body, or throws unless the status is 2xx. */
    public byte[] get(InetSocketAddress server, String target) throws IOException, InterruptedException {
        return send(server, target, HttpRequest.newBuilder());
    }

    /** Uploads binary content, or throws unless the status is 2xx. */
    public void put(InetSocketAddress server, String target, byte[] content) throws IOException, InterruptedException {
        put(server, target, BINARY, content);
    }

    /** Uploads content of the given media type, or throws unless the status is 2xx. */
    public void put(InetSocketAddress server, String target, String type, byte[] content)
            throws IOException, InterruptedException {
        send(
                server,
                target,
                HttpRequest.newBuilder()
                        .header("Content-Type", type)
                        .PUT(HttpRequest.BodyPublishers.ofByteArray(content)));
    }

    /** Deletes a file, or throws unless the status is 2xx. */
    public void delete(InetSocketAddress server, String target) throws IOException, InterruptedException {
        send(server, target, HttpRequest.newBuilder().DELETE());
    }

    private byte[] send(InetSocketAddress server, String target, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://" + hostPort(server) + target);
        HttpResponse<byte[]> response =
                http.send(request.uri(uri).timeout(timeout).build(), HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() / 100 == 2) return response.body();
        throw new IOException(uri + " returned " + response.statusCode() + " " + new String(response.body(), UTF_8));
    }

    public static String hostPort(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
