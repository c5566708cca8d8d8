package dev.kelpfs.filer.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import org.junit.jupiter.api.Test;

class SpaceShortageTest {
    private static final long MIB = 1 << 20;

    private static SpaceShortage shortage(long freeMib, long freeSlots, long volumeMib) {
        DiskInfo.Builder disk = DiskInfo.newBuilder()
                .setDiskTotalBytes(1000 * MIB)
                .setDiskFreeBytes(freeMib * MIB)
                .setMaxVolumeCount(8)
                .setFreeVolumeCount(freeSlots)
                .addVolumeInfos(VolumeInformationMessage.newBuilder()
                        .setId(1)
                        .setSize(volumeMib * MIB)
                        .setDeletedByteCount(2 * MIB));
        return SpaceShortage.of(
                VolumeListResponse.newBuilder()
                        .setVolumeSizeLimitMb(100)
                        .setTopologyInfo(TopologyInfo.newBuilder()
                                .addDataCenterInfos(DataCenterInfo.newBuilder()
                                        .addRackInfos(RackInfo.newBuilder()
                                                .addDataNodeInfos(DataNodeInfo.newBuilder()
                                                        .putDiskInfos("", disk.build())))))
                        .build(),
                10);
    }

    @Test
    void diskLacksWhatItsGarbageDoesNotCover() {
        assertThat(shortage(100, 1, 99).pools()).isEmpty();
        assertThat(shortage(70, 1, 99).pools())
                .extracting(SpaceShortage.Pool::bytes)
                .containsExactly(28 * MIB);
    }

    @Test
    void collectionLacksSpaceOnlyWithoutFreeSlots() {
        assertThat(shortage(500, 0, 50).slots()).isOne();
        assertThat(shortage(500, 0, 50).pools()).isEmpty();
        assertThat(shortage(500, 0, 99).pools())
                .extracting(SpaceShortage.Pool::bytes)
                .containsExactly(7 * MIB);
    }
}
