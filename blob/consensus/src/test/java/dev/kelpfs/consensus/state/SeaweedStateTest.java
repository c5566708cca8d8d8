package dev.kelpfs.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class SeaweedStateTest {
    private static final Path DIRECTORY = Path.of("/mdir/m9333");
    private static final String CLUSTER = "004a8122-b393-4010-a167-4d7c4d600a55";

    private final MemoryDisk disk = new MemoryDisk();

    @Test
    void emptyDirectoryHasNoState() throws IOException {
        assertThat(SeaweedState.read(disk, DIRECTORY)).isEmpty();
    }

    @Test
    void usesNewestValidSnapshot() throws IOException {
        snapshot("1_900.ss", 7, false);
        snapshot("2_10.ss", 42, false);
        snapshot("2_11.ss", 99, true);
        snapshot("notes.txt", 1000, false);
        assertThat(SeaweedState.read(disk, DIRECTORY)).contains(new SeaweedState("an-id", 42));
    }

    /** The ids of 30 volumes exist only in the log, whose tail may be truncated by a crash. */
    @Test
    void readsNewestVolumeIdsFromLog() throws IOException {
        byte[] snapshot = fixture("snapshot/0_4.ss");
        byte[] log = fixture("log");
        write("snapshot/0_4.ss", snapshot);
        assertThat(SeaweedState.read(disk, DIRECTORY)).contains(new SeaweedState(CLUSTER, 0));
        write("log", log);
        assertThat(SeaweedState.read(disk, DIRECTORY)).contains(new SeaweedState(CLUSTER, 30));
        disk.delete(DIRECTORY.resolve("snapshot/0_4.ss"));
        disk.delete(DIRECTORY.resolve("log"));
        write("log", Arrays.copyOf(log, log.length - 10));
        assertThat(SeaweedState.read(disk, DIRECTORY)).as("without a snapshot").contains(new SeaweedState(CLUSTER, 29));
    }

    private static byte[] fixture(String name) throws IOException {
        try (InputStream in = Seed.class.getResourceAsStream("/fixtures/cluster/master/" + name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        }
    }

    private void snapshot(String name, int highest, boolean corrupt) throws IOException {
        String state = "{\"maxVolumeId\":" + highest + ",\"topologyId\":\"an-id\"}";
        String json = "{\"lastIndex\":1,\"lastTerm\":1,\"peers\":[],\"state\":\""
                + Base64.getEncoder().encodeToString(state.getBytes(StandardCharsets.UTF_8)) + "\"}";
        CRC32 crc = new CRC32();
        crc.update(json.getBytes(StandardCharsets.UTF_8));
        String content = String.format("%08x", crc.getValue() + (corrupt ? 1 : 0)) + "\n" + json;
        write("snapshot/" + name, content.getBytes(StandardCharsets.UTF_8));
    }

    private void write(String name, byte[] content) throws IOException {
        Path path = DIRECTORY.resolve(name);
        disk.createDirectories(path.getParent());
        try (DiskFile file = disk.open(path, Disk.Open.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(content), 0);
        }
    }
}
