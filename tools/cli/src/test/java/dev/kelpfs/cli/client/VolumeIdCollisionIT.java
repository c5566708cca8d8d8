package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.cli.client.InProcessCluster.Node;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Executes docs/recovery.md, Two volumes have the same id. */
@ExtendWith(TestDirectories.class)
class VolumeIdCollisionIT {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int FILES = 3;
    private static final String COLLISION = "two different volumes have id 7";

    /** Volume 7 on one server. All files have the same length, and only the cookie differs between volumes. */
    private record Seven(Node server, int firstKey, String cookie) {
        Seven create(InProcessCluster cluster) throws Exception {
            VolumeServerGrpc.newBlockingStub(cluster.channels().to(server.grpc()))
                    .allocateVolume(AllocateVolumeRequest.newBuilder()
                            .setVolumeId(7)
                            .setVersion(3)
                            .setReplication("000")
                            .build());
            for (int key = firstKey; key < firstKey + FILES; key++) {
                HttpRequest.Builder upload = request(7, key, "?type=replicate")
                        .header("Content-Type", "application/octet-stream")
                        .POST(BodyPublishers.ofByteArray("content".getBytes(UTF_8)));
                assertThat(HTTP.send(upload.build(), BodyHandlers.ofString()).statusCode())
                        .isEqualTo(201);
            }
            return this;
        }

        private HttpRequest.Builder request(int volume, int key, String query) {
            return HttpRequest.newBuilder(
                    URI.create("http://%s/%d,%02x%s%s".formatted(server.address(), volume, key, cookie, query)));
        }

        void assertReadableAs(int volume) throws Exception {
            for (int key = firstKey; key < firstKey + FILES; key++) {
                HttpResponse<String> file = HTTP.send(request(volume, key, "").build(), BodyHandlers.ofString());
                assertThat(file.body()).as("%s", file).isEqualTo("content");
            }
        }
    }

    @AfterAll
    static void close() {
        HTTP.close();
    }

    private static void awaitOutput(InProcessCluster cluster, String command, String... parts) throws Exception {
        Await.until(command + " reports " + List.of(parts), Await.MAX_TIMEOUT, () -> {
            String out = cluster.shell(command).out();
            return Stream.of(parts).allMatch(out::contains);
        });
    }

    private static void assertRejected(InProcessCluster cluster, String... commands) throws Exception {
        for (String command : commands) {
            ShellResult result = cluster.shell("lock; " + command);
            assertThat(result.out() + result.err()).as(command).contains(COLLISION);
            assertThat(result.succeeded()).as(command).isFalse();
        }
    }

    @Test
    void keepsBothVolumesUntilOneGetsANewId(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster =
                new InProcessCluster(directory, InProcessCluster.repairAfter(Duration.ofMillis(100)))) {
            Seven old = new Seven(cluster.startServer("old", "r1"), 1, "11111111").create(cluster);
            Node other = cluster.startServer("new", "r1");
            old.server.stop();
            Seven later = new Seven(other, 1, "22222222").create(cluster);
            old.server.start();

            awaitOutput(cluster, "cluster.check", COLLISION);
            ShellResult check = cluster.shell("cluster.check");

            assertThat(check.out().lines().filter(line -> line.contains(COLLISION)))
                    .singleElement()
                    .asString()
                    .contains(old.server.address(), other.address());
            HealthViews.assertAllReport(cluster, Check.VOLUME_IDS);
            awaitOutput(cluster, "cluster.repairs", COLLISION);
            assertRejected(
                    cluster,
                    "volume.fix.replication -apply",
                    "volume.check.disk -apply",
                    "volume.merge -volumeId=7",
                    "ec.encode -volumeId=7 -force");
            old.assertReadableAs(7);
            later.assertReadableAs(7);

            other.stop();
            try (Stream<Path> files = Files.list(other.data())) {
                for (Path file : files.toList()) {
                    String name = file.getFileName().toString();
                    if (name.startsWith("7.")) Files.move(file, file.resolveSibling("5000" + name.substring(1)));
                }
            }
            other.start();
            awaitOutput(cluster, "volume.list", "5000");
            assertThat(cluster.shell("cluster.check").out()).doesNotContain(COLLISION);
            old.assertReadableAs(7);
            later.assertReadableAs(5000);
        }
    }

    @Test
    void mergesVolumesWithoutCommonKeysOnlyOnRequest(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            Seven old = new Seven(cluster.startServer("old", "r1"), 1, "11111111").create(cluster);
            Seven later = new Seven(cluster.startServer("new", "r1"), 100, "22222222").create(cluster);
            awaitOutput(cluster, "cluster.check", COLLISION, "no file in common");
            assertRejected(cluster, "volume.fix.replication -apply", "volume.check.disk -apply");

            ShellResult merged = cluster.shell("lock; volume.merge -volumeId=7; volume.fix.replication -apply");
            assertThat(merged.succeeded()).as(merged.err()).isTrue();
            Node kept = Files.exists(old.server.data().resolve("7.dat")) ? old.server : later.server;
            new Seven(kept, old.firstKey, old.cookie).assertReadableAs(7);
            new Seven(kept, later.firstKey, later.cookie).assertReadableAs(7);
        }
    }

    @Test
    void doesNotTakeAnotherVolumeForALeftoverOfEncoding(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            Seven old = new Seven(cluster.startServer("old", "r1"), 1, "11111111").create(cluster);
            awaitOutput(cluster, "volume.list", "hdd(volume:1/");
            ShellResult encoded = cluster.shell("lock; ec.encode -volumeId=7 -force");
            assertThat(encoded.succeeded()).as(encoded.err()).isTrue();
            Seven later = new Seven(cluster.startServer("new", "r1"), 1, "22222222").create(cluster);
            awaitOutput(
                    cluster, "cluster.check", COLLISION, "in the shards on " + old.server.address(), "different files");
            HealthViews.assertAllReport(cluster, Check.VOLUME_IDS);
            Await.until(
                    "ec.encode sees both",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("lock; ec.encode -volumeId=7 -force")
                            .err()
                            .contains(COLLISION));
            old.assertReadableAs(7);
            later.assertReadableAs(7);
        }
    }

    @Test
    void reportsShardsAndReplicaWithoutCommonFiles(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            new Seven(cluster.startServer("old", "r1"), 1, "11111111").create(cluster);
            awaitOutput(cluster, "volume.list", "hdd(volume:1/");
            assertThat(cluster.shell("lock; ec.encode -volumeId=7 -force").succeeded())
                    .isTrue();
            new Seven(cluster.startServer("new", "r1"), 100, "22222222").create(cluster);

            awaitOutput(cluster, "cluster.check", COLLISION, "in the shards on", "no file in common");
        }
    }
}
