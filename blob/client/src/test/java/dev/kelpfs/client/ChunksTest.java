package dev.kelpfs.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.client.FakeCluster.StoredForm;
import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that large files are stored in chunks, with the chunk manifest under the file's own id. */
class ChunksTest {
    private static final int CHUNK = 1000;
    private static final Pattern ENTRY = Pattern.compile("\\{\"fid\":\"([^\"]+)\",\"offset\":(\\d+),\"size\":(\\d+)}");

    private final byte[] content = new Seed(3).bytes(4 * CHUNK + 17);
    private FakeCluster cluster;
    private KelpClient client;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(1);
        client = KelpClient.connect(
                ClientOptions.of(cluster.masterAddress()).withChunksOf(CHUNK).withParallelChunks(2));
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void storesLargeFileInChunks(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("large.bin"), content);

        StoredFile stored = client.put(NewFile.of(file).synced(), Placement.DEFAULT.inCollection("c"));

        assertThat(stored.bytes()).isEqualTo(content.length);
        assertThat(stored.chunks()).isEqualTo(5);
        assertComplete(stored.id(), "large.bin");
        assertThat(cluster.files.values().stream().map(StoredForm::query))
                .allMatch(query -> query.contains("fsync=true"));
        assertThat(cluster.master.assigns)
                .hasSize(6)
                .allMatch(assign -> assign.getCollection().equals("c"));
    }

    @Test
    void doesNotChunkFileAtLimit() throws IOException {
        assertThat(client.put(NewFile.of(new byte[CHUNK]), Placement.DEFAULT).chunks())
                .isZero();
        assertThat(client.put(NewFile.of(new byte[CHUNK + 1]), Placement.DEFAULT)
                        .chunks())
                .isEqualTo(2);
        try (KelpClient whole =
                KelpClient.connect(ClientOptions.of(cluster.masterAddress()).withChunksOf(0))) {
            assertThat(whole.put(NewFile.of(content), Placement.DEFAULT).chunks())
                    .isZero();
        }
    }

    @Test
    void storesStreamOfUnknownLength() throws IOException {
        StoredFile large =
                client.put(NewFile.of(new ByteArrayInputStream(content)).named("s"), Placement.DEFAULT);
        assertThat(large.chunks()).isEqualTo(5);
        assertComplete(large.id(), "s");
        StoredFile small = client.put(NewFile.of(new ByteArrayInputStream(new byte[5])), Placement.DEFAULT);
        assertThat(small.chunks()).isZero();
        assertThat(small.bytes()).isEqualTo(5);
    }

    @Test
    void storesManifestUnderAssignedId() throws IOException {
        Assignment assignment =
                client.assign(Placement.DEFAULT.inCollection("c"), 2).at(1);

        StoredFile stored = client.upload(assignment, NewFile.of(content).named("x"));

        assertThat(stored.id()).isEqualTo(assignment.id());
        assertThat(cluster.files.get("/" + assignment.path()).query()).isEqualTo("cm=true");
        assertThat(cluster.master.assigns)
                .hasSize(6)
                .allMatch(assign -> assign.getCollection().equals("c"));
    }

    @Test
    void retriesFailedChunkElsewhere() throws IOException {
        cluster.failures.add(500);
        assertComplete(
                client.put(NewFile.of(content).named("x"), Placement.DEFAULT).id(), "x");
    }

    @Test
    void cleansUpChunksAfterFailure() {
        byte[] large = new Seed(4).bytes(20 * CHUNK);
        InputStream failsLater = new SequenceInputStream(new ByteArrayInputStream(large), new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("the disk is gone");
            }
        });

        assertThatThrownBy(() -> client.put(NewFile.of(failsLater), Placement.DEFAULT))
                .hasMessageContaining("the disk is gone");

        // Chunks whose upload had not started when the source failed are never sent.
        long sent = cluster.requests.stream()
                .filter(request -> request.startsWith("POST"))
                .count();
        assertThat(cluster.batchDeleted).isNotEmpty().hasSize((int) sent);
        assertThat(cluster.files.values()).noneMatch(file -> file.query().contains("cm="));
    }

    @Test
    void rejectsFileThatShrinksDuringUpload(@TempDir Path directory) throws IOException {
        Path path = Files.write(directory.resolve("log"), content);
        NewFile file = NewFile.of(path);
        Files.write(path, new byte[CHUNK]);

        assertThatThrownBy(() -> client.put(file, Placement.DEFAULT)).hasMessageContaining("ended after 1000 bytes");
        assertThat(cluster.batchDeleted).hasSize(1);

        Files.write(path, new Seed(5).bytes(10 * CHUNK));
        assertThat(client.put(file, Placement.DEFAULT).bytes())
                .as("appended data is not read")
                .isEqualTo(content.length);
    }

    private void assertComplete(FileId id, String name) throws IOException {
        StoredForm list = cluster.files.get("/" + id);
        assertThat(list.query()).contains("cm=true");
        assertThat(list.partHead()).contains("Content-Type: application/json");
        String json = new String(list.content(), UTF_8);
        assertThat(json).startsWith("{\"name\":\"" + name + "\",\"size\":" + content.length + ",");
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        Matcher entry = ENTRY.matcher(json);
        int number = 1;
        while (entry.find()) {
            StoredForm chunk = cluster.files.get("/" + entry.group(1));
            assertThat(Long.parseLong(entry.group(2))).isEqualTo(whole.size());
            assertThat(chunk.partHead()).contains("filename=\"" + name + "-" + number++ + "\"");
            whole.write(chunk.content());
        }
        assertThat(whole.toByteArray()).isEqualTo(content);
    }
}
