package dev.kelpfs.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the shell rejects dangerous commands after user errors or while another administrator is active. */
class ShellSafetyTest {
    private final FakeCluster cluster;
    private final AtomicLong skippedNanos = new AtomicLong();

    ShellSafetyTest() throws IOException {
        cluster = new FakeCluster();
    }

    @BeforeEach
    void addVolumes() {
        cluster.master.volumes.add(FakeMaster.volume(3, "").build());
        cluster.master.volumes.add(FakeMaster.volume(7, "pics").build());
        cluster.master.volumes.add(FakeMaster.volume(8, "pics").build());
        var system = cluster.ticker;
        cluster.ticker = () -> system.nanos() + skippedNanos.get();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void rejectsVolumeIdWiderThan32Bits() throws Exception {
        long truncatesTo3 = (1L << 32) + 3;
        assertThat(cluster.shell(
                        "lock",
                        "volume.delete -node=127.0.0.1:8080 -volumeId=" + truncatesTo3,
                        "volume.mark -node=127.0.0.1:8080 -readonly -volumeId=" + truncatesTo3,
                        "volume.vacuum -volumeId=" + truncatesTo3,
                        "volume.list -volumeId=" + truncatesTo3,
                        "volume.vacuum -volumeId=0"))
                .isFalse();
        assertThat(cluster.err().lines())
                .hasSize(5)
                .allMatch(line -> line.contains("-volumeId must be between 1 and 4294967295, got "));
        assertThat(cluster.master.volumes).hasSize(3);
        assertThat(cluster.volumeServer.marks).isEmpty();
        assertThat(cluster.master.vacuums).isEmpty();
    }

    @Test
    void emptyIdListDoesNotSelectAllVolumes() throws Exception {
        assertThat(cluster.shell("lock", "volume.vacuum -volumeId=,")).isFalse();
        assertThat(cluster.err()).contains("-volumeId contains no volume id, got \",\"");
        assertThat(cluster.master.vacuums).isEmpty();

        assertThat(cluster.shell("lock", "volume.vacuum -volumeId=7,3,7")).isTrue();
        assertThat(cluster.master.vacuums)
                .extracting(vacuum -> vacuum.getVolumeId())
                .containsExactly(3, 7);
    }

    @Test
    void legacyForceFlagOverridesApply() throws Exception {
        assertThat(cluster.shell("lock", "collection.delete -collection=pics -apply -force=false"))
                .isTrue();
        assertThat(cluster.out()).contains("dry run: would delete");
        assertThat(cluster.err()).contains("-force is a legacy alias for -apply");
        assertThat(cluster.master.volumes).hasSize(3);
    }

    @Test
    void deletesCollectionWithoutVolumes() throws Exception {
        cluster.master.emptyCollections.add("mistyped");
        assertThat(cluster.shell("lock", "collection.delete -collection=mistyped -apply"))
                .isTrue();
        assertThat(cluster.out()).isEqualTo("collection mistyped is deleted\n");
        assertThat(cluster.shell("lock", "collection.delete -collection=mistyped -apply"))
                .isFalse();
        assertThat(cluster.err()).contains("collection mistyped not found");
    }

    /** A misspelled name must fail instead of reporting that there is nothing to do. */
    @Test
    void rejectsUnknownCollection() throws Exception {
        String[] commands = {
            "lock",
            "volume.balance -collection=pisc",
            "volume.fix.replication -collectionPattern=pisc*",
            "volume.deleteEmpty -collectionPattern=pisc",
            "volume.fsck -collection=pisc",
            "ec.balance -collection=pisc",
            "ec.rebuild -collection=pisc",
            "ec.encode -collection=pisc"
        };
        assertThat(cluster.shell(commands)).isFalse();
        assertThat(cluster.err().lines())
                .hasSize(commands.length - 1)
                .allMatch(line -> line.matches(".*collection pisc\\*? not found.*"));
        assertThat(cluster.shell("volume.balance -collection=_default", "ec.balance -collection=_default"))
                .isTrue();
    }

    /** These flags appear in the SeaweedFS documentation, and therefore in the nightly jobs of users who migrate. */
    @Test
    void acceptsTuningFlags() throws Exception {
        assertThat(cluster.shell(
                        "lock",
                        "ec.encode -fullPercent=95 -quietFor=1h -maxParallelization=4 -verbose -sourceDiskType=ssd",
                        "ec.balance -shardReplicaPlacement=020"))
                .isTrue();
        assertThat(cluster.err())
                .contains(
                        "-verbose has no effect: ",
                        "-maxParallelization has no effect: ",
                        "-shardReplicaPlacement has no effect: ");
        assertThat(cluster.shell("ec.balance -dataCenter=nowhere")).isFalse();
        assertThat(cluster.err()).contains("no servers in data center nowhere");
        assertThat(cluster.shell(
                        "lock", "ec.encode -diskType=hdd", "ec.balance -diskType=hdd", "ec.rebuild -diskType=hdd"))
                .isTrue();
        assertThat(cluster.shell("ec.balance -diskType=ssd"))
                .as("a flag that cannot be honored must fail")
                .isFalse();
        assertThat(cluster.err()).contains("the cluster has disk types [hdd]");
    }

    /** Otherwise a user who sees "no orphan data" would assume that all content was verified. */
    @Test
    void rejectsFlagOfUnsupportedFeature() throws Exception {
        assertThat(cluster.shell("volume.fsck -verifyNeedles", "volume.fsck -modifyTimeAgo=1h"))
                .isFalse();
        assertThat(cluster.err().lines()).hasSize(2).allMatch(line -> line.endsWith("; no changes were made"));
    }

    /** Volume servers report success when unmounting a volume that they do not have. */
    @Test
    void rejectsUnmountOfUnknownVolume() throws Exception {
        assertThat(cluster.shell("lock", "volume.unmount -node=127.0.0.1:8080 -volumeId=99"))
                .isFalse();
        assertThat(cluster.err()).contains("volume 99 not found");
    }

    @Test
    void stopsWhenLockIsLostBetweenSteps() throws Exception {
        cluster.volumeServer.onMark = this::loseTheLock;
        assertThat(cluster.shell(
                        "lock", "volume.mark -collection=pics -readonly", "volume.vacuum", "lock", "volume.vacuum"))
                .isFalse();
        assertThat(cluster.volumeServer.marks).hasSize(1);
        assertThat(cluster.err().lines())
                .hasSize(2)
                .allMatch(line -> line.contains("the admin lock was lost"))
                .anyMatch(line -> line.contains("failed to mark 1 of 2 replicas: the admin lock was lost"))
                .allMatch(line -> line.contains("run lock and retry the command"));
        assertThat(cluster.master.vacuums).hasSize(1);
        cluster.master.vacuums.clear();

        cluster.master.onVacuum = this::loseTheLock;
        assertThat(cluster.shell("lock", "volume.vacuum -volumeId=3,7,8")).isFalse();
        assertThat(cluster.master.vacuums).hasSize(1);
        assertThat(cluster.err()).contains("skipped volume 7 and the remaining volumes: the admin lock was lost");
    }

    /** Simulates a machine so busy that the lease is renewed late. */
    @Test
    void uncontendedLockSurvivesLateRenewal() throws Exception {
        cluster.volumeServer.onMark = this::stall;
        assertThat(cluster.shell("lock", "volume.mark -collection=pics -readonly", "volume.vacuum"))
                .as(cluster.err())
                .isTrue();
        assertThat(cluster.volumeServer.marks).hasSize(2);
        assertThat(cluster.master.vacuums).hasSize(1);
    }

    @Test
    void longCommandReportsProgress() throws Exception {
        cluster.master.onVacuum = this::stall;
        assertThat(cluster.shell("lock", "volume.vacuum -volumeId=3,7,8")).isTrue();
        assertThat(cluster.progress().lines())
                .isNotEmpty()
                .allMatch(line -> line.matches("vacuuming: [0-3] of 3 volumes, \\d+ %.*"));
    }

    private void stall() {
        skippedNanos.addAndGet(Duration.ofSeconds(11).toNanos());
    }

    /** Simulates another shell briefly taking the lock. */
    private void loseTheLock() {
        cluster.master.rejections.set(1);
        cluster.master.otherHolder = "10.0.0.1";
        stall();
    }

    @Test
    void matchesServerWithOrWithoutGrpcPort() throws Exception {
        String address = "127.0.0.1:8080." + cluster.master.volumeServerGrpcPort;
        assertThat(cluster.shell("volume.list -dataNode=" + address)).isTrue();
        assertThat(cluster.out()).contains("volume Id:3,");
        assertThat(cluster.err()).isEmpty();
        assertThat(cluster.shell("lock", "volume.delete -node=" + address + " -volumeId=3"))
                .isTrue();
        assertThat(cluster.shell("lock", "volume.delete -node=server7 -volumeId=7"))
                .isFalse();
        assertThat(cluster.err()).contains("volume server server7 not found; known servers: 127.0.0.1:8080");
    }

    @Test
    void warnsAboutUnknownLocations() throws Exception {
        assertThat(cluster.shell(
                        "volume.list -dataCenter=dc9",
                        "volume.list -rack=r9",
                        "volume.list -dataNode=10.9.9.9:8080",
                        "volume.list -dataCenter=dc1 -rack=r1 -dataNode=127.0.0.1:8080"))
                .isTrue();
        assertThat(cluster.err().lines())
                .containsExactly(
                        "warning: data center dc9 not found; available: dc1",
                        "warning: rack r9 not found; available: r1",
                        "warning: volume server 10.9.9.9:8080 not found; available: 127.0.0.1:8080");
        assertThat(cluster.shell("volume.list -v=-1")).isFalse();
        assertThat(cluster.err()).contains("-v must be between 0 and 5, got -1");
    }

    @Test
    void internalErrorDoesNotExitShell() throws Exception {
        cluster.master.masters.addFirst("no address");
        assertThat(cluster.shell("cluster.raft.remove -id=10.0.0.9:9333", "lock", "collection.list"))
                .isFalse();
        assertThat(cluster.err()).contains("error: cluster.raft.remove: internal error: ", "no address");
        assertThat(cluster.out()).contains("Total 2 collections.");
        Await.until("the lock is released", Duration.ofSeconds(60), () -> cluster.master.releases.get() == 1);
    }

    @Test
    void builtInCommandsHaveHelpAndSuggestions() throws Exception {
        assertThat(cluster.shell("help help", "help exit")).isTrue();
        assertThat(cluster.out().lines())
                .containsExactly(
                        "help: list commands, or describe one, e.g. help volume.list; alias: ?",
                        "exit: exit the shell; alias: quit");
        assertThat(cluster.shell("hlep")).isFalse();
        assertThat(cluster.err()).contains("did you mean help?");
    }
}
