package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DataHashScanTest {
    private static final int FILES = 3000;

    private final AtomicLong nanos = new AtomicLong();

    /** A slow background scan and a concurrent on-demand scan must not count files twice. */
    @Test
    void concurrentScansYieldSameHashAsSingleScan() throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volume written = Volumes.create(disk);
        for (int key = 1; key <= FILES; key++) Volumes.put(written, key, 7, new byte[] {(byte) key, (byte) (key >> 8)});
        OptionalLong expected = written.digest().dataHash();
        assertThat(expected).isPresent();
        written.unmount(true);

        Volume volume = Volumes.open(disk);
        assertThat(volume.digest().dataHash()).isEmpty();
        AtomicInteger pauses = new AtomicInteger();
        scan(volume, new ByteRateLimiter(1, nanos::get, nanos::addAndGet, () -> {
            if (pauses.incrementAndGet() == FILES / 2)
                scan(volume, new ByteRateLimiter(0, nanos::get, nanos::addAndGet, () -> {}));
        }));
        assertThat(pauses).hasValueGreaterThan(FILES / 2);
        assertThat(volume.digest().dataHash()).isEqualTo(expected);
        volume.unmount(true);
    }

    private static void scan(Volume volume, ByteRateLimiter rate) {
        try {
            assertThat(DataHashScan.complete(volume, rate)).isTrue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
