package dev.kelpfs.filer.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpaceShortageTest {
    private static final long MIB = 1 << 20;

    private static SpaceShortage shortage(long freeMib, long freeSlots, long volumeMib) {
        return SpaceShortage.of(list(freeMib, freeSlots, volumeMib), 10, Map.of());
    }

    private static VolumeListResponse list(long freeMib, long freeSlots, long volumeMib) {
        DiskInfo.Builder disk = DiskInfo.newBuilder()
                .setDiskTotalBytes(1000 * MIB)
                .setDiskFreeBytes(freeMib * MIB)
                .setMaxVolumeCount(8)
                .setFreeVolumeCount(freeSlots)
                .addVolumeInfos(VolumeInformationMessage.newBuilder()
                        .setId(1)
                        .setSize(volumeMib * MIB)
                        .setDeletedByteCount(2 * MIB));
        return VolumeListResponse.newBuilder()
                .setVolumeSizeLimitMb(100)
                .setTopologyInfo(TopologyInfo.newBuilder()
                        .addDataCenterInfos(DataCenterInfo.newBuilder()
                                .addRackInfos(RackInfo.newBuilder()
                                        .addDataNodeInfos(
                                                DataNodeInfo.newBuilder().putDiskInfos("", disk.build())))))
                .build();
    }

    @Test
    void diskLacksWhatItsGarbageDoesNotCover() {
        assertThat(shortage(100, 1, 50).pools()).isEmpty();
        assertThat(shortage(70, 1, 50).pools())
                .extracting(SpaceShortage.Pool::bytes)
                .containsExactly(28 * MIB);
    }

    @Test
    void reserveLeavesSpaceToVacuumTheLargestVolume() {
        assertThat(shortage(200, 1, 302).pools())
                .as("the garbage does not count, because its vacuum does not fit")
                .extracting(SpaceShortage.Pool::bytes)
                .containsExactly(140 * MIB);
    }

    @Test
    void reserveGrowsWithRecentWrites() {
        VolumeGrowth growth = new VolumeGrowth();
        long second = Duration.ofSeconds(1).toNanos();
        assertThat(growth.update(list(200, 1, 10), 100 * second)).isEmpty();
        Map<Integer, Long> recent = growth.update(list(200, 1, 110), 102 * second);
        assertThat(SpaceShortage.of(list(200, 1, 52), 10, Map.of()).pools()).isEmpty();
        assertThat(SpaceShortage.of(list(150, 1, 52), 10, recent).pools())
                .extracting(SpaceShortage.Pool::bytes)
                .containsExactly(38 * MIB);

        growth.update(list(200, 1, 110), 135 * second);
        assertThat(growth.update(list(200, 1, 110), 170 * second)).containsEntry(1, 0L);
    }

    @Test
    void collectionLacksSpaceOnlyWithoutFreeSlots() {
        assertThat(shortage(500, 0, 50).slots()).isOne();
        assertThat(shortage(500, 0, 50).pools()).isEmpty();
        assertThat(shortage(500, 0, 99).pools())
                .extracting(SpaceShortage.Pool::bytes)
                .containsExactly(7 * MIB);
    }

    @Test
    void onlyFullDisksThatAWriteMayUseBlockIt() {
        AssignRequest any = AssignRequest.getDefaultInstance();
        VolumeListResponse full = list(70, 0, 105);
        assertThat(SpaceShortage.blocking(any, full, 10).slotsByCollection()).containsOnlyKeys("");
        assertThat(SpaceShortage.blocking(any, full, 10).pools()).hasSize(1);
        assertThat(SpaceShortage.blocking(any, list(500, 1, 105), 10).slotsByCollection())
                .isEmpty();
        assertThat(SpaceShortage.fullVolumes(any, full, 10).bytes()).isEqualTo(13 * MIB);
        assertThat(SpaceShortage.fullVolumes(
                                any.toBuilder().setCollection("other").build(), full, 10)
                        .ids())
                .isEmpty();
        for (AssignRequest.Builder elsewhere : List.of(
                any.toBuilder().setDiskType("ssd"),
                any.toBuilder().setDataCenter("other"),
                any.toBuilder().setRack("other"),
                any.toBuilder().setDataNode("other"))) {
            assertThat(SpaceShortage.blocking(elsewhere.build(), full, 10))
                    .isEqualTo(new SpaceShortage(List.of(), 1, Map.of()));
            assertThat(SpaceShortage.fullVolumes(elsewhere.build(), full, 10).ids())
                    .isEmpty();
        }
    }
}
