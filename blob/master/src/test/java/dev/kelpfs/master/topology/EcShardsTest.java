package dev.kelpfs.master.topology;

import static dev.kelpfs.master.topology.Cluster.heartbeat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests EC shards in heartbeats and in the registry. */
class EcShardsTest {
    private static final Heartbeat.Builder REGULAR_HEARTBEAT =
            Heartbeat.newBuilder().addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10));

    private final Cluster cluster = new Cluster();

    private void send(HeartbeatSession stream, Heartbeat.Builder heartbeat) {
        cluster.topology.processHeartbeat(stream, heartbeat.build());
        cluster.register();
    }

    private HeartbeatSession connected(String name, VolumeEcShardInformationMessage... shards) {
        HeartbeatSession stream = cluster.stream(name);
        send(stream, heartbeat("a", 8080));
        for (VolumeEcShardInformationMessage info : shards)
            send(stream, Heartbeat.newBuilder().addNewEcShards(info));
        return stream;
    }

    @Test
    void registryMergesShardsAcrossDisks() {
        HeartbeatSession stream = connected("a", shards(7, 0, 0b0011), shards(7, 1, 0b1000));
        assertThat(cluster.registeredShards("a", 7)).isEqualTo(0b1011);
        send(stream, Heartbeat.newBuilder().setHasNoEcShards(true));
        cluster.advanceClock(Duration.ofSeconds(1));
        send(stream, REGULAR_HEARTBEAT);
        assertThat(cluster.registeredShards("a", 7)).isZero();
    }

    @Test
    void removesMissingShardsOnlyOnFullListFromEstablishedStream() {
        send(
                connected("a"),
                Heartbeat.newBuilder().addEcShards(shards(7, 0, 0b0111)).addEcShards(shards(8, 0, 0b1)));
        cluster.topology.streamEnded(connected("cut"));
        cluster.register();

        HeartbeatSession newer = connected("newer");
        cluster.advanceClock(Duration.ofSeconds(1));
        send(newer, REGULAR_HEARTBEAT);
        assertThat(cluster.topology.hasCompleteShards("a")).isFalse();
        assertThat(cluster.registeredShards("a", 8))
                .as("the server has not reported shards yet")
                .isEqualTo(0b1);

        HeartbeatSession newest = connected("newest");
        send(newest, Heartbeat.newBuilder().addEcShards(shards(7, 0, 0b1010)));
        assertThat(cluster.registeredShards("a", 7))
                .as("the stream may be stale")
                .isEqualTo(0b1111);
        assertThat(cluster.registeredShards("a", 8)).isEqualTo(0b1);
        cluster.advanceClock(Duration.ofSeconds(1));
        send(newest, REGULAR_HEARTBEAT);
        assertThat(cluster.topology.hasCompleteShards("a")).isTrue();
        assertThat(cluster.registeredShards("a", 7)).isEqualTo(0b1010);
        assertThat(cluster.registeredShards("a", 8)).isZero();
    }

    @Test
    void unchangedListSkipsComparison() {
        HeartbeatSession stream = connected("a");
        Heartbeat.Builder list = Heartbeat.newBuilder().addEcShards(shards(7, 0, 0b0111));
        send(stream, list);
        cluster.topology.processHeartbeat(stream, list.build());
        assertThat(cluster.nodesToCompare).isEmpty();
    }

    /** An invalid collection name must not block the heartbeats for other volumes. */
    @Test
    void ignoresShardsWithInvalidCollectionName() {
        HeartbeatSession stream = connected("a");
        send(
                stream,
                Heartbeat.newBuilder()
                        .addEcShards(shards(7, 0, 1).toBuilder().setCollection("a/b"))
                        .addEcShards(shards(8, 0, 1))
                        .addEcShards(shards(9, 0, 0)));
        assertThat(cluster.topology.locate(new VolumeId(7))).isEmpty();
        assertThat(cluster.topology.locate(new VolumeId(8))).isPresent();
        assertThat(cluster.topology.locate(new VolumeId(9))).isEmpty();
    }

    private static VolumeEcShardInformationMessage shards(int volume, int disk, int bits) {
        return VolumeEcShardInformationMessage.newBuilder()
                .setId(volume)
                .setDiskId(disk)
                .setEcIndexBits(bits)
                .build();
    }
}
