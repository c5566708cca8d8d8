package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.membership.MasterRecovery;
import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.faulty.DegradingDisk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.FastSleepTicker;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Executes the runbooks for masters in docs/recovery.md. */
@ExtendWith(TestDirectories.class)
class MasterDisastersIT {
    private static final ElectionTimeout ELECTION = ElectionTimeout.from(Duration.ofMillis(500));
    private static final int[] ALONE = {};

    @Test
    void restoredMasterAssignsNoIdTwice(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory)) {
            assertThatThrownBy(() -> recover(masters, RealDisk.create(), 0, 0))
                    .hasMessageContaining("holds no cluster state");
            masters.start(0, 0, ALONE);
            String cluster = masters.clusterId(0);
            masters.stop(0);
            copy(masters.directoryOf(0, 0), masters.directoryOf(0, 1));
            // As with a snapshot, the master cannot tell that this is a copy.
            Files.delete(masters.stateOf(0, 1).resolve("origin"));
            masters.start(0, 0, ALONE);
            FileId before = assignOnNewServer(masters, "v1");
            masters.stop(0);

            recover(masters, RealDisk.create(), 0, 1);
            masters.start(0, 1, ALONE);
            assertSkipped(before, assignOnNewServer(masters, "v2"));
            assertThat(masters.clusterId(0)).isEqualTo(cluster);
        }
    }

    @Test
    void standaloneMasterSkipsIdsOnlyOnACopy(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory)) {
            masters.start(0, 0, ALONE);
            FileTime backedUp = Files.getLastModifiedTime(masters.stateOf(0, 0).resolve("origin"));
            copy(masters.directoryOf(0, 0), masters.directoryOf(0, 1));
            masters.stop(0);
            masters.start(0, 0, ALONE);
            FileId before = assignOnNewServer(masters, "v1");
            assertThat(before.volume().value()).isLessThan(100);
            masters.stop(0);
            assertThat(Files.getLastModifiedTime(masters.stateOf(0, 0).resolve("origin")))
                    .as("rsync would not restore a marker with the same time")
                    .isNotEqualTo(backedUp);

            // Restore once over the files of the original, and once elsewhere.
            copy(masters.directoryOf(0, 1), masters.directoryOf(0, 0));
            for (int generation = 0; generation < 2; generation++) {
                masters.start(0, generation, ALONE);
                assertSkipped(before, assignOnNewServer(masters, "v2"));
                masters.stop(0);
            }
            masters.start(0, 1, ALONE);
            assertThat(assignOnNewServer(masters, "v3").volume().value())
                    .isLessThan(2 * MasterRecovery.SKIPPED_VOLUME_IDS);
        }
    }

    @Test
    void oneSurvivorRecoversTheCluster(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory, ELECTION)) {
            for (int i = 0; i < 3; i++) masters.start(i, 0);
            FileId before = assignOnNewServer(masters, "v1");
            int survivor = masters.leader();
            String cluster = masters.clusterId(survivor);
            int[] lost = IntStream.range(0, 3).filter(i -> i != survivor).toArray();
            masters.stop(survivor);
            assertThatThrownBy(() -> recover(masters, RealDisk.create(), survivor, 0))
                    .hasMessageContaining("would split the cluster");
            for (int i : lost) masters.stop(i);
            for (int i = 0; i < 3; i++) masters.start(i, i == survivor ? 0 : 1);
            for (int i = 0; i < 3; i++) awaitStatus(masters, i, "weed master.recover");
            masters.stop(survivor);

            // The command may crash at any point, and is then run again.
            for (int step = 1; ; step++) {
                CrashingDisk disk = new CrashingDisk(RealDisk.create(), step);
                try {
                    recover(masters, disk, survivor, 0);
                    break;
                } catch (IOException e) {
                    assertThat(disk.hasCrashed()).as("%s", e).isTrue();
                }
            }
            masters.start(survivor, 0);
            awaitMembers(masters, 0, 1, 2);
            assertThat(masters.get(masters.leader(), "/dir/lookup?volumeId=" + before.volume())
                            .body())
                    .doesNotContain("not found");
            masters.stop(survivor);
            assertSkipped(before, assignOnNewServer(masters, "v2"));
            assertThat(masters.clusterId(masters.leader())).isEqualTo(cluster);
        }
    }

    @Test
    void mastersContinueAtNewAddresses(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory, ELECTION)) {
            // Grow from one master, so that the cluster has both a founder and members that joined later.
            masters.start(0, 0, ALONE);
            FileId before = assignOnNewServer(masters, "v1");
            String cluster = masters.clusterId(0);
            masters.start(1, 0);
            masters.start(2, 0);
            awaitMembers(masters, 0, 1, 2);
            for (int i = 0; i < 3; i++) masters.stop(i);
            for (int i = 0; i < 3; i++) masters.move(i, 0);
            for (int i = 0; i < 3; i++) masters.start(i, 0);

            awaitMembers(masters, 0, 1, 2);
            assertThat(assignOnNewServer(masters, "v2").key().bits())
                    .isGreaterThan(before.key().bits());
            masters.transferLeadership(0, 1);
            awaitStatus(masters, 0, "\"Leader\":\"" + masters.address(1).http());
            Await.until("a moved master is removed", ThreeMasters.LIMIT, () -> {
                if (members(masters).size() == 2) return true;
                masters.grpc(0)
                        .raftRemoveServer(RaftRemoveServerRequest.newBuilder()
                                .setId(masters.address(2).http())
                                .setForce(true)
                                .build());
                return false;
            });
            assertThat(masters.clusterId(1)).isEqualTo(cluster);
        }
    }

    @Test
    void leaderWithFaultyDiskStepsDown(TestDirectory directory) throws Exception {
        DegradingDisk disk = new DegradingDisk(RealDisk.create());
        try (ThreeMasters masters = new ThreeMasters(directory, ELECTION)) {
            masters.startOn(disk, new FastSleepTicker(10), 0, 0, 0, 1, 2);
            masters.start(1, 0);
            masters.start(2, 0);
            for (DiskFault.Kind kind : List.of(DiskFault.Kind.STALLED, DiskFault.Kind.FAILED)) {
                masters.transferLeadership(1, 0);
                try {
                    disk.degrade(kind);
                    awaitStatus(masters, 0, "no metadata can be committed");
                    Await.until("another master leads", ThreeMasters.LIMIT, () -> masters.leader() != 0);
                    assignOnNewServer(masters, kind.label());
                } finally {
                    disk.repair();
                }
                awaitMembers(masters, 0, 1, 2);
            }
        }
    }

    @Test
    void standaloneMasterReportsEveryDiskFault(TestDirectory directory) throws Exception {
        DegradingDisk disk = new DegradingDisk(RealDisk.create());
        try (ThreeMasters masters = new ThreeMasters(directory)) {
            masters.startOn(disk, new FastSleepTicker(20), 0, 0, ALONE);
            for (DiskFault.Kind kind : DiskFault.Kind.values()) {
                try {
                    disk.degrade(kind);
                    awaitStatus(masters, 0, masters.stateOf(0, 0).toString());
                } finally {
                    disk.repair();
                }
                awaitMembers(masters, 0);
            }
        }
    }

    private static void recover(ThreeMasters masters, Disk disk, int index, int generation) throws IOException {
        try (RpcChannels channels = new RpcChannels(masters.rpc)) {
            new MasterRecovery(masters.stateOf(index, generation), disk, Ticker.system(), new SecureRandom(), channels)
                    .run(MasterRecovery.SKIPPED_VOLUME_IDS);
        }
    }

    private static void assertSkipped(FileId before, FileId after) {
        assertThat(after.volume().value()).isGreaterThan(MasterRecovery.SKIPPED_VOLUME_IDS);
        assertThat(after.key().bits()).isGreaterThan(before.key().bits() + (1L << 32));
    }

    /** Assigns a file id in a new volume on a new server. */
    private static FileId assignOnNewServer(ThreeMasters masters, String name) throws Exception {
        try (FakeVolumeServer server = new FakeVolumeServer(masters.rpc, name, "dc1", name, 20)) {
            AssignRequest request = AssignRequest.newBuilder()
                    .setCount(1)
                    .setCollection(name)
                    .setDataCenter("dc1")
                    .setRack(name)
                    .build();
            int[] connectedTo = {-1};
            return Await.value("a file id is assigned", ThreeMasters.LIMIT, () -> {
                if (connectedTo[0] != masters.leader()) connectedTo[0] = masters.connectToLeader(server);
                try {
                    return Optional.of(
                                    masters.grpc(connectedTo[0]).assign(request).getFid())
                            .filter(id -> !id.isEmpty())
                            .map(FileId::parse);
                } catch (StatusRuntimeException e) {
                    connectedTo[0] = -1;
                    return Optional.<FileId>empty();
                }
            });
        }
    }

    private static void awaitStatus(ThreeMasters masters, int index, String text) throws InterruptedException {
        Await.until(
                "master " + index + " reports " + text,
                ThreeMasters.LIMIT,
                () -> masters.get(index, "/cluster/status").body().contains(text));
    }

    private static List<String> members(ThreeMasters masters) throws InterruptedException {
        return masters
                .grpc(masters.leader())
                .raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance())
                .getClusterServersList()
                .stream()
                .map(member -> member.getAddress())
                .toList();
    }

    private static void awaitMembers(ThreeMasters masters, int... indexes) throws InterruptedException {
        for (int i : indexes) {
            Await.until(
                    "master " + i + " is an active member",
                    ThreeMasters.LIMIT,
                    () -> members(masters).contains(masters.address(i).grpc())
                            && !masters.get(i, "/cluster/status").body().contains("WaitsFor"));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) Files.createDirectories(target);
                else Files.write(target, Files.readAllBytes(file));
            }
        }
    }
}
