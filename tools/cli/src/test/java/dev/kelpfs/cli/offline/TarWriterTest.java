package dev.kelpfs.cli.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;

class TarWriterTest {
    private static final long FAR_FUTURE_SECONDS = 20_000_000_000L;

    @Test
    void archiveIsReadableByCommonsCompress() throws Exception {
        List<String> names = List.of(
                "a", "b".repeat(100), "c".repeat(101), "d/".repeat(400) + "e", "Grüße/日本", "f".repeat(87), "last");
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        TarWriter tar = new TarWriter(archive);
        for (int i = 0; i < names.size(); i++) {
            byte[] content = content(i);
            tar.begin(names.get(i), content.length, FAR_FUTURE_SECONDS * i);
            tar.write(content, 0, content.length / 2);
            tar.write(content, content.length / 2, content.length - content.length / 2);
        }
        tar.finish();
        assertThat(archive.size() % 512).isZero();
        try (TarArchiveInputStream in =
                new TarArchiveInputStream(new ByteArrayInputStream(archive.toByteArray()), "UTF-8")) {
            for (int i = 0; i < names.size(); i++) {
                TarArchiveEntry entry = in.getNextEntry();
                assertThat(entry.getName()).isEqualTo(names.get(i));
                assertThat(entry.getLastModifiedTime().toInstant())
                        .isEqualTo(Instant.ofEpochSecond(FAR_FUTURE_SECONDS * i));
                assertThat(entry.isFile()).isTrue();
                assertThat(entry.getMode() & 0777).isEqualTo(0644);
                assertThat(in.readAllBytes()).isEqualTo(content(i));
            }
            assertThat(in.getNextEntry()).isNull();
        }
    }

    /** Returns test content; the sizes include exactly zero, one and two blocks. */
    private static byte[] content(int i) {
        return new byte[i < 3 ? 512 * i : 1000 * i + 1];
    }

    @Test
    void rejectsSizeMismatch() throws Exception {
        TarWriter tar = new TarWriter(new ByteArrayOutputStream());
        tar.begin("a", 3, 0);
        assertThatThrownBy(() -> tar.write(new byte[4], 0, 4)).hasMessageContaining("longer");
        tar.write(new byte[2], 0, 2);
        assertThatThrownBy(tar::finish).hasMessageContaining("1 bytes");
    }
}
