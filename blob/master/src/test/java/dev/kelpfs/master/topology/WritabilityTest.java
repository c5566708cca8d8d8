package dev.kelpfs.master.topology;

import static dev.kelpfs.master.topology.Cluster.heartbeat;
import static dev.kelpfs.master.topology.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class WritabilityTest {
    private final Cluster cluster = new Cluster();
    private final HeartbeatSession a = cluster.stream("a");
    private final HeartbeatSession b = cluster.stream("b");
    private final HeartbeatSession c = cluster.stream("c");

    private void send(HeartbeatSession on, Heartbeat.Builder heartbeat) {
        cluster.topology.processHeartbeat(on, heartbeat.build());
    }

    @Test
    void volumeIsWritableOnlyOnceRegistered() {
        send(a, heartbeat("a", 1, volume(1, "000", 10)));
        assertThat(cluster.writable("000")).isEmpty();
        cluster.register();
        assertThat(cluster.writable("000")).containsExactly("1");
    }

    @Test
    void writableOnlyWithExactReplicaCount() {
        send(a, heartbeat("a", 1, volume(1, "001", 10)));
        cluster.register();
        assertThat(cluster.writable("001")).isEmpty();
        send(b, heartbeat("b", 2, volume(1, "001", 10)));
        cluster.register();
        assertThat(cluster.writable("001")).containsExactly("1");
        send(c, heartbeat("c", 3, volume(1, "001", 10)));
        cluster.register();
        assertThat(cluster.writable("001")).isEmpty();
        cluster.topology.streamEnded(c);
        assertThat(cluster.writable("001")).containsExactly("1");
    }

    @Test
    void oneReadOnlyReplicaStopsWrites() {
        send(a, heartbeat("a", 1, volume(1, "001", 10)));
        send(
                b,
                heartbeat(
                        "b",
                        2,
                        volume(1, "001", 10).toBuilder().setReadOnly(true).build()));
        cluster.register();
        assertThat(cluster.writable("001")).isEmpty();
        send(b, heartbeat("b", 2, volume(1, "001", 10)));
        cluster.register();
        assertThat(cluster.writable("001")).containsExactly("1");
    }

    @Test
    void conflictingReplicasAreReadableButNotWritable() {
        send(a, heartbeat("a", 1, volume(1, "001", 10)));
        send(
                b,
                heartbeat(
                        "b",
                        2,
                        volume(1, "001", 10).toBuilder().setCollection("other").build()));
        cluster.register();
        assertThat(cluster.writable("001")).isEmpty();
        assertThat(cluster.topology.conflicts(10))
                .singleElement()
                .asString()
                .contains("volume 1 has collection:other", " on b but ");
        assertThat(cluster.topology.locate(new VolumeId(1)).orElseThrow().locations())
                .hasSize(2);
    }

    @Test
    void fullVolumeReopensThirtySecondsAfterShrinking() {
        send(a, heartbeat("a", 1, volume(1, "000", Cluster.LIMIT)));
        cluster.register();
        assertThat(cluster.writable("000")).isEmpty();
        VolumeInformationMessage vacuumed =
                volume(1, "000", 10).toBuilder().setCompactRevision(1).build();
        cluster.advanceClock(Duration.ofSeconds(10));
        send(a, heartbeat("a", 1, vacuumed));
        cluster.register();
        assertThat(cluster.writable("000")).isEmpty();
        cluster.advanceClock(Duration.ofSeconds(21));
        send(a, heartbeat("a", 1, vacuumed));
        assertThat(cluster.writable("000")).containsExactly("1");
    }

    @Test
    void fullVolumeReopensAsSoonAsItIsVacuumed() {
        send(a, heartbeat("a", 1, volume(1, "000", Cluster.LIMIT)));
        cluster.register();
        VolumeView full =
                cluster.topology.volumes(new VolumeFilter("", false, 1)).getFirst();
        cluster.topology.vacuumed(full.locations().getFirst().nodeId(), full.id(), false, 10);
        assertThat(cluster.writable("000")).containsExactly("1");
    }

    @Test
    void fullVolumeReopensWithoutNewReport() {
        send(a, heartbeat("a", 1, volume(1, "000", Cluster.LIMIT)));
        cluster.register();
        send(
                a,
                heartbeat(
                        "a",
                        1,
                        volume(1, "000", 10).toBuilder().setCompactRevision(1).build()));
        cluster.advanceClock(Duration.ofSeconds(12));
        cluster.topology.tick();
        assertThat(cluster.writable("000")).isEmpty();
        send(a, withoutChanges());
        cluster.advanceClock(Duration.ofSeconds(12));
        send(a, withoutChanges());
        cluster.advanceClock(Duration.ofSeconds(12));
        cluster.topology.tick();
        assertThat(cluster.writable("000")).containsExactly("1");
    }

    @Test
    void heartbeatsWithoutChangesReducePendingBytes() {
        send(
                a,
                heartbeat(
                        "a",
                        1,
                        volume(1, "000", 10),
                        volume(2, "000", Cluster.LIMIT),
                        volume(3, "000", Cluster.LIMIT)));
        cluster.register();
        WritableVolume volume =
                cluster.topology.writable(Cluster.key("000")).volumes().getFirst();
        volume.addPending(1, Cluster.LIMIT);
        cluster.topology.tick();
        assertThat(cluster.writable("000")).isEmpty();
        for (int i = 0; i < 40; i++) {
            cluster.advanceClock(Duration.ofSeconds(5));
            send(a, withoutChanges());
            cluster.topology.tick();
        }
        assertThat(cluster.writable("000")).containsExactly("1");
        assertThat(cluster.topology.pendingBytes(new VolumeId(1))).isZero();
        // Repeat, now that the volume has had no pending bytes for a while.
        cluster.topology.writable(Cluster.key("000")).volumes().getFirst().addPending(1, Cluster.LIMIT);
        cluster.topology.tick();
        assertThat(cluster.writable("000")).isEmpty();
    }

    /** Returns the heartbeat that a server sends every five seconds while its volumes are unchanged. */
    private static Heartbeat.Builder withoutChanges() {
        return heartbeat("a", 1).clearHasNoVolumes();
    }

    @Test
    void pendingBytesFillVolumeAndDecayWithReports() {
        send(a, heartbeat("a", 1, volume(1, "000", 10)));
        cluster.register();
        WritableVolume volume =
                cluster.topology.writable(Cluster.key("000")).volumes().getFirst();
        volume.addPending(1, Cluster.LIMIT);
        assertThat(volume.remainingBytes()).isNegative();
        assertThat(volume.isCrowded()).isTrue();
        assertThat(pick()).isFalse();
        cluster.topology.tick();
        assertThat(cluster.writable("000")).isEmpty();
        for (int i = 0; i < 8; i++) {
            cluster.advanceClock(Duration.ofSeconds(5));
            send(a, heartbeat("a", 1, volume(1, "000", 10)));
            cluster.topology.tick();
        }
        assertThat(cluster.writable("000")).containsExactly("1");
        assertThat(pick()).isTrue();
    }

    @Test
    void unusedFileIdsNeverCloseVolume() {
        send(a, heartbeat("a", 1, volume(1, "000", 10)));
        cluster.register();
        WritableVolume volume =
                cluster.topology.writable(Cluster.key("000")).volumes().getFirst();
        for (int i = 0; i < 100_000; i++) volume.addPending(10, 0);
        assertThat(volume.remainingBytes()).isGreaterThan(Cluster.LIMIT / 2);
    }

    @Test
    void silentServerIsUnwritableAndRemovedAfterOneMinute() {
        send(a, heartbeat("a", 1, volume(1, "000", 10)));
        cluster.register();
        cluster.advanceClock(Duration.ofSeconds(16));
        cluster.topology.tick();
        assertThat(cluster.writable("000")).isEmpty();
        assertThat(cluster.topology.locate(new VolumeId(1))).isPresent();
        send(a, heartbeat("a", 1, volume(1, "000", 10)));
        assertThat(cluster.writable("000")).containsExactly("1");
        cluster.advanceClock(Duration.ofSeconds(61));
        cluster.topology.tick();
        assertThat(cluster.topology.locate(new VolumeId(1))).isEmpty();
        assertThat(cluster.closed).singleElement().asString().contains("no heartbeat for 61 s");
    }

    @Test
    void serverWithOutOfRangeKeyIsNotWritable() {
        send(a, heartbeat("a", 1, volume(1, "000", 10)).setMaxFileKey(-1));
        cluster.register();
        assertThat(cluster.writable("000")).isEmpty();
        assertThat(cluster.topology.locate(new VolumeId(1))).isPresent();
        assertThat(cluster.topology.nodes().getFirst().problem()).contains("18446744073709551615");
        send(cluster.stream("a again"), heartbeat("a", 1, volume(1, "000", 10)));
        assertThat(cluster.writable("000"))
                .as("the file was deleted and the server restarted")
                .containsExactly("1");
    }

    @Test
    void layoutUsageCountsWritableCrowdedAndUnderReplicated() {
        send(
                a,
                heartbeat(
                        "a",
                        1,
                        volume(1, "001", 10),
                        volume(2, "001", Cluster.LIMIT * 95 / 100),
                        volume(3, "001", 10)));
        send(b, heartbeat("b", 2, volume(1, "001", 10), volume(2, "001", Cluster.LIMIT * 95 / 100)));
        cluster.register();
        assertThat(cluster.topology.layoutUse()).containsExactly(new LayoutUse(Cluster.key("001"), 2, 1, 1));
        assertThat(cluster.topology.defects())
                .singleElement()
                .satisfies(volume -> assertThat(volume.id()).isEqualTo(new VolumeId(3)));
        assertThat(cluster.topology.degradedNodes()).isEmpty();
        cluster.topology.streamEnded(b);
        assertThat(cluster.topology.layoutUse()).containsExactly(new LayoutUse(Cluster.key("001"), 0, 0, 3));
    }

    @Test
    void constraintsSelectVolumesWithMatchingReplica() {
        send(a, heartbeat("a", 1, volume(1, "000", 10)));
        send(b, heartbeat("b", 2, volume(2, "000", 10)).setRack("r2"));
        cluster.register();
        PlacementConstraints inSecondRack =
                new PlacementConstraints(ReplicaPlacement.SINGLE, DiskType.HDD, "dc", "r2", "");
        SplittableRandom random = new SplittableRandom(1);
        Set<String> picked = new HashSet<>();
        for (int i = 0; i < 50; i++) {
            picked.add(cluster.topology
                    .writable(Cluster.key("000"))
                    .pick(inSecondRack, random::nextInt)
                    .orElseThrow()
                    .volume()
                    .toString());
        }
        assertThat(picked).containsExactly("2");
        PlacementConstraints nowhere = new PlacementConstraints(ReplicaPlacement.SINGLE, DiskType.HDD, "", "r3", "");
        assertThat(cluster.topology.writable(Cluster.key("000")).pick(nowhere, random::nextInt))
                .isEmpty();
    }

    @Test
    void emptierVolumesArePickedMoreOften() {
        send(a, heartbeat("a", 1, volume(1, "000", 0), volume(2, "000", Cluster.LIMIT * 9 / 10)));
        cluster.register();
        SplittableRandom random = new SplittableRandom(1);
        int first = 0;
        for (int i = 0; i < 1000; i++) {
            WritableVolume volume = cluster.topology
                    .writable(Cluster.key("000"))
                    .pick(PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), random::nextInt)
                    .orElseThrow();
            if (volume.volume().value() == 1) first++;
        }
        assertThat(first).isGreaterThan(800);
    }

    private boolean pick() {
        return cluster.topology
                .writable(Cluster.key("000"))
                .pick(PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), bound -> 0)
                .isPresent();
    }
}
