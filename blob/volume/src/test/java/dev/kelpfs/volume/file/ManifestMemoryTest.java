package dev.kelpfs.volume.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.core.ChunkManifest.Chunk;
import dev.kelpfs.http.HttpException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ManifestMemoryTest {
    private final ManifestMemory memory = new ManifestMemory(100_000);

    private ManifestMemory.Reservation read(int chunks) throws IOException {
        ManifestMemory.Reservation share = memory.newReservation();
        ChunkManifest manifest = ChunkManifest.of("", "", Collections.nCopies(chunks, new Chunk("3,01637037d6", 0, 1)));
        assertThat(share.read(new ByteArrayInputStream(manifest.json())).bytes())
                .isEqualTo(chunks);
        return share;
    }

    @Test
    void manifestsShareMemoryBudget() throws Exception {
        ManifestMemory.Reservation first = read(600);
        assertThatThrownBy(() -> read(600))
                .isInstanceOfSatisfying(
                        HttpException.class,
                        rejected -> assertThat(rejected.status()).isEqualTo(503));
        read(300).close();
        first.close();
        read(600).close();
    }

    @Test
    void singleManifestMayExceedLimit() throws Exception {
        read(10_000).close();
        read(600).close();
    }
}
