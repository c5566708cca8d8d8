package dev.kelpfs.chunks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WritePlan.Format;
import dev.kelpfs.client.Placement;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SSEType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests manifest chunks, which hold the chunk lists of files with very many chunks. */
class ChunkManifestsTest {
    private final MemoryChunkStore store = new MemoryChunkStore();
    private final ChunkMemory memory = new ChunkMemory(64 << 20);
    private final ChunkWriter writer = new ChunkWriter(store, memory, Runnable::run, new SecureRandom());
    private final ChunkManifests manifests = new ChunkManifests(store);

    @Test
    void groupsTenThousandChunksIntoOneManifest() throws IOException {
        List<FileChunk> chunks = chunks(10_003);

        List<FileChunk> grouped = ChunkManifests.groupIntoManifests(chunks, writer, Placement.DEFAULT, Format.DEFAULT);

        assertThat(grouped).hasSize(4);
        assertThat(grouped.subList(1, 4)).isEqualTo(chunks.subList(10_000, 10_003));
        FileChunk manifest = grouped.get(0);
        assertThat(manifest.getIsChunkManifest()).isTrue();
        assertThat(manifest.getOffset()).isZero();
        assertThat(manifest.getSize()).isEqualTo(10_000);
        assertThat(manifest.getModifiedTsNs()).isZero();
        assertThat(manifest.getETag()).isEmpty();
        assertThat(ChunkManifests.groupIntoManifests(grouped, writer, Placement.DEFAULT, Format.DEFAULT))
                .isEqualTo(grouped);

        List<FileChunk> visited = new ArrayList<>();
        manifests.visit(grouped, visited::add);
        assertThat(visited).hasSize(10_004).contains(manifest);
        assertThat(manifests.resolve(grouped, 10_000, 10_001))
                .as("a range that no manifest covers")
                .hasSize(3);
        assertThat(manifests.resolve(grouped, 0, 1)).hasSize(10_003);
    }

    @Test
    void filesAreReadThroughManifests() throws IOException {
        FileChunk data = write(WritePlan.of(Placement.DEFAULT, 5), 1, 2, 3, 4);
        List<FileChunk> chunks = new ArrayList<>();
        for (int i = 0; i < 20_000; i++)
            chunks.add(data.toBuilder().setOffset(4L * i).build());
        FileChunk newer = write(WritePlan.of(Placement.DEFAULT, 6).at(39_999), 9);
        Format encrypted = new Format(4 << 20, "", true, false);

        List<FileChunk> grouped =
                new ArrayList<>(ChunkManifests.groupIntoManifests(chunks, writer, Placement.DEFAULT, encrypted));
        grouped.add(newer);

        assertThat(grouped).hasSize(3);
        try (InputStream in = new ChunkReader(store, memory, Runnable::run).open(grouped, 39_996, 8)) {
            assertThat(in.readAllBytes()).containsExactly(1, 2, 3, 9, 1, 2, 3, 4);
        }
    }

    /** A mount reads a 20 GB file in 10,000 range reads. */
    @Test
    void rangeReadsFetchManifestOnce() throws IOException {
        FileChunk data = write(WritePlan.of(Placement.DEFAULT, 5), 1, 2, 3, 4);
        List<FileChunk> chunks = new ArrayList<>();
        for (int i = 0; i < 10_000; i++)
            chunks.add(data.toBuilder().setOffset(4L * i).build());
        List<FileChunk> grouped = ChunkManifests.groupIntoManifests(chunks, writer, Placement.DEFAULT, Format.DEFAULT);
        ChunkReader reader = new ChunkReader(store, memory, Runnable::run);

        for (long offset = 0; offset < 40_000; offset += 10_001) {
            try (InputStream in = reader.open(grouped, offset, 1)) {
                assertThat(in.read()).isEqualTo((int) (offset % 4) + 1);
            }
            writer.discard(grouped);
        }
    }

    @Test
    void neverStoresChunkKeysInPlaintext() throws IOException {
        List<FileChunk> chunks = chunks(10_000);
        chunks.set(
                5,
                chunks.get(5).toBuilder()
                        .setCipherKey(ByteString.copyFromUtf8("key"))
                        .build());

        List<FileChunk> grouped = ChunkManifests.groupIntoManifests(chunks, writer, Placement.DEFAULT, Format.DEFAULT);

        assertThat(grouped).hasSize(1);
        assertThat(grouped.get(0).getCipherKey().isEmpty()).isFalse();
        assertThat(manifests.load(grouped.get(0)).get(5).getCipherKey().toStringUtf8())
                .isEqualTo("key");
    }

    @Test
    void doesNotGroupSseChunks() throws IOException {
        List<FileChunk> chunks = chunks(10_000);
        chunks.set(5, chunks.get(5).toBuilder().setSseType(SSEType.SSE_S3).build());

        assertThat(ChunkManifests.groupIntoManifests(chunks, writer, Placement.DEFAULT, Format.DEFAULT))
                .isEqualTo(chunks);
    }

    @Test
    void failedManifestWriteDiscardsOtherManifests() {
        store.failingWrite = 2;

        assertThatThrownBy(() ->
                        ChunkManifests.groupIntoManifests(chunks(20_000), writer, Placement.DEFAULT, Format.DEFAULT))
                .isInstanceOf(IOException.class);
        assertThat(store.chunks).isEmpty();
    }

    @Test
    void reportsCorruptManifest() throws IOException {
        FileChunk data = write(WritePlan.of(Placement.DEFAULT, 5), 1, 2, 3).toBuilder()
                .setIsChunkManifest(true)
                .build();

        assertThatThrownBy(() -> manifests.resolve(List.of(data), 0, 1))
                .hasMessageContaining("is not a valid manifest");
    }

    private FileChunk write(WritePlan plan, int... content) throws IOException {
        byte[] bytes = new byte[content.length];
        for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) content[i];
        return writer.write(new ByteArrayInputStream(bytes), plan).chunks().get(0);
    }

    private static List<FileChunk> chunks(int count) {
        List<FileChunk> chunks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            chunks.add(FileChunk.newBuilder()
                    .setFileId("3," + Integer.toHexString(0x1000 + i) + "00000001")
                    .setOffset(i)
                    .setSize(1)
                    .setModifiedTsNs(i + 1)
                    .build());
        }
        return chunks;
    }
}
