package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SpaceReserveTest {
    private static final Path DATA = Path.of("/data");
    private static final Path FILLER = Path.of("/filler");

    private final MemoryDisk disk = new MemoryDisk();

    private long freeAfterStart() throws IOException {
        return disk.space(SpaceReserve.adjust(disk, DATA)).freeBytes();
    }

    @Test
    void startOnFullDiskHasSpaceAndLaterStartRestoresReserve() throws IOException {
        disk.createDirectories(DATA);
        long usual = disk.space(DATA).totalBytes() - SpaceReserve.BYTES;
        assertThat(freeAfterStart()).isEqualTo(usual);
        assertThat(freeAfterStart()).isEqualTo(usual);

        try (DiskFile filler = disk.open(FILLER, Disk.Open.CREATE)) {
            filler.reserve(usual);
        }
        assertThat(freeAfterStart()).isEqualTo(SpaceReserve.BYTES);
        assertThat(freeAfterStart()).isEqualTo(SpaceReserve.BYTES);

        disk.delete(FILLER);
        assertThat(freeAfterStart()).isEqualTo(usual);
    }
}
