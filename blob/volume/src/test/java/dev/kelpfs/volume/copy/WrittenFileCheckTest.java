package dev.kelpfs.volume.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class WrittenFileCheckTest {
    private static final int PIECES = 70;
    private static final byte[] PIECE = Seed.announced("WrittenFileCheckTest").bytes((1 << 20) + 1);

    @Test
    void readsBackSequentiallyWhileWriting() throws Exception {
        FileChecksum expected = new FileChecksum();
        try (DiskFile file = new MemoryDisk().open(Path.of("/copy"), Open.CREATE_NEW);
                WrittenFileCheck check = new WrittenFileCheck(file, () -> false)) {
            for (int i = 0; i < PIECES; i++) {
                file.write(ByteBuffer.wrap(PIECE), (long) i * PIECE.length);
                check.written((long) (i + 1) * PIECE.length);
                expected.add(ByteBuffer.wrap(PIECE));
            }
            assertThat(check.finish((long) PIECES * PIECE.length)).isEqualTo(expected.text());
        }
    }

    @Test
    void intermediateSyncFailureFailsCopy() throws Exception {
        try (DiskFile file = new FileWithFailingSync(new MemoryDisk().open(Path.of("/copy"), Open.CREATE_NEW));
                WrittenFileCheck check = new WrittenFileCheck(file, () -> false)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < PIECES; i++) {
                            file.write(ByteBuffer.wrap(PIECE), (long) i * PIECE.length);
                            check.written((long) (i + 1) * PIECE.length);
                        }
                        check.finish((long) PIECES * PIECE.length);
                    })
                    .isInstanceOf(IOException.class)
                    .hasMessage("broken disk");
        }
    }

    /** Fails only the first sync, like Linux, which marks the lost pages clean afterwards. */
    private static final class FileWithFailingSync extends ForwardingFile {
        private boolean failed;

        FileWithFailingSync(DiskFile file) {
            super(file);
        }

        @Override
        public void sync() throws IOException {
            if (failed) return;
            failed = true;
            throw new IOException("broken disk");
        }
    }
}
