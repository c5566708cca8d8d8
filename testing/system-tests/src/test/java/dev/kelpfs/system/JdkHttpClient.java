package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The JDK HTTP client with default settings, which offers an HTTP/2 upgrade on every new connection. */
final class JdkHttpClient implements RealClient {
    private static final int LARGE = 5_000_000;

    @Override
    public String name() {
        return "JDK HttpClient";
    }

    @Override
    public Optional<String> missing() {
        return Optional.empty();
    }

    @Override
    public String version() {
        return "JDK HttpClient " + Runtime.version().feature();
    }

    @Override
    public List<Trial> trials() {
        return List.of(
                new Trial("PUT of a file, GET, HEAD, DELETE", site -> with(site, JdkHttpClient::fileLifecycle)),
                new Trial("expectContinue", site -> with(site, JdkHttpClient::waitsForContinue)),
                new Trial("stream of unknown length", site -> with(site, JdkHttpClient::streams)),
                new Trial("range request, stream closed early", site -> with(site, JdkHttpClient::closesStreamEarly)),
                new Trial("100 concurrent uploads", site -> with(site, JdkHttpClient::concurrentUploads)),
                new Trial("follows the master's redirect", site -> with(site, JdkHttpClient::followsRedirect)));
    }

    private interface ClientAction {
        void run(HttpClient client, ClientSite site) throws Exception;
    }

    private static void with(ClientSite site, ClientAction use) throws Exception {
        HttpClient client = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build();
        try {
            use.run(client, site);
        } finally {
            client.shutdownNow();
        }
    }

    private static void fileLifecycle(HttpClient client, ClientSite site) throws Exception {
        Path file = site.file(LARGE);
        URI url = URI.create(site.newFileUrl());
        HttpRequest put =
                HttpRequest.newBuilder(url).PUT(BodyPublishers.ofFile(file)).build();
        HttpResponse<String> stored = client.send(put, BodyHandlers.ofString());
        assertThat(stored.statusCode()).as(stored.body()).isEqualTo(201);
        assertThat(stored.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
        Path got = site.target();
        assertThat(client.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofFile(got))
                        .statusCode())
                .isEqualTo(200);
        assertThat(got).hasSameBinaryContentAs(file);
        HttpResponse<Void> head = client.send(HttpRequest.newBuilder(url).HEAD().build(), BodyHandlers.discarding());
        assertThat(head.headers().firstValueAsLong("Content-Length")).hasValue(LARGE);
        assertThat(client.send(HttpRequest.newBuilder(url).DELETE().build(), BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(202);
        assertThat(client.send(HttpRequest.newBuilder(url).build(), BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(404);
    }

    private static void waitsForContinue(HttpClient client, ClientSite site) throws Exception {
        Path file = site.file(LARGE);
        String url = site.newFileUrl();
        HttpRequest put = HttpRequest.newBuilder(URI.create(url))
                .expectContinue(true)
                .PUT(BodyPublishers.ofFile(file))
                .build();
        assertThat(client.send(put, BodyHandlers.ofString()).statusCode()).isEqualTo(201);
        site.assertStored(url, file);
        HttpRequest bad = HttpRequest.newBuilder(URI.create(url + "zz"))
                .expectContinue(true)
                .PUT(BodyPublishers.ofFile(file))
                .build();
        assertThat(client.send(bad, BodyHandlers.ofString()).statusCode())
                .as("rejected before the body is sent")
                .isEqualTo(400);
    }

    private static void streams(HttpClient client, ClientSite site) throws Exception {
        byte[] content = Files.readAllBytes(site.file(LARGE));
        String url = site.newFileUrl();
        HttpRequest put = HttpRequest.newBuilder(URI.create(url))
                .PUT(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(content)))
                .build();
        assertThat(client.send(put, BodyHandlers.ofString()).statusCode()).isEqualTo(201);
        site.assertStored(url, content);
    }

    private static void closesStreamEarly(HttpClient client, ClientSite site) throws Exception {
        byte[] content = Files.readAllBytes(site.file(LARGE));
        String url = site.newFileUrl();
        site.put(url, content);
        for (int i = 0; i < 10; i++) {
            HttpRequest get = HttpRequest.newBuilder(URI.create(url))
                    .header("Range", "bytes=1000000-")
                    .build();
            HttpResponse<InputStream> part = client.send(get, BodyHandlers.ofInputStream());
            assertThat(part.statusCode()).isEqualTo(206);
            try (InputStream body = part.body()) {
                assertThat(body.readNBytes(1000)).isEqualTo(Arrays.copyOfRange(content, 1_000_000, 1_001_000));
            }
        }
        site.assertStored(url, content);
    }

    private static void concurrentUploads(HttpClient client, ClientSite site) throws Exception {
        byte[] content = Files.readAllBytes(site.file(10_000));
        String url = site.newFileUrls(101);
        List<CompletableFuture<HttpResponse<String>>> all = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            HttpRequest put = HttpRequest.newBuilder(URI.create(url + "_" + i))
                    .PUT(BodyPublishers.ofByteArray(content))
                    .build();
            all.add(client.sendAsync(put, BodyHandlers.ofString()));
        }
        for (CompletableFuture<HttpResponse<String>> one : all) {
            HttpResponse<String> response = one.get(60, TimeUnit.SECONDS);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        }
        for (int i = 1; i <= 100; i++) site.assertStored(url + "_" + i, content);
    }

    private static void followsRedirect(HttpClient client, ClientSite site) throws Exception {
        byte[] content = Files.readAllBytes(site.file(1000));
        String url = site.newFileUrl();
        site.put(url, content);
        URI atMaster = URI.create(site.master() + url.substring(url.lastIndexOf('/')));
        assertThat(client.send(HttpRequest.newBuilder(atMaster).build(), BodyHandlers.ofByteArray())
                        .body())
                .isEqualTo(content);
    }
}
