package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests short reads of erasure-coded files, which the server that holds the bytes serves for the others. */
@ExtendWith(TestDirectories.class)
class EncodedRangesIT {
    private static final int MIB = 1 << 20;
    private static final int RANGE = 64 << 10;

    /** Within the first data shard, across the two, and within the second. */
    private static final int[] STARTS = {70_001, MIB - RANGE / 2, MIB + 70_001};

    private final HttpClient http = HttpClient.newHttpClient();
    private final byte[] content = new Seed(53).bytes(3 * MIB);

    @Test
    void everyServerReturnsVerifiedRanges(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            for (int i = 0; i < 3; i++) cluster.startServer("v" + i, "rack");
            cluster.startStopped();
            StoredFiles files = StoredFiles.store(cluster, 3, "001", "");
            String id = files.freshId(3);
            files.post(cluster.servers().getFirst().address(), id, content);
            ErasureCodingIT.shell(cluster, "lock; ec.encode -ratio=2+1 -volumeId=" + files.volume());
            InProcessCluster.Node holder = holderOf(cluster, files, "\\.ec00");
            InProcessCluster.Node parity = holderOf(cluster, files, "\\.ec02");

            Await.until("a read is forwarded to its shard", Await.MAX_TIMEOUT, () -> {
                assertRanges(parity, id);
                return hasForwarded(cluster);
            });
            Set<Map<String, ?>> headers = new HashSet<>();
            for (InProcessCluster.Node server : cluster.servers()) {
                assertRanges(server, id);
                var all = new TreeMap<>(range(server, id, STARTS[0]).headers().map());
                all.keySet().removeIf(name -> name.matches("(?i)date|.*request-id"));
                headers.add(all);
            }
            assertThat(headers).as("the response headers of the three servers").hasSize(1);
            String wrongCookie = id.replaceFirst("(.)_", id.matches(".*0_.*") ? "1_" : "0_");
            assertThat(range(parity, wrongCookie, STARTS[0]).statusCode()).isEqualTo(404);
            files.assertAsStored("encoded");

            try (RandomAccessFile shard =
                    new RandomAccessFile(files.onDisk("\\.ec00").getFirst().toFile(), "rw")) {
                shard.seek(STARTS[0] + RANGE / 2);
                int stored = shard.read();
                shard.seek(STARTS[0] + RANGE / 2);
                shard.write(stored ^ 4);
            }
            assertRanges(parity, id);

            holder.stop();
            assertRanges(parity, id);
            files.delete(parity.address(), id);
            assertThat(range(parity, id, STARTS[2]).statusCode()).isEqualTo(404);
        }
    }

    private static InProcessCluster.Node holderOf(InProcessCluster cluster, StoredFiles files, String shard)
            throws Exception {
        for (InProcessCluster.Node server : cluster.servers()) {
            if (!files.onDisk(server, shard).isEmpty()) return server;
        }
        throw new AssertionError("no server has " + shard);
    }

    private static boolean hasForwarded(InProcessCluster cluster) {
        return cluster.metrics().stream()
                .flatMap(
                        registry -> registry.scrape(name -> name.startsWith("SeaweedFS_volumeServer_handler")).stream())
                .flatMap(counter -> counter.getDataPoints().stream())
                .anyMatch(point ->
                        "readShardHolderRequest".equals(point.getLabels().get("type")));
    }

    private void assertRanges(InProcessCluster.Node server, String id) throws Exception {
        for (int start : STARTS) {
            HttpResponse<byte[]> response = range(server, id, start);
            assertThat(response.statusCode())
                    .as(() -> new String(response.body(), UTF_8))
                    .isEqualTo(206);
            assertThat(response.body())
                    .as("the range at " + start)
                    .isEqualTo(Arrays.copyOfRange(content, start, start + RANGE));
        }
    }

    private HttpResponse<byte[]> range(InProcessCluster.Node server, String id, int start) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://" + server.address() + "/" + id))
                        .header("Origin", "http://example.com")
                        .header("Range", "bytes=" + start + "-" + (start + RANGE - 1))
                        .build(),
                BodyHandlers.ofByteArray());
    }
}
