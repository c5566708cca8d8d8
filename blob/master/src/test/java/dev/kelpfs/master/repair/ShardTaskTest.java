package dev.kelpfs.master.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EncodingPolicy;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardTaskTest {
    private static final VolumeId ONE = new VolumeId(1);
    private static final long ENCODED_SECONDS = 1_000;
    private static final EncodingPolicy POLICY = new EncodingPolicy(
            name -> Optional.of(ShardRatio.DEFAULT).filter(_ -> name.equals("warm")), 90, Duration.ofSeconds(60));

    private static ServerAddress address(int number) {
        return new ServerAddress("10.0.0." + number, 8080, 18080);
    }

    private static List<StorageServer> servers(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new StorageServer(address(i).http(), address(i), "dc", "r", Map.of(), 0, 100))
                .toList();
    }

    private static VolumeReplica replica(int server, long modifiedSeconds, long bytes) {
        return new VolumeReplica(
                servers(server + 1).getLast(),
                DiskType.HDD,
                VolumeInformationMessage.newBuilder()
                        .setId(1)
                        .setCollection("warm")
                        .setFileCount(3)
                        .setSize(bytes)
                        .setModifiedAtSecond(modifiedSeconds)
                        .build());
    }

    private static VolumeShards ecVolume(int... bits) {
        Map<ServerAddress, Integer> shards = new HashMap<>();
        for (int i = 0; i < bits.length; i++) shards.put(address(i), bits[i]);
        return new VolumeShards(
                ONE, new CollectionName("warm"), ShardRatio.DEFAULT, ENCODED_SECONDS * 1_000_000_000, shards, Set.of());
    }

    private static ShardTask.Plan plan(ClusterView cluster, long nowSeconds) {
        return ShardTask.plan(cluster, Optional.of(POLICY), 1_000, nowSeconds);
    }

    /**
     * The replica was offline while the volume was encoded. After a shard is lost, it must not be mistaken for newer
     * than the shards.
     */
    @Test
    void staleReplicaDoesNotBlockRebuild() {
        VolumeShards volume = ecVolume(0b1111, 0b1111_0000, 0b1111_0000_0000);
        ClusterView old = new ClusterView(
                servers(4),
                List.of(ReplicatedVolume.of(List.of(replica(3, ENCODED_SECONDS - 1, 950)))),
                Map.of(ONE, volume));
        assertThat(plan(old, 2_000).tasks()).extracting(ShardTask::kind).containsExactly(ShardTask.Kind.REBUILD);

        ClusterView changed = new ClusterView(
                servers(4),
                List.of(ReplicatedVolume.of(List.of(replica(3, ENCODED_SECONDS + 1, 950)))),
                Map.of(ONE, volume));
        assertThat(plan(changed, 2_000).tasks())
                .extracting(ShardTask::kind)
                .containsExactly(ShardTask.Kind.RESTORE_PLAIN);
    }

    @Test
    void volumeWithTooFewShardsNeedsOperator() {
        ClusterView cluster = new ClusterView(servers(4), List.of(), Map.of(ONE, ecVolume(0b1111, 0b1111_0000)));
        assertThat(plan(cluster, 2_000).tasks()).isEmpty();
        assertThat(plan(cluster, 2_000).stuck())
                .singleElement()
                .asString()
                .contains("has only 8 of the 10 shards needed");
    }

    @Test
    void encodesOnlyFullIdleVolumesWithoutLosingFaultTolerance() {
        ClusterView cluster = new ClusterView(
                servers(4),
                List.of(ReplicatedVolume.of(List.of(replica(0, 1_000, 950), replica(1, 1_000, 950)))),
                Map.of());
        assertThat(plan(cluster, 1_059).tasks()).isEmpty();
        assertThat(plan(cluster, 1_060).tasks()).extracting(ShardTask::kind).containsExactly(ShardTask.Kind.ENCODE);
        assertThat(plan(
                                new ClusterView(
                                        servers(4),
                                        List.of(ReplicatedVolume.of(List.of(replica(0, 1_000, 899)))),
                                        Map.of()),
                                1_060)
                        .tasks())
                .isEmpty();

        ClusterView small = new ClusterView(servers(3), cluster.volumes(), Map.of());
        assertThat(plan(small, 1_060).tasks()).isEmpty();
        assertThat(plan(small, 1_060).stuck())
                .singleElement()
                .asString()
                .contains("its replicas tolerate the loss of any 1 server, whereas shards would tolerate the loss of"
                        + " no server");
    }
}
