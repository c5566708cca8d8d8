package dev.kelpfs.namespace.store.leveldb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.real.RealDisk;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests reading a database written by github.com/syndtr/goleveldb v1.0.0 with small tables. In the fixture, 400 keys
 * were put or deleted in six rounds, the last of which touched only even keys. It has tables on two levels, and the
 * latest changes are in a log.
 */
class LevelDbTest {
    private static final int KEYS = 400;
    private static final int LAST_ROUND = 5;

    @TempDir
    Path directory;

    @BeforeEach
    void copy() throws Exception {
        Path written = Path.of(LevelDbTest.class.getResource("changes/CURRENT").toURI())
                .getParent();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(written)) {
            for (Path file : files) Files.copy(file, directory.resolve(file.getFileName()));
        }
    }

    @Test
    void latestChangeOfEachKeyWins() throws IOException {
        Map<String, String> expected = new TreeMap<>();
        for (int key = 0; key < KEYS; key++) {
            int round = key % 2 == 0 ? LAST_ROUND : LAST_ROUND - 1;
            if ((key + round) % 3 != 0) expected.put("key " + key, "value " + key + " of round " + round);
        }
        assertThat(read()).isEqualTo(expected);
    }

    /** Simulates a filer that was killed during a write. */
    @Test
    void toleratesTruncatedLog() throws IOException {
        Path log = directory.resolve("000033.log");
        byte[] whole = Files.readAllBytes(log);
        Map<String, String> all = read();
        Files.write(log, Arrays.copyOf(whole, whole.length - 1));
        assertThat(read()).isNotEqualTo(all).hasSizeBetween(all.size() - 1, all.size() + 1);
    }

    @Test
    void errorIdentifiesCorruptFile() throws IOException {
        Path table = directory.resolve("000029.ldb");
        byte[] bytes = Files.readAllBytes(table);
        bytes[100] ^= 1;
        Files.write(table, bytes);
        assertThatThrownBy(this::read)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("000029.ldb")
                .hasMessageContaining("checksum mismatch");
        Files.delete(table);
        assertThatThrownBy(this::read).isInstanceOf(IOException.class).hasMessageContaining("000029");
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> rows = new TreeMap<>();
        LevelDb.read(directory, RealDisk.create(), new LevelDb.Target() {
            @Override
            public void put(byte[] key, byte[] value) {
                rows.put(new String(key, UTF_8), new String(value, UTF_8));
            }

            @Override
            public void delete(byte[] key) {
                rows.remove(new String(key, UTF_8));
            }
        });
        return rows;
    }
}
