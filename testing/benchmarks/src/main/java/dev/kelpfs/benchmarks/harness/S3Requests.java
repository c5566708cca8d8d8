package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import java.io.BufferedWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/**
 * Presigned requests for one S3 server. Writes target lists for the load generator, and sends individual requests
 * directly. Not thread-safe.
 */
final class S3Requests implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int STORING_THREADS = 32;
    private static final int PER_FOLDER = 1000;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();
    private final InetSocketAddress server;
    private final PresignedUrls urls;
    private final RandomGenerator random;
    private int nextNumber;

    S3Requests(InetSocketAddress server, PresignedUrls urls, RandomGenerator random) {
        this.server = server;
        this.urls = urls;
        this.random = random;
    }

    InetSocketAddress server() {
        return server;
    }

    /** Returns the presigned path and query for one object. */
    String target(String method, String path) {
        return urls.target(method, path);
    }

    /**
     * Creates a bucket.
     *
     * @throws IOException if the status is not 200
     */
    void createBucket(String bucket) throws IOException, InterruptedException {
        send("PUT", urls.target("PUT", "/" + bucket), new byte[0]);
    }

    /**
     * Returns new object names in a bucket, a thousand per folder, shuffled so that consecutive requests go to
     * different folders.
     */
    List<String> newNames(String bucket, int count) {
        List<String> names = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int number = nextNumber++;
            names.add(String.format(Locale.ROOT, "/%s/%05d/%08d", bucket, number / PER_FOLDER, number));
        }
        Collections.shuffle(names, random);
        return names;
    }

    /** Writes signed request targets, one per line. */
    void write(Path file, String method, List<String> names) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file, StandardCharsets.US_ASCII)) {
            for (String name : names) out.append(urls.target(method, name)).append('\n');
        }
    }

    /** Stores objects with identical content. */
    void store(List<String> names, byte[] content) throws IOException, InterruptedException {
        List<String> targets =
                names.stream().map(name -> urls.target("PUT", name)).toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(STORING_THREADS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int t = 0; t < STORING_THREADS; t++) {
                List<String> share = targets.subList((int) ((long) targets.size() * t / STORING_THREADS), (int)
                        ((long) targets.size() * (t + 1) / STORING_THREADS));
                parts.add(threads.submit(() -> {
                    for (String target : share) send("PUT", target, content);
                    return null;
                }));
            }
            for (Future<?> part : parts) part.get();
        } catch (ExecutionException e) {
            Throwable cause = requireNonNull(e.getCause());
            throw new IOException("failed to store the objects: " + cause.getMessage(), cause);
        }
    }

    /**
     * Lists a whole bucket with the same requests as {@code aws s3 ls --recursive}.
     *
     * @return the number of keys
     */
    int list(String bucket) throws IOException, InterruptedException {
        Map<String, String> parameters = new HashMap<>(Map.of("list-type", "2", "prefix", "", "encoding-type", "url"));
        int keys = 0;
        while (true) {
            String page = send("GET", urls.target("GET", "/" + bucket, parameters), new byte[0]);
            for (int at = page.indexOf("<Key>"); at >= 0; at = page.indexOf("<Key>", at + 1)) keys++;
            int token = page.indexOf("<NextContinuationToken>");
            if (token < 0) return keys;
            parameters.put(
                    "continuation-token",
                    page.substring(
                            token + "<NextContinuationToken>".length(), page.indexOf("</NextContinuationToken>")));
        }
    }

    private String send(String method, String target, byte[] body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + HttpFiles.hostPort(server) + target))
                .timeout(TIMEOUT)
                .method(
                        method,
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() == 200) return response.body();
        throw new IOException(
                method + " " + request.uri().getPath() + " returned " + response.statusCode() + " " + response.body());
    }

    @Override
    public void close() {
        http.close();
    }
}
