package dev.kelpfs.filesystem.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.chunks.ChunkStore.StoredForm;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import java.io.ByteArrayOutputStream;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Tests a filer whose volume server runs in another process. */
class PeerVolumesIT {
    @Test
    void storesAndReadsChunksOverPooledConnections() throws Exception {
        try (TestDirectory directory = TestDirectory.create("peer-volumes");
                FilerCluster cluster = FilerCluster.start(directory);
                KelpClient client = KelpClient.connect(ClientOptions.of(cluster.master()));
                PeerClient connections = new PeerClient(cluster.http(), Ticker.system(), "", PeerHttpSettings.PLAIN)) {
            PeerVolumes volumes = new PeerVolumes(
                    client,
                    connections,
                    new AccessControl(SecuritySettings.OPEN, InstantSource.system()),
                    Ticker.system());
            byte[] content = new Seed(1).bytes(100_000);
            ByteArrayOutputStream gzipped = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(gzipped)) {
                gzip.write(content);
            }
            for (StoredForm chunk : new StoredForm[] {
                new StoredForm(content, false, false), new StoredForm(gzipped.toByteArray(), true, true)
            }) {
                Assignment id = client.assign(Placement.DEFAULT, 1);
                assertThat(volumes.open(id.id(), ExpectedChunk.UNKNOWN, 0, 10))
                        .as("nothing is stored yet")
                        .isEmpty();
                volumes.store(id, chunk, Await.MAX_TIMEOUT);
                assertThat(volumes.open(id.id(), ExpectedChunk.UNKNOWN, 0, content.length)
                                .orElseThrow()
                                .readAllBytes())
                        .isEqualTo(content);
                assertThat(volumes.open(id.id(), ExpectedChunk.UNKNOWN, 99_000, 5000)
                                .orElseThrow()
                                .readAllBytes())
                        .isEqualTo(Arrays.copyOfRange(content, 99_000, 100_000));
                assertThat(volumes.open(id.id(), ExpectedChunk.UNKNOWN, 0, 10 << 20))
                        .as("large reads are left to the client library")
                        .isEmpty();
            }

            Server filer = cluster.standaloneFiler("alone", UnaryOperator.identity());
            String address = filer.address().http();
            for (int bytes : new int[] {1, 100_000, 9 << 20}) {
                byte[] file = new Seed(bytes).bytes(bytes);
                assertThat(RawHttpClient.send(address, "PUT", "/file", Map.of(), file)
                                .status())
                        .isEqualTo(201);
                assertThat(RawHttpClient.send(address, "GET", "/file", Map.of(), new byte[0])
                                .body())
                        .isEqualTo(file);
            }

            String id = client.put(NewFile.of(content), Placement.DEFAULT).id().toString();
            String proxied = "/?proxyChunkId=" + id;
            assertThat(RawHttpClient.send(address, "GET", proxied, Map.of(), new byte[0])
                            .body())
                    .isEqualTo(content);
            assertThat(RawHttpClient.send(address, "GET", proxied, Map.of("Range", "bytes=5-9"), new byte[0])
                            .body())
                    .isEqualTo(Arrays.copyOfRange(content, 5, 10));
            assertThat(RawHttpClient.send(address, "HEAD", proxied, Map.of(), new byte[0])
                            .headers())
                    .containsEntry("content-length", "100000");

            assertThat(RawHttpClient.send(address, "PUT", "/small", Map.of(), new byte[1000])
                            .status())
                    .isEqualTo(201);
            assertThat(RawHttpClient.send(address, "GET", "/readyz", Map.of(), new byte[0])
                            .status())
                    .isEqualTo(200);
            cluster.stopVolumes();
            for (String target : List.of("/small", proxied)) {
                RawHttpClient.RawResponse response = RawHttpClient.send(address, "GET", target, Map.of(), new byte[0]);
                assertThat(response.status()).as(response.text()).isEqualTo(503);
                assertThat(response.headers()).containsKey("retry-after");
                assertThat(response.text()).contains("currently unreachable").doesNotContain("127.0.0.1");
            }
            Await.until(
                    "the filer reports that it is not ready",
                    Await.MAX_TIMEOUT,
                    () -> RawHttpClient.send(address, "GET", "/readyz", Map.of(), new byte[0])
                                    .status()
                            == 503);
            assertThat(RawHttpClient.send(address, "GET", "/healthz", Map.of(), new byte[0])
                            .status())
                    .isEqualTo(200);
        }
    }
}
