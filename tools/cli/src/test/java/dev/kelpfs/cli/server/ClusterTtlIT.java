package dev.kelpfs.cli.server;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests files with a TTL, from assignment until their space is reclaimed. The master and volume server share one
 * simulated clock.
 */
@ExtendWith(TestDirectories.class)
class ClusterTtlIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int SLOTS = 8;
    private static final Pattern ASSIGNED = Pattern.compile("\"fid\":\"([^\"]+)\",\"url\":\"([^\"]+)\"");

    private final AtomicReference<Duration> clockOffset = new AtomicReference<>(Duration.ZERO);
    private final InstantSource clock = () -> InstantSource.system().instant().plus(clockOffset.get());
    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create(), clock, 1);
    private final HttpClient client = HttpClient.newHttpClient();
    private Path data;
    private Cluster cluster;

    @BeforeEach
    void start(TestDirectory directory) throws IOException {
        data = Files.createDirectory(directory.resolve("data"));
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), identity()))
                .add(ClusterBuilder.volumeServer(data, config -> config.withMaxVolumes(SLOTS)))
                .start();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        client.close();
        runtime.close();
    }

    @Test
    void fileExpiresAndThenItsVolume() throws Exception {
        String url = assign("collection=news&ttl=1m");
        String volumeId = url.substring(url.lastIndexOf('/') + 1, url.indexOf(','));
        assertThat(send("PUT", url + "?ttl=1m&ts=1000000000", "a bulletin").statusCode())
                .isEqualTo(201);
        assertThat(send("GET", url, "").body()).isEqualTo("a bulletin");

        clockOffset.set(Duration.ofSeconds(59 + 3));
        assertThat(send("GET", url, "").statusCode()).isEqualTo(404);
        assertThat(send("HEAD", url, "").statusCode()).isEqualTo(404);
        assertThat(send("DELETE", url, "").statusCode()).isEqualTo(404);
        assertThat(filesOf(volumeId)).as("the volume has not expired yet").isNotEmpty();

        clockOffset.set(Duration.ofMinutes(4));
        Await.until(
                "the volume's files are deleted",
                TIMEOUT,
                () -> filesOf(volumeId).isEmpty());
        Await.until(
                "the master has dropped the volume",
                TIMEOUT,
                () -> master("/dir/lookup?volumeId=" + volumeId).statusCode() == 404);
        // On a slow machine, the master may have preallocated other volumes in the meantime.
        Await.until(
                "its slot is free",
                TIMEOUT,
                () -> master("/dir/status").body().contains("\"Max\":" + SLOTS + ",\"Free\":" + (SLOTS - volumes())));
        assertThat(send("GET", url, "").statusCode()).isEqualTo(404);

        String next = assign("collection=news&ttl=1m");
        assertThat(next.substring(next.lastIndexOf('/')))
                .as("volume ids are never reused")
                .doesNotStartWith("/" + volumeId + ",");
        assertThat(send("PUT", next, "the next bulletin").statusCode()).isEqualTo(201);
        assertThat(send("GET", next, "").body())
                .as("the file inherits its volume's TTL")
                .isEqualTo("the next bulletin");
        clockOffset.set(Duration.ofMinutes(4).plusSeconds(65));
        assertThat(send("GET", next, "").statusCode()).isEqualTo(404);
    }

    @Test
    void perFileTtlDoesNotAffectOtherFiles() throws Exception {
        String expiring = assign("");
        String permanent = expiring + "_1";
        assertThat(send("PUT", expiring + "?ttl=1m", "for a minute").statusCode())
                .isEqualTo(201);
        assertThat(send("PUT", permanent, "for good").statusCode()).isEqualTo(201);
        clockOffset.set(Duration.ofHours(1));
        assertThat(send("GET", expiring, "").statusCode()).isEqualTo(404);
        assertThat(send("GET", permanent, "").body()).isEqualTo("for good");
    }

    private long volumes() throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(file -> file.toString().endsWith(".dat")).count();
        }
    }

    /** Waits for the volume server to register and returns the URL of a new file in a single-volume layout. */
    private String assign(String parameters) throws Exception {
        return Await.value("the master assigns a file", TIMEOUT, () -> {
            Matcher found = ASSIGNED.matcher(master("/dir/assign?writableVolumeCount=1&count=2&" + parameters)
                    .body());
            return found.find() ? Optional.of("http://" + found.group(2) + "/" + found.group(1)) : Optional.empty();
        });
    }

    private List<String> filesOf(String volumeId) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("news_" + volumeId + "."))
                    .toList();
        }
    }

    private HttpResponse<String> master(String target) throws Exception {
        return send("GET", "http://" + cluster.master().address().http() + target, "");
    }

    private HttpResponse<String> send(String method, String url, String body) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create(url))
                        .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
