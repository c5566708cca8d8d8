package dev.kelpfs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.memory.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WholeFileTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final Path FILE = DIRECTORY.resolve("file");

    private final Disk disk = new MemoryDisk();

    @BeforeEach
    void write() throws IOException {
        disk.createDirectories(DIRECTORY);
        disk.replace(FILE, UTF_8.encode("0123456789"));
    }

    @Test
    void replacesContentDespiteLeftoverOfCrash() throws IOException {
        disk.open(DIRECTORY.resolve("file.tmp"), Disk.Open.CREATE_NEW).close();
        disk.replace(FILE, UTF_8.encode("new"));
        assertThat(UTF_8.decode(disk.read(FILE, 100)).toString()).isEqualTo("new");
        assertThat(UTF_8.decode(disk.read(FILE, 2)).toString()).isEqualTo("ne");
        assertThat(disk.list(DIRECTORY)).containsExactly("file");
    }

    @Test
    void copiesFileLargerThanBuffer() throws IOException {
        disk.copy(FILE, DIRECTORY.resolve("copy"), ByteBuffer.allocate(4));
        assertThat(UTF_8.decode(disk.read(DIRECTORY.resolve("copy"), 100)).toString())
                .isEqualTo("0123456789");
    }

    @Test
    void fillsFromBufferPositionUntilEndOfFile() throws IOException {
        ByteBuffer target = ByteBuffer.allocate(5).put((byte) 'x');
        try (DiskFile file = disk.open(FILE, Disk.Open.READ)) {
            assertThat(file.fill(target, 7)).isFalse();
            assertThat(file.fill(target, 0)).isTrue();
        }
        assertThat(UTF_8.decode(target.flip()).toString()).isEqualTo("x7890");
    }
}
