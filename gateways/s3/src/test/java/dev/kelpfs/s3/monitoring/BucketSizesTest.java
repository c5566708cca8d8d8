package dev.kelpfs.s3.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BucketSizesTest {
    @Test
    void countsOnlyTheDataShardsOfAVolumesOwnRatio() {
        VolumeEcShardInformationMessage.Builder shards = VolumeEcShardInformationMessage.newBuilder()
                .setId(7)
                .setCollection("photos")
                .setFileCount(3)
                .setEcIndexBits(0b111111)
                .addAllShardSizes(Collections.nCopies(6, 100L));
        TopologyInfo.Builder topology = TopologyInfo.newBuilder();
        topology.addDataCenterInfosBuilder()
                .addRackInfosBuilder()
                .addDataNodeInfosBuilder()
                .setId("a:8080")
                .putDiskInfos("", DiskInfo.newBuilder().addEcShardInfos(shards).build());
        ClusterView cluster = ClusterView.of(topology.build(), _ -> Map.of(new VolumeId(7), new ShardRatio(4, 2)));

        assertThat(BucketSizes.sum(cluster)).isEqualTo(Map.of("photos", new BucketSizes.Size(400, 3, 600)));
    }
}
