package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.FileId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Assigns file ids and stores files over HTTP. Thread-safe. */
final class HttpFiles implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    /** A range of consecutive file ids in one volume, and the address of the server that holds the volume. */
    record Range(FileId first, int count, String url) {
        List<FileId> ids() {
            List<FileId> ids = new ArrayList<>(count);
            for (int i = 0; i < count; i++)
                ids.add(new FileId(first.volume(), first.key().plus(i), first.cookie()));
            return ids;
        }
    }

    /**
     * Assigns a range of file ids.
     *
     * @throws IOException if the status is not 200
     */
    Range assign(InetSocketAddress master, int count) throws IOException, InterruptedException {
        return assign(master, count, "");
    }

    /** Like {@link #assign(InetSocketAddress, int)}, but with extra query parameters, each with a leading ampersand. */
    Range assign(InetSocketAddress master, int count, String parameters) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + hostPort(master) + "/dir/assign?count=" + count + parameters);
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200)
            throw new IOException(uri + " returned " + response.statusCode() + " " + response.body());
        JsonNode json = JSON.readTree(response.body());
        return new Range(
                FileId.parse(json.get("fid").asString()),
                json.get("count").asInt(),
                json.get("url").asString());
    }

    /** Returns whether a master can locate a volume. */
    boolean isKnown(InetSocketAddress master, int volume) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + hostPort(master) + "/dir/lookup?volumeId=" + volume);
        return http.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString())
                        .statusCode()
                == 200;
    }

    /**
     * Stores a file by id.
     *
     * @throws IOException if the status is not 201
     */
    void store(String url, FileId id, byte[] content) throws IOException, InterruptedException {
        store(url, id, "application/octet-stream", content);
    }

    /** Like {@link #store(String, FileId, byte[])}, but with a media type. */
    void store(String url, FileId id, String type, byte[] content) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + url + "/" + id))
                .timeout(TIMEOUT)
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(content))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 201) {
            throw new IOException(
                    "upload of " + id + " to " + url + " returned " + response.statusCode() + " " + response.body());
        }
    }

    /**
     * Stores a file by path.
     *
     * @throws IOException if the status is not 201
     */
    void put(InetSocketAddress filer, String path, byte[] content) throws IOException, InterruptedException {
        send(filer, path, HttpRequest.newBuilder().PUT(HttpRequest.BodyPublishers.ofByteArray(content)), 201);
    }

    /**
     * Deletes a file by path.
     *
     * @throws IOException if the status is not 204
     */
    void delete(InetSocketAddress filer, String path) throws IOException, InterruptedException {
        send(filer, path, HttpRequest.newBuilder().DELETE(), 204);
    }

    private void send(InetSocketAddress filer, String path, HttpRequest.Builder request, int expected)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://" + hostPort(filer) + path);
        HttpResponse<String> response =
                http.send(request.uri(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != expected)
            throw new IOException(uri + " returned " + response.statusCode() + " " + response.body());
    }

    static String hostPort(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }

    @Override
    public void close() {
        http.close();
    }
}
