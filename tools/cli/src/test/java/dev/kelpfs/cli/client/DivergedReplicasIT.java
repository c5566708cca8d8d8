package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how the cluster automatically reconciles diverged replicas of a volume. */
@ExtendWith(TestDirectories.class)
class DivergedReplicasIT {
    private static final int FILES = 5;
    /** Query that makes a server read only its local replica. {@link #LOCAL_WRITE} does the same for writes. */
    private static final String LOCAL_READ = "?proxied=true";

    private static final String LOCAL_WRITE = "?type=replicate";

    @Test
    void reconcilesReplicasAutomatically(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster =
                new InProcessCluster(directory, InProcessCluster.repairAfter(Duration.ofSeconds(1)))) {
            InProcessCluster.Node one = cluster.startServer("one", "rack");
            InProcessCluster.Node two = cluster.startServer("two", "rack");
            StoredFiles files = StoredFiles.store(cluster, FILES, "001", "");
            String deleted = files.first();
            String corrupted = deleted + "_" + (FILES - 1);
            byte[] content = files.live().get(corrupted);

            corrupt(one.data().resolve(files.volume() + ".dat"), content);
            assertThat(get(files, one, corrupted).body())
                    .as("served from the other replica")
                    .isEqualTo(content);
            Await.until(
                    "the record is repaired",
                    Await.MAX_TIMEOUT,
                    () -> Arrays.equals(get(files, one, corrupted + LOCAL_READ).body(), content));

            // Each replica misses one write, and one misses a deletion that a vacuum then removes from the index.
            String onlyOne = files.freshId(FILES);
            String onlyTwo = files.freshId(FILES + 1);
            files.post(one.address(), onlyOne + LOCAL_WRITE, new byte[] {1});
            files.post(two.address(), onlyTwo + LOCAL_WRITE, new byte[] {2});
            assertThat(files.send("DELETE", one.address() + "/" + deleted + LOCAL_WRITE, new byte[0])
                            .statusCode())
                    .isEqualTo(202);
            StoredFiles.vacuum(cluster, one, VolumeId.parse(files.volume()).bits());
            StoredFiles.vacuum(cluster, two, VolumeId.parse(files.volume()).bits());
            for (InProcessCluster.Node server : cluster.servers()) {
                Await.until(
                        "both replicas have both files",
                        Await.MAX_TIMEOUT,
                        () -> get(files, server, onlyOne + LOCAL_READ).statusCode() == 200
                                && get(files, server, onlyTwo + LOCAL_READ).statusCode() == 200);
                Await.until(
                        "the deleted file is gone",
                        Await.MAX_TIMEOUT,
                        () -> get(files, server, deleted + LOCAL_READ).statusCode() == 404);
            }
            Await.until("the status page reports it", Await.MAX_TIMEOUT, () -> {
                String page = new String(
                        files.send("GET", cluster.master() + "/", new byte[0]).body(), StandardCharsets.UTF_8);
                return page.contains("Replicated volumes") && page.contains("replicas are in sync");
            });
        }
    }

    /** Simulates a crash in which the last write reached only the failed server. */
    @Test
    void mergesSurplusReplicaBeforeRemovingIt(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster =
                new InProcessCluster(directory, InProcessCluster.repairAfter(Duration.ofSeconds(1)))) {
            for (int i = 0; i < 3; i++) cluster.startServer("v" + i, "rack");
            StoredFiles files = StoredFiles.store(cluster, FILES, "001", "");
            InProcessCluster.Node lost = cluster.servers()
                    .get(files.onDisk(cluster.servers().getFirst(), "\\.dat").isEmpty() ? 1 : 0);
            String last = files.freshId(FILES);
            files.post(lost.address(), last + LOCAL_WRITE, new byte[] {1});
            lost.stop();
            Await.until(
                    "the replica is recreated elsewhere",
                    Await.MAX_TIMEOUT,
                    () -> files.onDisk("\\.dat").size() == 3);
            // The returning replica will hold a stale version of this file.
            InProcessCluster.Node other = holders(cluster, files).stream()
                    .filter(InProcessCluster.Node::isRunning)
                    .findFirst()
                    .orElseThrow();
            // The first attempt may have reached one replica; the retry then finds nothing to change there and returns
            // 204.
            Await.until(
                    "it is overwritten",
                    Await.MAX_TIMEOUT,
                    () -> files.send("POST", other.address() + "/" + files.first(), new byte[] {7, 8, 9})
                                            .statusCode()
                                    / 100
                            == 2);
            files.live().put(files.first(), new byte[] {7, 8, 9});
            lost.start();
            Await.until(
                    "two replicas remain",
                    Await.MAX_TIMEOUT,
                    () -> files.onDisk("\\.dat").size() == 2);
            for (InProcessCluster.Node server : holders(cluster, files)) {
                Await.until(
                        server.address() + " has the last file",
                        Await.MAX_TIMEOUT,
                        () -> get(files, server, last + LOCAL_READ).statusCode() == 200);
            }
            files.awaitAsStored("after the surplus replica is removed");
        }
    }

    /** When a volume is over-replicated, a write may reach only one of the replicas. */
    @Test
    void volumeDeleteMergesReplicaFirst(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            InProcessCluster.Node one = cluster.startServer("one", "rack");
            InProcessCluster.Node two = cluster.startServer("two", "rack");
            StoredFiles files = StoredFiles.store(cluster, FILES, "000", "");
            InProcessCluster.Node first = holders(cluster, files).getFirst();
            InProcessCluster.Node second = first == one ? two : one;
            String at = " -volumeId=" + files.volume();
            assertThat(cluster.shell("lock; volume.copy -source=" + first.address() + " -target=" + second.address()
                                    + at)
                            .err())
                    .isEmpty();
            String last = files.freshId(FILES);
            files.post(first.address(), last + LOCAL_WRITE, new byte[] {1});

            InProcessCluster.ShellResult deleted = cluster.shell("lock; volume.delete -node=" + first.address() + at);
            assertThat(deleted.err()).isEmpty();
            assertThat(deleted.out()).contains("removed volume " + files.volume() + " from " + first.address());
            assertThat(get(files, second, last).body()).containsExactly(1);
            assertThat(cluster.shell("lock; volume.delete -node=" + second.address() + at)
                            .out())
                    .contains("held the only replica");
        }
    }

    private static List<InProcessCluster.Node> holders(InProcessCluster cluster, StoredFiles files) throws IOException {
        List<InProcessCluster.Node> found = new ArrayList<>();
        for (InProcessCluster.Node server : cluster.servers()) {
            if (!files.onDisk(server, "\\.dat").isEmpty()) found.add(server);
        }
        return found;
    }

    private static HttpResponse<byte[]> get(StoredFiles files, InProcessCluster.Node server, String idAndQuery)
            throws Exception {
        return files.send("GET", server.address() + "/" + idAndQuery, new byte[0]);
    }

    /** Flips a bit in the middle of a file's data. */
    private static void corrupt(Path dat, byte[] content) throws IOException {
        byte[] all = Files.readAllBytes(dat);
        int at = 0;
        while (!Arrays.equals(all, at, at + content.length, content, 0, content.length)) at++;
        int middle = at + content.length / 2;
        try (FileChannel file = FileChannel.open(dat, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {(byte) (all[middle] ^ 4)}), middle);
        }
    }
}
