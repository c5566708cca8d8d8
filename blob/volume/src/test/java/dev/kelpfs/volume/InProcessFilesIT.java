package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.volume.file.InProcessFiles;
import dev.kelpfs.volume.file.InProcessFiles.NewFile;
import dev.kelpfs.volume.file.UncompressedContent;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that in-process callers see the same files as the volume server's network clients, under the same rules. */
@ExtendWith(TestDirectories.class)
class InProcessFilesIT {
    private static final FileId ID = FileId.parse("3,01637037d6");
    private static final FileId OTHER_COOKIE = FileId.parse("3,01637037d7");
    private static final int LARGE = 700_000;

    private RunningServer server;
    private InProcessFiles files;

    @BeforeEach
    void start(TestDirectory directory) throws IOException {
        server = RunningServer.start(
                directory.path(),
                config -> config.withListeners(Listeners.ephemeral("127.0.0.1").withMetrics(0)));
        server.allocate(3);
        files = server.server().offered(InProcessFiles.class).orElseThrow();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private static byte[] content(int bytes) {
        byte[] content = new byte[bytes];
        for (int i = 0; i < bytes; i++) content[i] = (byte) (i * 31 ^ i >> 9);
        return content;
    }

    private static NewFile file(FileId id, byte[] data) {
        return new NewFile(id, data, false, false, "");
    }

    private Optional<byte[]> read(FileId id, long from, int count) throws IOException, InterruptedException {
        Optional<UncompressedContent> found = files.open(id, ExpectedChunk.UNKNOWN, count);
        if (found.isEmpty()) return Optional.empty();
        try (UncompressedContent content = found.get();
                InputStream in = content.open(from)) {
            return Optional.of(in.readNBytes(count));
        }
    }

    @Test
    void httpClientsSeeInProcessWrites() throws Exception {
        for (int bytes : new int[] {1, 5000, LARGE}) {
            files.store(file(ID, content(bytes)));
            assertThat(server.get("/" + ID).body()).isEqualTo(content(bytes));
            assertThat(read(ID, 0, LARGE)).hasValue(content(bytes));
        }
        assertThat(read(ID, LARGE - 100, 500)).hasValue(Arrays.copyOfRange(content(LARGE), LARGE - 100, LARGE));
        assertThat(read(ID, LARGE + 100, 500)).hasValue(new byte[0]);
    }

    @Test
    void decompressesOnRead() throws Exception {
        for (int lines : new int[] {100, 100_000}) {
            byte[] text = "a line of text\n".repeat(lines).getBytes(StandardCharsets.US_ASCII);
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
                out.write(text);
            }
            files.store(new NewFile(ID, packed.toByteArray(), true, true, ""));
            assertThat(server.get("/" + ID).body()).isEqualTo(text);
            assertThat(server.get("/" + ID, "Accept-Encoding", "gzip").body()).isEqualTo(packed.toByteArray());
            assertThat(read(ID, 20, 40)).hasValue(Arrays.copyOfRange(text, 20, 60));
        }
    }

    @Test
    void enforcesSameRulesAsHttp() throws Exception {
        files.store(file(ID, content(100)));
        assertThat(read(OTHER_COOKIE, 0, 10)).isEmpty();
        assertThat(files.delete(OTHER_COOKIE)).isFalse();
        assertThatThrownBy(() -> files.store(file(OTHER_COOKIE, content(7))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cookie");
        assertThatThrownBy(() -> files.store(file(FileId.parse("4,01637037d6"), content(7))))
                .hasMessageContaining("not on this server");
        server.admin()
                .volumeMarkReadonly(
                        VolumeMarkReadonlyRequest.newBuilder().setVolumeId(3).build());
        assertThatThrownBy(() -> files.store(file(FileId.parse("3,02637037d6"), content(7))))
                .hasMessageContaining("read only");
        assertThat(files.delete(ID)).isFalse();
        assertThat(server.get("/" + ID).body()).isEqualTo(content(100));
    }

    @Test
    void inProcessDeleteRemovesFile() throws Exception {
        files.store(file(ID, content(100)));
        assertThat(files.delete(ID)).isTrue();
        assertThat(server.get("/" + ID).statusCode()).isEqualTo(404);
        assertThat(read(ID, 0, 10)).isEmpty();
        assertThat(files.delete(ID)).isFalse();
    }

    /** An empty result makes callers fall back to the cluster. Previously they got an unexpected exception. */
    @Test
    void returnsEmptyAtDownloadLimit(TestDirectory directory) throws Exception {
        try (RunningServer limited = RunningServer.start(
                Files.createDirectory(directory.resolve("limited")),
                config -> config.with(VolumeServerConfig.CONCURRENT_DOWNLOAD_BYTES, 50L)
                        .with(VolumeServerConfig.DOWNLOAD_WAIT, Duration.ofMillis(1)))) {
            limited.allocate(3);
            InProcessFiles limitedFiles =
                    limited.server().offered(InProcessFiles.class).orElseThrow();
            limitedFiles.store(file(ID, content(100)));
            try (UncompressedContent first =
                    limitedFiles.open(ID, ExpectedChunk.UNKNOWN, 100).orElseThrow()) {
                assertThat(limitedFiles.open(ID, ExpectedChunk.UNKNOWN, 100)).isEmpty();
                assertThat(first.open(0).readAllBytes()).isEqualTo(content(100));
            }
            limitedFiles.open(ID, ExpectedChunk.UNKNOWN, 100).orElseThrow().close();
        }
    }

    @Test
    void requestsAreCounted() throws Exception {
        files.store(file(ID, content(100)));
        read(ID, 0, 10);
        files.delete(ID);
        String metrics = RunningServer.text(
                server.send(server.server().port("metrics").orElseThrow(), "GET", "/metrics", new byte[0]));
        for (String kind : new String[] {"201\",type=\"PUT", "200\",type=\"GET", "202\",type=\"DELETE"}) {
            assertThat(metrics).contains("SeaweedFS_volumeServer_request_total{code=\"" + kind + "\"} 1");
        }
    }
}
