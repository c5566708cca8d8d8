package dev.kelpfs.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Md5;
import dev.kelpfs.system.GatewayCluster.Node;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests versioned, encrypted, locked and erasure-coded objects while the metadata leader loses its disk. */
@ExtendWith(TestDirectories.class)
class ProtectedObjectsFailoverIT {
    private static final String KEY = "/vault/report";
    private static final String VERSION = "x-amz-version-id";
    private static final String ENCRYPTION = "x-amz-server-side-encryption";
    private static final String MARKER = "confidential text ";

    private final HttpFiles http = new HttpFiles();

    /** The content of each acknowledged version, by version id. */
    private final Map<String, String> versions = new LinkedHashMap<>();

    @AfterEach
    void stop() {
        http.close();
    }

    @Test
    void versionsStayReadableAndLocked(TestDirectory directory) throws Exception {
        try (GatewayCluster cluster = new GatewayCluster(directory)) {
            cluster.nodes().forEach(cluster::start);
            Node leader = cluster.awaitHealthy();
            expect(
                    200,
                    http.request(leader.s3() + "/vault")
                            .header("x-amz-bucket-object-lock-enabled", "true")
                            .PUT(BodyPublishers.noBody()));
            for (Node node : cluster.nodes()) putLocked(node);
            encode(cluster, leader, directory);

            leader.machine().kill();
            leader.machine().wipe();
            for (Node node : cluster.others(leader)) {
                putLocked(node);
                assertProtected(node);
            }

            cluster.start(leader);
            cluster.awaitHealthy();
            assertProtected(leader);
        }
    }

    private void putLocked(Node node) throws InterruptedException {
        String content = (MARKER + versions.size()).repeat(10_000);
        FullResponse stored = expect(
                200,
                http.request(node.s3() + KEY)
                        .header(ENCRYPTION, "AES256")
                        .header("x-amz-object-lock-mode", "COMPLIANCE")
                        .header("x-amz-object-lock-retain-until-date", "2100-01-01T00:00:00Z")
                        .header("Content-MD5", Base64.getEncoder().encodeToString(Md5.of(content.getBytes(UTF_8))))
                        .PUT(BodyPublishers.ofString(content)));
        assertThat(versions.put(stored.header(VERSION), content)).isNull();
    }

    /** Leaves each node with one of three shards of every volume that has data, and with no plaintext. */
    private void encode(GatewayCluster cluster, Node leader, TestDirectory directory) throws Exception {
        Set<String> volumes = new TreeSet<>();
        for (Path file : files(cluster, "vault_[0-9]+\\.dat")) {
            if (Files.size(file) > MARKER.length() * 10_000)
                volumes.add(file.getFileName().toString().replaceAll("\\D", ""));
        }
        ToolResult result = ToolResult.run(
                directory,
                "lock; ec.encode -ratio=2+1 -volumeIds=" + String.join(",", volumes),
                Map.of("KELP_JAVA_OPTS", cluster.network().javaOptionOutside()),
                "shell",
                "-master=" + leader.machine().address());
        assertThat(result.code()).as(result.toString()).isZero();
        assertThat(files(cluster, "vault_(" + String.join("|", volumes) + ")\\.dat"))
                .isEmpty();
        List<Path> shards = files(cluster, "vault_[0-9]+\\.ec[0-9]+");
        assertThat(shards)
                .hasSize(3 * volumes.size())
                .anyMatch(shard -> shard.startsWith(leader.machine().data()));
        for (Path shard : shards)
            assertThat(Files.readString(shard, ISO_8859_1).contains(MARKER))
                    .as(shard + " has plaintext")
                    .isFalse();
    }

    private static List<Path> files(GatewayCluster cluster, String pattern) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            try (Stream<Path> files = Files.list(node.machine().data())) {
                files.filter(file -> file.getFileName().toString().matches(pattern))
                        .forEach(found::add);
            }
        }
        return found;
    }

    private void assertProtected(Node node) throws InterruptedException {
        String listing =
                expect(200, http.request(node.s3() + "/vault?versions")).text();
        for (Map.Entry<String, String> version : versions.entrySet()) {
            String url = node.s3() + KEY + "?versionId=" + version.getKey();
            expect(403, http.request(url).DELETE());
            FullResponse read = expect(200, http.request(url));
            assertThat(read.text().equals(version.getValue()))
                    .as("content of " + url)
                    .isTrue();
            assertThat(expect(206, http.request(url).header("Range", "bytes=70001-70100"))
                            .text())
                    .isEqualTo(version.getValue().substring(70_001, 70_101));
            assertThat(read.header(ENCRYPTION)).isEqualTo("AES256");
            assertThat(read.header("x-amz-object-lock-mode")).isEqualTo("COMPLIANCE");
            assertThat(listing).contains(version.getKey());
        }
        assertThat(expect(200, http.request(node.s3() + KEY)).header(VERSION))
                .isEqualTo(List.copyOf(versions.keySet()).getLast());
    }

    /** Repeats a request while it fails with a server error, as S3 clients do. */
    private FullResponse expect(int status, HttpRequest.Builder request) throws InterruptedException {
        FullResponse response = Await.value(request.build() + " gets a response", Await.MAX_TIMEOUT, () -> {
            FullResponse each = http.send(request);
            if (each.status() >= 500) throw new IOException(each.toString());
            return Optional.of(each);
        });
        assertThat(response.status()).as(response::toString).isEqualTo(status);
        return response;
    }
}
