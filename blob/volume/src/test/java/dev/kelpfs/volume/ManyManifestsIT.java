package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests clients that slowly read files with many chunks. */
@ExtendWith(TestDirectories.class)
class ManyManifestsIT {
    private static final int CHUNK_BYTES = 3_000_000;
    private static final String LONG = "/3,10637037d6";
    private static final String SHORT = "/3,11637037d6";

    private static byte[] manifest(int chunks) {
        StringBuilder json = new StringBuilder("{\"chunks\":[");
        for (long i = 0; i < chunks; i++) {
            json.append(i == 0 ? "" : ",")
                    .append("{\"fid\":\"3,01637037d6\",\"offset\":")
                    .append(i * CHUNK_BYTES)
                    .append(",\"size\":" + CHUNK_BYTES + "}");
        }
        return json.append("]}").toString().getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void limitsTotalManifestMemory(TestDirectory directory) throws Exception {
        try (RunningServer server = RunningServer.start(
                directory.path(),
                config -> config.with(VolumeServerConfig.MANIFEST_MEMORY_BYTES, 3000L)
                        .with(VolumeServerConfig.BACKGROUND_SCRUB_BYTES_PER_SECOND, 0L))) {
            server.allocate(3);
            server.put("/3,01637037d6", new byte[CHUNK_BYTES]);
            assertThat(server.put(LONG + "?cm=true", manifest(20)).statusCode()).isEqualTo(201);
            assertThat(server.put(SHORT + "?cm=true", manifest(1)).statusCode()).isEqualTo(201);
            try (Socket slow = new Socket()) {
                slow.setReceiveBufferSize(16 << 10);
                slow.connect(new InetSocketAddress("127.0.0.1", server.address().httpPort()));
                String request = "GET " + LONG + " HTTP/1.1\r\nHost: x\r\n\r\n";
                slow.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(slow.getInputStream().read()).isEqualTo('H');

                HttpResponse<byte[]> rejected = server.get(LONG);
                assertThat(rejected.statusCode()).isEqualTo(503);
                assertThat(header(rejected, "Retry-After")).isEqualTo("1");
                assertThat(server.get(SHORT).body())
                        .as("a short manifest still fits")
                        .hasSize(CHUNK_BYTES);
            }
            Await.until(
                    "the manifest's memory is released",
                    Await.MAX_TIMEOUT,
                    () -> server.get(LONG, "Range", "bytes=0-0").statusCode() == 206);
            for (int i = 0; i < 3; i++) {
                assertThat(server.send("HEAD", LONG, new byte[0]).statusCode()).isEqualTo(200);
                assertThat(server.get(LONG, "Range", "bytes=99999999999-").statusCode())
                        .isEqualTo(416);
                assertThat(server.get(LONG, "Range", "bytes=0-0").statusCode()).isEqualTo(206);
            }
            assertThat(server.delete(LONG).statusCode()).isEqualTo(202);
            assertThat(server.delete(SHORT).statusCode()).isEqualTo(202);
        }
    }
}
