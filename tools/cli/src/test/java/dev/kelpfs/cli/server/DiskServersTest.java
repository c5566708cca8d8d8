package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.VolumeServerConfig;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the settings of the servers that share a process. */
class DiskServersTest {
    @Test
    void serversOfAllDisksFitInTheMemoryOfTheProcess() {
        VolumeServerConfig all =
                VolumeServerConfig.defaults("127.0.0.1", List.of(DataDirectorySettings.of(Path.of("data"))));

        VolumeServerConfig one = DiskServers.withMemoryShare(all, 6);

        assertThat(one.get(VolumeServerConfig.BODY_MEMORY_BYTES)).isEqualTo(MemoryBudget.UPLOAD_BODIES.bytes() / 6);
        assertThat(one.get(VolumeServerConfig.IMAGE_MEMORY_BYTES)).isEqualTo(MemoryBudget.IMAGES.bytes() / 6);
        assertThat(one.get(VolumeServerConfig.MANIFEST_MEMORY_BYTES)).isEqualTo(MemoryBudget.MANIFESTS.bytes() / 6);
    }
}
