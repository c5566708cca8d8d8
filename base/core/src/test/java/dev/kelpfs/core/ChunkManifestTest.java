package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ChunkManifest.Chunk;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkManifestTest {
    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ChunkManifest read(InputStream json) throws IOException {
        return ManifestReader.read(json, bytes -> {});
    }

    @Test
    void roundTrips() throws Exception {
        FileId id = FileId.parse("3,01637037d6");
        ChunkManifest manifest =
                ChunkManifest.of("a\"b\\\n.bin", "x/y", List.of(Chunk.of(id, 0, 8), Chunk.of(id, 8, 4)));
        assertThat(new String(manifest.json(), StandardCharsets.UTF_8))
                .isEqualTo(
                        "{\"name\":\"a\\\"b\\\\\\n.bin\",\"mime\":\"x/y\",\"size\":12,\"chunks\":["
                                + "{\"fid\":\"3,01637037d6\",\"offset\":0,\"size\":8},{\"fid\":\"3,01637037d6\",\"offset\":8,\"size\":4}]}");
        assertThat(read(new ByteArrayInputStream(manifest.json()))).isEqualTo(manifest);
        assertThat(manifest.chunks().get(1).id()).contains(id);
    }

    @Test
    void ignoresFieldCaseAndSortsChunks() throws Exception {
        ChunkManifest manifest = read(bytes(
                "{\"Extra\":[{}],\"Name\":null,\"CHUNKS\":[{\"Fid\":\"x\",\"offset\":5,\"size\":2},{\"size\":5}]}"));
        assertThat(manifest)
                .isEqualTo(new ChunkManifest("", "", 0, List.of(new Chunk("", 0, 5), new Chunk("x", 5, 2))));
        assertThat(manifest.bytes()).isEqualTo(7);
        assertThat(manifest.chunks().get(1).id()).isEmpty();
    }

    @Test
    void ioErrorIsNotReportedAsMalformedManifest() {
        String chunk = "{\"fid\":\"3,01637037d6\",\"offset\":0,\"size\":1}";
        InputStream failing = new FilterInputStream(bytes("{\"chunks\":[" + (chunk + ",").repeat(999) + chunk + "]}")) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (in.available() < 10_000) throw new IOException("the disk failed");
                return super.read(target, offset, length);
            }
        };
        assertThatThrownBy(() -> read(failing))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("the disk failed");
    }

    @Test
    void stopsReadingOversizedManifest() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return ' ';
            }
        };
        assertThatThrownBy(() -> read(endless))
                .isInstanceOf(ChunkManifest.TooLargeException.class)
                .hasMessageContaining("more than 16777216 bytes");
        String name = "x".repeat(100_000);
        assertThatThrownBy(() -> read(bytes("{\"name\":\"" + name + "\"}")))
                .isInstanceOf(ChunkManifest.MalformedException.class);
    }
}
