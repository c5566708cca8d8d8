package dev.kelpfs.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.DownServer;
import dev.kelpfs.wire.kelp.HeldBackServer;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.MasterHealth;
import dev.kelpfs.wire.kelp.MasterPulse;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import dev.kelpfs.wire.kelp.RepairInstructions;
import dev.kelpfs.wire.kelp.RepairState;
import dev.kelpfs.wire.kelp.VolumeRepair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the shell shows the problems reported by the masters. */
class ClusterHealthTest {
    private static final ClusterHealth HEALTHY =
            ClusterHealth.newBuilder().setSelf("127.0.0.1:9333").setLeads(true).build();
    private static final DownServer DOWN = DownServer.newBuilder()
            .setServer("10.0.0.7:8080")
            .setDataCenter("dc1")
            .setRack("r2")
            .setSinceEpochSeconds(1_700_000_000)
            .setVolumes(7)
            .build();

    private FakeCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new FakeCluster();
        // Warm up: the first call in a process can exceed the timeout of a master health check.
        assertThat(cluster.shell("collection.list")).as(cluster.err()).isTrue();
        cluster.out();
        cluster.master.masters.clear();
        cluster.master.masters.add("127.0.0.1:9333." + cluster.master.address.grpcPort());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void healthyClusterPasses() throws Exception {
        cluster.health.report = Optional.of(HEALTHY);
        assertThat(cluster.shell("cluster.check")).isTrue();
        assertThat(cluster.shell("cluster.ps")).isTrue();
        assertThat(cluster.out()).doesNotContain("down", "offline");
    }

    @Test
    void forgetRemovesServerOrReportsWhyNot() throws Exception {
        assertThat(cluster.shell("cluster.forget")).isFalse();
        assertThat(cluster.err()).contains("-node is required");
        assertThat(cluster.shell("cluster.forget -node=10.0.0.7:8080")).isFalse();
        assertThat(cluster.err()).contains("10.0.0.7:8080 is responding");
        assertThat(cluster.shell("cluster.forget -node=10.0.0.7:8080 -force")).isTrue();
        assertThat(cluster.out()).contains("removed volume server 10.0.0.7:8080 and its 7 volumes");
    }

    @Test
    void downVolumeServerFailsCheck() throws Exception {
        cluster.health.report =
                Optional.of(HEALTHY.toBuilder().addDown(DOWN).setDownInAll(3).build());
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out())
                .contains(
                        "volume server 10.0.0.7:8080 (data center dc1, rack r2, 7 volumes) has been down since"
                                + " 2023-11-14T22:13:20Z; restart it",
                        "cluster.forget -node=10.0.0.7:8080",
                        "2 more volume servers are down");
        assertThat(cluster.err()).contains("0 of 2 pings failed, 2 other problems");
        assertThat(cluster.shell("cluster.check -o=json")).isFalse();
        JsonNode json = new JsonMapper().readTree(cluster.out());
        assertThat(json.get("down").get(0).get("server").asString()).isEqualTo("10.0.0.7:8080");
        assertThat(json.get("down").get(0).get("volumes").asInt()).isEqualTo(7);
        assertThat(json.get("problems")).hasSize(2);

