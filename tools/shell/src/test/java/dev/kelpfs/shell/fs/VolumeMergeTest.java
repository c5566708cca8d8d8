package dev.kelpfs.shell.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeMergeTest {
    private static ReplicatedVolume volume(int id, String diskType, long bytes) {
        StorageServer server = new StorageServer("a", ServerAddress.of("a", 8080), "dc", "r", Map.of());
        return ReplicatedVolume.of(List.of(new VolumeReplica(
                server,
                new DiskType(diskType),
                VolumeInformationMessage.newBuilder()
                        .setId(id)
                        .setSize(bytes)
                        .setFileCount(1)
                        .build())));
    }

    @Test
    void keepsDataOnItsDiskType() {
        List<ReplicatedVolume> volumes = List.of(volume(1, "ssd", 10), volume(2, "hdd", 50), volume(3, "ssd", 20));
        assertThat(VolumeMerge.underused(volumes, 100).describe()).containsExactly("volume 1 => 3");
        assertThat(VolumeMerge.exactly(volumes.get(0), List.of(volumes.get(1)), 100)
                        .describe())
                .isEmpty();
    }
}
