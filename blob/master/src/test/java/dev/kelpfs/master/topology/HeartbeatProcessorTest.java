package dev.kelpfs.master.topology;

import static dev.kelpfs.master.topology.Cluster.heartbeat;
import static dev.kelpfs.master.topology.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.digest.ReportHash;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeartbeatProcessorTest {
    private static final HeartbeatOutcome FIRST = new HeartbeatOutcome.Accepted(true, false);
    private static final HeartbeatOutcome NEXT = new HeartbeatOutcome.Accepted(false, false);

    private final Cluster cluster = new Cluster();
    private final HeartbeatSession stream = cluster.stream("a");

    private HeartbeatOutcome send(HeartbeatSession on, Heartbeat.Builder heartbeat) {
        return cluster.topology.processHeartbeat(on, heartbeat.build());
    }

    @Test
    void firstHeartbeatAddsServerAndVolumes() {
        assertThat(send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10))))
                .isEqualTo(FIRST);
        NodeLocation location = new NodeLocation("a", "10.0.0.1:8080", "10.0.0.1:8080", 18080, "dc", "r");
        assertThat(cluster.changes)
                .containsExactly(new LocationChange(location, List.of(1, 2), List.of(), List.of(), List.of()));
        assertThat(cluster.topology.locate(new VolumeId(1)).orElseThrow().locations())
                .containsExactly(location);
    }

    @Test
    void defaultsToAddressAsIdAndDefaultRack() {
        send(stream, heartbeat("", 8080).setDataCenter("").setRack(""));
        NodeLocation location = cluster.topology.location("10.0.0.1:8080").orElseThrow();
        assertThat(location.dataCenter()).isEqualTo("DefaultDataCenter");
        assertThat(location.rack()).isEqualTo("DefaultRack");
        send(cluster.stream("of IPv6"), heartbeat("", 8080).setIp("::1").setLocationUuids(0, "other disk"));
        assertThat(cluster.topology.location("[::1]:8080")).isPresent();
    }

    @Test
    void firstHeartbeatMustListAllVolumes() {
        assertThat(send(stream, Heartbeat.newBuilder().setIp("10.0.0.1").setPort(8080)))
                .isInstanceOf(HeartbeatOutcome.Rejected.class);
        assertThat(send(
                        cluster.stream("b"),
                        Heartbeat.newBuilder().setHasNoVolumes(true).addLocationUuids("u")))
                .isEqualTo(new HeartbeatOutcome.Ignored());
    }

    /** The topology stores reports in a more compact form. */
    @Test
    void preservesEveryReportField() {
        send(stream, heartbeat("a", 80, volume(1, "000", 5)));
        VolumeInformationMessage.Builder reported = volume(1, "000", 5).toBuilder();
        for (FieldDescriptor field : VolumeInformationMessage.getDescriptor().getFields()) {
            if (field.getNumber() == VolumeInformationMessage.ID_FIELD_NUMBER) continue;
            reported.setField(
                    field,
                    switch (field.getJavaType()) {
                        case INT -> 1;
                        case LONG -> 7L;
                        case BOOLEAN -> true;
                        case STRING -> "ssd";
                        default -> throw new AssertionError("no test value for " + field);
                    });
            send(stream, heartbeat("a", 80, reported.build()));
            List<VolumeInformationMessage> described = cluster
                    .topology
                    .describe(VolumeFilter.ALL)
                    .getDataCenterInfos(0)
                    .getRackInfos(0)
                    .getDataNodeInfos(0)
                    .getDiskInfosMap()
                    .values()
                    .stream()
                    .flatMap(disk -> disk.getVolumeInfosList().stream())
                    .toList();
            assertThat(described).as(field.getName()).containsExactly(reported.build());
        }
    }

    @Test
    void fullListRemovesMissingVolumes() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.changes.clear();
        cluster.advanceClock(Duration.ofSeconds(1));
        send(stream, heartbeat("a", 8080, volume(2, "000", 10), volume(3, "000", 10)));
        assertThat(cluster.changes).hasSize(1);
        assertThat(cluster.changes.getFirst().newVolumes()).containsExactly(3);
        assertThat(cluster.changes.getFirst().removedVolumes()).containsExactly(1);
        assertThat(cluster.topology.locate(new VolumeId(1))).isEmpty();
    }

    @Test
    void newVolumeHasTenSecondGracePeriod() {
        send(stream, heartbeat("a", 8080));
        cluster.topology.created(List.of("a"), volume(5, "000", 0));
        cluster.advanceClock(Duration.ofSeconds(9));
        send(stream, heartbeat("a", 8080));
        assertThat(cluster.topology.locate(new VolumeId(5))).isPresent();
        cluster.advanceClock(Duration.ofSeconds(2));
        send(stream, heartbeat("a", 8080));
        assertThat(cluster.topology.locate(new VolumeId(5))).isEmpty();
    }

    @Test
    void appliesDeltasAndKeepsVolumeInBothLists() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        send(
                stream,
                Heartbeat.newBuilder()
                        .setIp("10.0.0.1")
                        .setPort(8080)
                        .addNewVolumes(shortInfo(3))
                        .addDeletedVolumes(shortInfo(1)));
        assertThat(cluster.topology.locate(new VolumeId(3))).isPresent();
        assertThat(cluster.topology.locate(new VolumeId(1))).isEmpty();
        cluster.changes.clear();
        send(stream, Heartbeat.newBuilder().addNewVolumes(shortInfo(2)).addDeletedVolumes(shortInfo(2)));
        assertThat(cluster.topology.locate(new VolumeId(2))).isPresent();
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void digestMismatchRequestsFullListUnlessJustSent() {
        VolumeInformationMessage one = volume(1, "000", 10);
        VolumeInformationMessage two = volume(2, "000", 20);
        long both = ReportHash.of(one) ^ ReportHash.of(two);
        send(stream, heartbeat("a", 8080, one, two).setVolumeDigest(both));
        VolumeInformationMessage grown = volume(2, "000", 30);
        Heartbeat.Builder regular = Heartbeat.newBuilder()
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                .addLocationUuids("uuid of a");
        assertThat(send(
                        stream,
                        regular.clone()
                                .addChangedVolumes(grown)
                                .setVolumeDigest(ReportHash.of(one) ^ ReportHash.of(grown))))
                .isEqualTo(NEXT);
        assertThat(send(stream, regular.clone().setVolumeDigest(both)))
                .isEqualTo(new HeartbeatOutcome.Accepted(false, true));
        assertThat(send(stream, regular.clone())).isEqualTo(NEXT);
        assertThat(send(stream, heartbeat("a", 8080, one, two).setVolumeDigest(12345)))
                .isEqualTo(NEXT);
        assertThat(send(stream, heartbeat("a", 8080).setVolumeDigest(0))).isEqualTo(NEXT);
        assertThat(send(stream, regular.clone().setVolumeDigest(0))).isEqualTo(NEXT);
    }

    @Test
    void newerStreamReplacesOlder() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10)));
        cluster.changes.clear();
        HeartbeatSession newer = cluster.stream("newer");
        assertThat(send(newer, heartbeat("a", 8080, volume(1, "000", 10)))).isEqualTo(FIRST);
        assertThat(cluster.closed).singleElement().asString().startsWith("a: replaced by a newer stream");
        cluster.topology.streamEnded(stream);
        assertThat(send(stream, heartbeat("a", 8080))).isEqualTo(new HeartbeatOutcome.Ignored());
        assertThat(cluster.changes).isEmpty();
        assertThat(cluster.topology.locate(new VolumeId(1))).isPresent();
    }

    @Test
    void announcesAddressChange() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10)));
        cluster.changes.clear();
        send(cluster.stream("newer"), heartbeat("a", 8081, volume(1, "000", 10)));
        assertThat(cluster.changes)
                .extracting(change -> change.location().url() + change.newVolumes() + change.removedVolumes())
                .containsExactlyInAnyOrder("10.0.0.1:8080[][1]", "10.0.0.1:8081[1][]");
    }

    @Test
    void recognizesServerAfterItGainsId() {
        send(stream, heartbeat("", 8080, volume(1, "000", 10)));
        send(cluster.stream("named"), heartbeat("n1", 8080, volume(1, "000", 10)));
        assertThat(cluster.topology.locations()).hasSize(1);
        assertThat(cluster.topology.locate(new VolumeId(1)).orElseThrow().locations())
                .extracting(NodeLocation::nodeId)
                .containsExactly("n1");
    }

    @Test
    void rejectsDirectoriesOfAnotherConnectedServer() {
        send(stream, heartbeat("a", 8080));
        HeartbeatOutcome outcome = send(
                cluster.stream("b"), heartbeat("b", 8081).clearLocationUuids().addLocationUuids("uuid of a"));
        assertThat(outcome).isEqualTo(new HeartbeatOutcome.DuplicateDirectories(List.of("uuid of a"), "a"));
        assertThat(cluster.topology.location("a")).isPresent();
        assertThat(cluster.topology.location("b")).isEmpty();
    }

    @Test
    void stoppingServerLeavesTopologyButStaysRegistered() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10)));
        cluster.register();
        assertThat(send(
                        stream,
                        Heartbeat.newBuilder().setIp("10.0.0.1").setPort(8080).setHasNoVolumes(true)))
                .isEqualTo(new HeartbeatOutcome.ServerStopping());
        cluster.register();
        assertThat(cluster.topology.locate(new VolumeId(1))).isEmpty();
        assertThat(cluster.registered("a")).containsExactly(1);
        assertThat(cluster.changes.getLast().removedVolumes()).containsExactly(1);
    }

    @Test
    void fullListRemovesMissingVolumesFromRegistry() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.register();
        cluster.advanceClock(Duration.ofSeconds(1));
        send(stream, heartbeat("a", 8080, volume(2, "000", 10)));
        cluster.register();
        assertThat(cluster.registered("a")).containsExactly(2);
    }

    /** For example, after a restart with a disk missing. A volume that was never deleted may come back. */
    @Test
    void volumeIsMissingUntilDeletedOrRestored() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10), volume(3, "000", 10)));
        cluster.register();
        cluster.advanceClock(Duration.ofSeconds(1));
        send(stream, heartbeat("a", 8080, volume(2, "000", 10)).addDeletedVolumes(shortInfo(3)));
        cluster.register();
        assertThat(cluster.registered("a")).containsExactly(2);
        assertThat(cluster.missing("a")).as("excludes the deleted volume").containsExactly(1);
        assertThat(cluster.topology.hasDeleted("a", new VolumeId(1))).isFalse();
        send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.register();
        assertThat(cluster.registered("a")).containsExactly(1, 2);
        assertThat(cluster.missing("a")).isEmpty();
        send(stream, heartbeat("a", 8080, volume(2, "000", 10)));
        cluster.register();
        assertThat(cluster.missing("a")).containsExactly(1);
        send(stream, Heartbeat.newBuilder().addDeletedVolumes(shortInfo(1)));
        cluster.register();
        assertThat(cluster.missing("a")).as("deleted afterwards").isEmpty();
    }

    @Test
    void fullyReplicatedVolumeIsNotMissing() {
        send(stream, heartbeat("a", 8080, volume(1, "001", 10)));
        send(cluster.stream("b"), heartbeat("b", 8081, volume(1, "001", 10)));
        cluster.register();
        cluster.advanceClock(Duration.ofSeconds(1));
        send(stream, heartbeat("a", 8080));
        cluster.register();
        assertThat(cluster.missing("a")).as("only one replica is left").containsExactly(1);
        send(cluster.stream("c"), heartbeat("c", 8082, volume(1, "001", 10)));
        cluster.registryDiffers("a");
        cluster.register();
        assertThat(cluster.missing("a")).isEmpty();
    }

    /**
     * For example, after losing the file that stores the replication setting. One server's report is not enough to
     * justify deleting surplus replicas.
     */
    @Test
    void flagsLoweredReplicationAfterReconnect() {
        send(stream, heartbeat("a", 8080, volume(1, "001", 10), volume(2, "001", 10)));
        cluster.register();
        cluster.topology.streamEnded(stream);
        HeartbeatSession newer = cluster.stream("newer");
        send(newer, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "001", 10)));
        cluster.register();
        assertThat(cluster.topology.placementDoubt(new VolumeId(1)))
                .contains("had replication 001 before a reconnected with 000");
        assertThat(cluster.topology.placementDoubt(new VolumeId(2))).isEmpty();

        cluster.advanceClock(Duration.ofSeconds(1));
        send(newer, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.register();
        assertThat(cluster.topology.placementDoubt(new VolumeId(1))).isNotEmpty();
        assertThat(cluster.topology.placementDoubt(new VolumeId(2)))
                .as("changed while connected")
                .isEmpty();
    }

    @Test
    void missingVolumeExpires() {
        Heartbeat.Builder expiring = heartbeat(
                "a",
                8080,
                volume(1, "000", 10).toBuilder()
                        .setTtl(Ttl.parse("3m").toWire())
                        .build());
        send(stream, expiring);
        cluster.register();
        cluster.advanceClock(Duration.ofSeconds(1));
        send(stream, heartbeat("a", 8080));
        cluster.register();
        assertThat(cluster.missing("a")).containsExactly(1);
        cluster.advanceClock(Duration.ofMinutes(4));
        cluster.registryDiffers("a");
        cluster.register();
        assertThat(cluster.missing("a")).isEmpty();
    }

    /** Kelp servers report volumes whose files are present but not served, for example after a manual unmount. */
    @Test
    void unmountedVolumeIsNotDeleted() {
        HeartbeatSession kelp = new HeartbeatSession(reason -> {}, true);
        send(kelp, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.register();
        cluster.advanceClock(Duration.ofSeconds(1));
        send(
                kelp,
                Heartbeat.newBuilder()
                        .addDeletedVolumes(shortInfo(1).toBuilder().clearVersion())
                        .addDeletedVolumes(shortInfo(2)));
        assertThat(cluster.topology.unservedBy(new VolumeId(1))).containsExactly("a");
        assertThat(cluster.topology.unservedBy(new VolumeId(2))).isEmpty();
        assertThat(cluster.topology.hasDeleted("a", new VolumeId(2))).isTrue();
    }

    @Test
    void removesMissingVolumesOnlyAfterStreamIsOneSecondOld() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.register();
        HeartbeatSession newer = cluster.stream("newer");
        send(newer, heartbeat("a", 8080, volume(2, "000", 10)));
        cluster.register();
        assertThat(cluster.registered("a")).containsExactly(1, 2);
        assertThat(cluster.topology.locate(new VolumeId(1))).isPresent();
        assertThat(cluster.writable("000")).containsExactly("2");
        cluster.advanceClock(Duration.ofSeconds(1));
        send(
                newer,
                Heartbeat.newBuilder()
                        .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10)));
        cluster.register();
        assertThat(cluster.registered("a")).containsExactly(2);
        assertThat(cluster.topology.locate(new VolumeId(1))).isEmpty();
    }

    @Test
    void lateMessagesFromLostConnectionRemoveNoVolumes() {
        send(stream, heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.register();
        HeartbeatSession leftover = cluster.stream("leftover");
        send(leftover, heartbeat("a", 8080));
        send(leftover, heartbeat("a", 8080));
        cluster.topology.streamEnded(leftover);
        cluster.register();
        assertThat(cluster.registered("a")).containsExactly(1, 2);
        send(cluster.stream("newest"), heartbeat("a", 8080, volume(1, "000", 10), volume(2, "000", 10)));
        cluster.register();
        assertThat(cluster.registered("a")).containsExactly(1, 2);
        assertThat(cluster.topology.locate(new VolumeId(1))).isPresent();
    }

    @Test
    void ignoresVolumeWithInvalidCollectionName() {
        send(
                stream,
                heartbeat(
                        "a",
                        8080,
                        volume(1, "000", 10).toBuilder().setCollection("a/b").build(),
                        volume(2, "000", 10)));
        assertThat(cluster.topology.locate(new VolumeId(1))).isEmpty();
        assertThat(cluster.topology.locate(new VolumeId(2))).isPresent();
    }

    private static VolumeShortInformationMessage shortInfo(int id) {
        return VolumeShortInformationMessage.newBuilder()
                .setId(id)
                .setVersion(3)
                .build();
    }
}
