package dev.kelpfs.shell.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeFilterTest {
    @ParameterizedTest
    @CsvSource({
        "pics,pics,true",
        "pics,pic,false",
        "p*,pics,true",
        "*s,pics,true",
        "*,pics,true",
        "*,'',true",
        "p?cs,pics,true",
        "p?s,pics,false",
        "*i*s,pics,true",
        "**,x,true",
        "a*b*c,aXbXbXc,true",
        "a*b*c,aXbXbX,false",
        "?,'',false"
    })
    void patternsAreWildcards(String pattern, String text, boolean matches) {
        assertThat(KnownCollections.matches(pattern, text)).isEqualTo(matches);
    }

    private static VolumeListResponse cluster() {
        DiskInfo disk = DiskInfo.newBuilder()
                .addVolumeInfos(VolumeInformationMessage.newBuilder()
                        .setId(1)
                        .setSize(10)
                        .setDiskId(0))
                .addVolumeInfos(VolumeInformationMessage.newBuilder()
                        .setId(2)
                        .setSize(99)
                        .setDiskId(1)
                        .setReadOnly(true))
                .addEcShardInfos(VolumeEcShardInformationMessage.newBuilder()
                        .setId(5)
                        .setCollection("c")
                        .setDiskId(1)
                        .setEcIndexBits(0b10_0000_0000_0101)
                        .addShardSizes(1 << 20)
                        .addShardSizes(1 << 21)
                        .addShardSizes(1 << 20))
                .putMaxVolumeCountByDisk(0, 3)
                .putMaxVolumeCountByDisk(1, 4)
                .setMaxVolumeCount(7)
                .setVolumeCount(2)
                .build();
        DataNodeInfo full = DataNodeInfo.newBuilder()
                .setId("b:8080")
                .putDiskInfos("ssd", disk)
                .build();
        DataNodeInfo empty = DataNodeInfo.newBuilder()
                .setId("a:8080")
                .putDiskInfos("", DiskInfo.newBuilder().setMaxVolumeCount(8).build())
                .build();
        return VolumeListResponse.newBuilder()
                .setVolumeSizeLimitMb(1)
                .setTopologyInfo(TopologyInfo.newBuilder()
                        .addDataCenterInfos(DataCenterInfo.newBuilder()
                                .setId("dc")
                                .addRackInfos(RackInfo.newBuilder()
                                        .setId("r")
                                        .addDataNodeInfos(full)
                                        .addDataNodeInfos(empty))))
                .build();
    }

    private static List<String> lines(VolumeFilter filter, String prefix) {
        return VolumeTree.of(cluster(), filter)
                .text(VolumeTree.ALL)
                .lines()
                .map(String::stripLeading)
                .filter(line -> line.startsWith(prefix) && !line.contains("{"))
                .toList();
    }

    @Test
    void showsEmptyServersWithoutFilter() {
        assertThat(lines(VolumeFilter.OFF, "DataNode"))
                .map(line -> line.split(" ")[1])
                .containsExactly("a:8080", "b:8080");
        assertThat(VolumeTree.of(cluster(), VolumeFilter.OFF).sums())
                .isEqualTo(new VolumeTree.Sums(109 + (4 << 20), 0, 0, 0));
    }

    @Test
    void distinguishesDisksOfSameType() {
        assertThat(lines(VolumeFilter.OFF, "Disk ssd"))
                .containsExactly(
                        "Disk ssd(volume:1/3 active:1 free:2 remote:0) id:0",
                        "Disk ssd(volume:1/4 active:0 free:3 remote:0) id:1");
        assertThat(lines(VolumeFilter.OFF, "ec volume"))
                .containsExactly(
                        "ec volume id:5 collection:c shards:[0 2 13] sizes:[0:1.00 MiB 2:2.00 MiB 13:1.00 MiB] total:4.00 MiB ");
    }

    @Test
    void filterOmitsEmptyLevels() {
        VolumeFilter writable = new VolumeFilter("", 0, false, true, 50, "", "", "");
        assertThat(lines(writable, "volume")).singleElement().asString().startsWith("volume Id:1,");
        assertThat(lines(writable, "ec volume")).isEmpty();
        assertThat(lines(writable, "DataNode")).singleElement().asString().contains("b:8080");

        VolumeFilter ecOnly = new VolumeFilter("c", 0, false, false, 50, "", "", "");
        assertThat(lines(ecOnly, "volume")).isEmpty();
        assertThat(lines(ecOnly, "ec volume")).hasSize(1);
        assertThat(lines(new VolumeFilter("", 0, false, false, 50, "x", "", ""), "DataCenter"))
                .isEmpty();
        assertThat(lines(new VolumeFilter("_default", 0, true, false, 50, "", "", ""), "volume"))
                .hasSize(1);
    }
}
