package dev.kelpfs.storage.volume;

import static dev.kelpfs.storage.volume.Volumes.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeRejectedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that all resources are released when a volume temporarily cannot be opened. */
class OpenFailureTest {
    /** Fails one read or size call, and counts open files. */
    private static final class FailingDisk extends ForwardingDisk {
        private int readsLeft;
        private int open;

        FailingDisk(Disk delegate, int goodReads) {
            super(delegate);
            readsLeft = goodReads;
        }

        @Override
        public DiskFile open(Path path, Open mode) throws IOException {
            DiskFile file = super.open(path, mode);
            open++;
            return new ForwardingFile(file) {
                private boolean closed;

                @Override
                public int read(ByteBuffer target, long offset) throws IOException {
                    count();
                    return super.read(target, offset);
                }

                @Override
                public long size() throws IOException {
                    count();
                    return super.size();
                }

                private void count() throws IOException {
                    if (readsLeft-- == 0) throw new IOException("planned");
                }

                @Override
                public void close() throws IOException {
                    if (!closed) open--;
                    closed = true;
                    super.close();
                }
            };
        }
    }

    /** Runs with a valid index and with one that must be rebuilt. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedReadLeaksNoOpenFiles(boolean corrupt) throws IOException {
        int failed = 0;
        for (int reads = 0; ; reads++) {
            MemoryDisk disk = Volumes.disk();
            Volume volume = Volumes.create(disk);
            for (long key = 1; key <= 3; key++) Volumes.put(volume, key, 1, new byte[] {1, 2, 3});
            volume.unmount(true);
            byte[] idx = Volumes.bytes(disk, FILES.idx());
            if (corrupt) idx[12] = (byte) 0x80;
            Volumes.write(disk, FILES.idx(), idx);
            FailingDisk failing = new FailingDisk(disk, reads);
            try {
                Volumes.open(failing).unmount(false);
            } catch (IOException e) {
                failed++;
            }
            assertThat(failing.open)
                    .as("open files after %d successful reads", reads)
                    .isZero();
            if (failing.readsLeft >= 0) break;
        }
        assertThat(failed).isGreaterThan(8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void indexRebuildOnFullDiskLeaksNoSpaceAndSucceedsLater(boolean corrupt) throws IOException {
        MemoryDisk small = new MemoryDisk(InstantSource.fixed(Volumes.NOW), 1_000_000);
        small.createDirectories(Volumes.DATA);
        Volume volume = Volumes.create(small);
        for (long key = 1; key <= 5_000; key++) Volumes.put(volume, key, 1, new byte[0]);
        volume.unmount(true);
        byte[] idx = Volumes.bytes(small, FILES.idx());
        idx[12] = (byte) 0x80;
        if (corrupt) Volumes.write(small, FILES.idx(), idx);
        else small.delete(FILES.idx());
        // Leave space for only part of the index.
        long left = idx.length * 9L / 10;
        Path other = Volumes.DATA.resolve("other");
        Volumes.write(small, other, new byte[(int) (small.space(Volumes.DATA).freeBytes() - left)]);
        assertThatThrownBy(() -> Volumes.open(small))
                .isInstanceOf(VolumeRejectedException.class)
                .hasMessageContainingAll("/data/7.idx", "free up space", "restart", "mount");
        assertThat(small.space(Volumes.DATA).freeBytes()).isEqualTo(left);
        small.delete(other);
        volume = Volumes.open(small);
        assertThat(volume.readOnly().reasons()).isEmpty();
        assertThat(Volumes.get(volume, 5_000)).hasValue(new byte[0]);
    }
}
