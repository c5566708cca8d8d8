package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.RedisServer;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests a filer with a Redis store, configured as in docs/filer-stores.md. The filer and the database are killed in
 * turn.
 */
@ExtendWith(TestDirectories.class)
class FilerOnRedisIT {
    @Test
    void metadataSurvivesFilerAndDatabaseKills(TestDirectory directory, TestDirectory data) throws Exception {
        try (RedisServer redis = RedisServer.start(data.path());
                HttpFiles files = new HttpFiles();
                HttpClient http = HttpClient.newHttpClient();
                WeedServer server = new WeedServer(directory, files).withFiler()) {
            Files.writeString(directory.resolve("filer.toml"), """
                    [redis2]
                    enabled = true
                    address = "%s"
                    """.formatted(redis.address()));
            server.start();
            String filer = "http://" + server.filer();
            for (int i = 0; i < 20; i++) {
                assertThat(send(http, "PUT", filer + "/a/b/f" + i, "content " + i)
                                .statusCode())
                        .isEqualTo(201);
            }
            String page = send(http, "GET", filer + "/a/b/?limit=2&lastFileName=f1", "")
                    .body();
            assertThat(page).contains("f10", "f11").doesNotContain("f12");
            assertThat(send(http, "POST", filer + "/c?mv.from=/a/b", "").statusCode())
                    .isEqualTo(204);
            assertThat(send(http, "DELETE", filer + "/c/f0", "").statusCode()).isEqualTo(204);

            try (PortPair ports = PortPair.reserve();
                    ManagedProcess second = ManagedProcess.start(WeedLauncher.plan(
                            "second",
                            directory.path(),
                            List.of(
                                    "filer",
                                    "-ip=127.0.0.1",
                                    "-port=" + ports.http(),
                                    "-master=" + server.master())))) {
                second.awaitLine(
                        Pattern.compile("is on standby and will start serving when possible.*" + redis.address()),
                        WeedServer.START_TIMEOUT);
                second.awaitUntil(
                        "the standby forwards to the first filer",
                        WeedServer.START_TIMEOUT,
                        () -> files.get("127.0.0.1:" + ports.http() + "/c/f1")
                                .text()
                                .equals("content 1"));
                server.process().kill();
                second.awaitUntil(
                        "the standby has taken over",
                        WeedServer.START_TIMEOUT,
                        () -> files.get("127.0.0.1:" + ports.http() + "/c/f1?metadata=true")
                                        .status()
                                == 200);
            }
            server.start();
            requireFiles(http, filer);

            redis.kill();
            HttpResponse<String> rejected = send(http, "PUT", filer + "/c/f0", "new");
            assertThat(rejected.statusCode()).isEqualTo(500);
            assertThat(rejected.body()).contains(redis.address());
            HttpResponse<String> health = send(http, "GET", filer + "/healthz", "");
            assertThat(health.statusCode()).isEqualTo(503);
            assertThat(health.body()).contains(redis.address());
            redis.killAndStart();
            Await.until(
                    "the filer is healthy again",
                    Duration.ofSeconds(30),
                    () -> files.get(server.filer() + "/healthz").status() == 200);
            requireFiles(http, filer);
        }
    }

    private static void requireFiles(HttpClient http, String filer) throws Exception {
        for (int i = 1; i < 20; i++) {
            assertThat(send(http, "GET", filer + "/c/f" + i, "").body()).isEqualTo("content " + i);
            assertThat(send(http, "GET", filer + "/a/b/f" + i, "").statusCode()).isEqualTo(404);
        }
        assertThat(send(http, "GET", filer + "/c/f0", "").statusCode()).isEqualTo(404);
    }

    private static HttpResponse<String> send(HttpClient http, String method, String url, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("Accept", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        return http.send(request, BodyHandlers.ofString());
    }
}