        assertThat(cluster.shell("cluster.ps")).isTrue();
        assertThat(cluster.out())
                .contains(
                        "* offline volume servers 1\n  * 10.0.0.7:8080 (data center dc1, rack r2, 7 volumes) has been down"
                                + " since");
        assertThat(cluster.shell("cluster.ps -o=json")).isTrue();
        assertThat(new JsonMapper()
                        .readTree(cluster.out())
                        .get("down")
                        .get(0)
                        .get("rack")
                        .asString())
                .isEqualTo("r2");
    }

    @Test
    void reportsAndForgetsOfflineFiler() throws Exception {
        RegisteredFiler.Builder filer =
                RegisteredFiler.newBuilder().setStore(5).setGroup("old").setAddress("10.0.0.8:8888.18888");
        cluster.health.report = Optional.of(HEALTHY.toBuilder()
                .addFilers(KnownNames.newBuilder().setFiler(filer))
                .build());
        assertThat(cluster.shell("cluster.check"))
                .as("it may just be reconnecting after a leader change")
                .isTrue();
        filer.setAwaySinceEpochSeconds(1_700_000_000);
        cluster.health.report = Optional.of(HEALTHY.toBuilder()
                .addFilers(KnownNames.newBuilder().setFiler(filer))
                .build());
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out())
                .contains(
                        "filer 10.0.0.8:8888 in group old is offline (since 2023-11-14T22:13:20Z); restart it,",
                        "cluster.forget -filer=10.0.0.8:8888.");
        for (String command : List.of("cluster.check", "cluster.ps")) {
            cluster.shell(command + " -o=json");
            JsonNode offline =
                    new JsonMapper().readTree(cluster.out()).get("filersAway").get(0);
            assertThat(offline.get("filer").asString()).isEqualTo("10.0.0.8:8888");
            assertThat(offline.get("group").asString()).isEqualTo("old");
        }
        assertThat(cluster.shell("cluster.ps")).isTrue();
        assertThat(cluster.out())
                .contains("* offline filers 1\n  * filer 10.0.0.8:8888 in group old is offline (since");
        RegisteredFiler.Builder next = RegisteredFiler.newBuilder().setStore(6).setAddress("10.0.0.8:8888.18888");
        cluster.health.report = Optional.of(HEALTHY.toBuilder()
                .addFilers(KnownNames.newBuilder().setFiler(filer))
                .addFilers(KnownNames.newBuilder().setFiler(next).setServed(true))
                .build());
        cluster.shell("cluster.check");
        assertThat(cluster.out())
                .as("a filer with a new store runs at the same address")
                .contains("filer 10.0.0.8:8888 in group old (previous metadata store) is offline");
        assertThat(cluster.shell("cluster.forget -filer=10.0.0.8:8888 -node=a:1"))
                .isFalse();
        assertThat(cluster.err()).contains("mutually exclusive");
        assertThat(cluster.shell("cluster.forget -filer=10.0.0.8:8888")).isTrue();
        assertThat(cluster.out()).isEqualTo("removed filer 10.0.0.8:8888\n");
    }

    @Test
    void reportsAllOtherLeaderProblems() throws Exception {
        cluster.health.report = Optional.of(HEALTHY.toBuilder()
                .setWaitsFor("operator action required: -peers lists masters of another cluster")
                .addMasters(master("10.0.0.1:9333.19333", MasterPulse.PULSE_LEADS, 0))
                .addMasters(master("10.0.0.2:9333.19333", MasterPulse.PULSE_SILENT, 1200))
                .addMasters(master("10.0.0.3:9333.19333", MasterPulse.PULSE_LATE, 3))
                .addMasters(master("10.0.0.4:9333.19333", MasterPulse.PULSE_OK, 5000))
                .addMasters(master("10.0.0.5:9333.19333", MasterPulse.PULSE_OK, 3))
                .addHeldBack(HeldBackServer.newBuilder()
                        .setServer("10.0.0.8:8080")
                        .setDataCenter("dc1")
                        .setRack("r1")
                        .setReason("silent"))
                .addConflicts("volume 3 on a has x, on b it has y")
                .build());
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out())
                .contains("master 127.0.0.1:9333 is waiting: operator action required: -peers lists masters of another"
                        + " cluster\n")
                .contains("master 10.0.0.2:9333 has not responded to the leader for 2.5 s; check that it is running")
                .contains("master 10.0.0.3:9333 has not responded to the leader for 2.5 s; check again")
                .contains("master 10.0.0.4:9333 is 5000 entries behind the leader")
                .contains("volume server 10.0.0.8:8080 (data center dc1, rack r1) is excluded from writes: silent; ")
                .contains("volume 3 on a has x, on b it has y: the volume is read-only;")
                .doesNotContain("master 10.0.0.1:9333 ", "master 10.0.0.5:9333 ");
    }

    @Test
    void pausedRepairsFailCheck() throws Exception {
        cluster.health.report = Optional.of(HEALTHY.toBuilder()
                .setRepairInstructions(RepairInstructions.newBuilder()
                        .setPausedEpochSeconds(1_700_000_000)
                        .setPausedBy("root at a"))
                .build());
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out())
                .contains("repairs have been paused since 2023-11-14T22:13:20Z by root at a;"
                        + " missing replicas are not being recreated");
    }

    @Test
    void listsAndControlsRepairs() throws Exception {
        assertThat(cluster.shell("cluster.repairs")).isFalse();
        assertThat(cluster.err()).contains("the leader is a SeaweedFS master");
        VolumeRepair running = VolumeRepair.newBuilder()
                .setVolumeId(7)
                .setState(RepairState.REPAIR_RUNNING)
                .setText("volume 7 has 1 copy")
                .setSource("a:1")
                .setTarget("b:1")
                .setBytes(400 << 20)
                .setCopiedBytes(100 << 20)
                .setMillis(10_000)
                .build();
        VolumeRepair postponed = VolumeRepair.newBuilder()
                .setVolumeId(8)
                .setState(RepairState.REPAIR_POSTPONED)
                .setText("volume 8 too")
                .setEpochSeconds(1_700_000_000)
                .build();
        cluster.health.report = Optional.of(HEALTHY.toBuilder()
                .addRepairs(AutomaticRepair.newBuilder()
                        .setWhat("Copies")
                        .setWaiting(1)
                        .addStuck("volume 9 has no room")
                        .addRepairs(running)
                        .addRepairs(postponed))
                .build());
        assertThat(cluster.shell("cluster.repairs")).isTrue();
        assertThat(cluster.out()).isEqualTo("""
                action required: volume 9 has no room
                running: volume 7 has 1 copy: 100.0 MiB of 400.0 MiB, 25 %, 10.0 MiB/s, 0:30 left
                postponed until 2023-11-14T22:13:20Z: volume 8 too
                """);
        assertThat(cluster.shell("cluster.repairs -o=json")).isTrue();
        JsonNode repair =
                new JsonMapper().readTree(cluster.out()).get("repairs").get(0);
        assertThat(repair.get("secondsLeft").asInt()).isEqualTo(30);
        assertThat(repair.get("bytesPerSecond").asInt()).isEqualTo(10 << 20);

        assertThat(cluster.shell("cluster.repairs -pause; cluster.repairs -resume; cluster.repairs -first=7;"
                        + " cluster.repairs -cancel=7 -for=2h; cluster.repairs -MBps=0"))
                .isTrue();
        assertThat(cluster.out()
                        .lines()
                        .map(line -> line.replaceFirst("by: \"[^\"]+\" ", "").strip()))
                .containsExactly(
                        "paused: true",
                        "paused: false",
                        "first: 7",
                        "postpone { volume_id: 7 seconds: 7200 }",
                        "bytes_per_second: 0");
        assertThat(cluster.shell("cluster.repairs -pause -first=7")).isFalse();
        assertThat(cluster.err()).contains("specify only one of");
    }

    @Test
    void reportsUnreachableMasterOnce() throws Exception {
        // Port 1 refuses connections immediately.
        cluster.master.masters.add("127.0.0.9:9334.1");
        cluster.health.report = Optional.of(HEALTHY.toBuilder()
                .addMasters(master("127.0.0.9:9334.1", MasterPulse.PULSE_SILENT, 9))
                .build());
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out())
                .containsOnlyOnce("health check failed on master 127.0.0.9:9334.1: server unreachable (UNAVAILABLE:"
                        + " connection refused); check")
                .doesNotContain("has not responded");
    }

    @Test
    void reportsWhatEachMasterAwaitsWithoutLeader() throws Exception {
        cluster.timeout = Duration.ZERO;
        cluster.master.reportedLeader = Optional.of("");
        cluster.health.report = Optional.of(ClusterHealth.newBuilder()
                .setSelf("127.0.0.1:9333")
                .setWaitsFor("10.0.0.2:9333 is not responding")
                .build());
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out()).isEqualTo("master 127.0.0.1:9333 is waiting: 10.0.0.2:9333 is not responding\n");
        assertThat(cluster.err()).contains("no leader found among masters");
        assertThat(cluster.shell("cluster.check -o=json")).isFalse();
        assertThat(new JsonMapper().readTree(cluster.out()).get("problems")).hasSize(2);
    }

    @Test
    void reportsRefusedLeaderConnectionInOneLine() throws Exception {
        cluster.timeout = Duration.ZERO;
        cluster.master.reportedLeader = Optional.of("127.0.0.9:9334.1");
        assertThat(cluster.shell("collection.list")).isFalse();
        assertThat(cluster.err())
                .contains("(last error: UNAVAILABLE: connection refused); check")
                .hasLineCount(1);
    }

    private static MasterHealth master(String address, MasterPulse pulse, long behind) {
        return MasterHealth.newBuilder()
                .setAddress(address)
                .setPulse(pulse)
                .setEntriesBehind(behind)
                .setSilentMillis(2500)
                .build();
    }

    /** Masters usually share a port, so the same port does not make the advertised leader an alias of the given one. */
    @Test
    void findsLeaderBehindFollowerWithSamePort() throws Exception {
        cluster.master.reportedLeader = Optional.of("localhost:9333." + cluster.master.address.grpcPort());
        cluster.health.report = Optional.of(HEALTHY);
        assertThat(cluster.masters().leader().host()).isEqualTo("127.0.0.1");

        cluster.health.report = Optional.of(HEALTHY.toBuilder().setLeads(false).build());
        assertThat(cluster.masters().leader().host()).isEqualTo("localhost");
    }

    @Test
    void exhaustedVolumeSlotsFailCheck() throws Exception {
        cluster.master.volumes.add(FakeMaster.volume(3, "").build());
        cluster.master.maxVolumes = 1;
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out()).contains("all 1 volume slots on disks of type hdd are in use");
    }
}
