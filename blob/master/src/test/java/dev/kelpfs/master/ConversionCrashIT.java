package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.bootstrap.StoredIdentity;
import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.RaftAddServerRequest;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Restarts a standalone master as the first member of a cluster, crashing it before each disk operation in turn.
 * Afterwards it must be either still standalone or fully migrated, with all its state. Disk operations of the Raft
 * library are not counted.
 */
@ExtendWith(TestDirectories.class)
class ConversionCrashIT {
    private static final int MAX_STEPS = 60;

    @Test
    void migrationIsAtomicUnderCrashes(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory, ElectionTimeout.DEFAULT)) {
            masters.start(0, 0, new int[0]);
            String cluster = masters.clusterId(0);
            long highest = key(masters);
            masters.stop(0);

            int standaloneCount = 0;
            int migratedCount = 0;
            boolean died = true;
            for (int step = 1; died; step++) {
                assertThat(step).as("migration steps").isLessThan(MAX_STEPS);
                copy(masters.directoryOf(0, 0), masters.directoryOf(0, step));
                died = crashesBefore(step, masters);
                Path state = masters.stateOf(0, step);
                boolean migrated = StoredIdentity.isClusterMember(RealDisk.create(), state);
                if (migrated) migratedCount++;
                else standaloneCount++;
                // With the peer addresses it resumes the migration; without them it stays as it is.
                boolean withPeers = step % 2 == 0;
                masters.start(0, step, withPeers ? new int[] {0, 1, 2} : new int[0]);
                assertThat(masters.leader()).as("step %s", step).isZero();
                assertThat(masters.clusterId(0)).as("step %s", step).isEqualTo(cluster);
                assertThat(key(masters)).as("step %s", step).isGreaterThan(highest);
                assertThat(Files.exists(state.resolve("log")))
                        .as("standalone log after step %s", step)
                        .isEqualTo(!migrated && !withPeers);
                assertThat(StoredIdentity.isClusterMember(RealDisk.create(), state))
                        .as("step %s", step)
                        .isEqualTo(migrated || withPeers);
                masters.stop(0);
            }
            System.out.println("ConversionCrashIT: crashes left " + standaloneCount + " standalone and " + migratedCount
                    + " migrated masters");
            assertThat(standaloneCount).isGreaterThan(3);
            assertThat(migratedCount).as("the last run completed").isGreaterThan(1);
        }
    }

    @Test
    void commitsNothingWhenMigrationOutcomeIsUnknown(TestDirectory directory) throws Exception {
        AtomicInteger renamesLeft = new AtomicInteger(Integer.MAX_VALUE);
        CrashingDisk disk = new CrashingDisk(RealDisk.create(), Integer.MAX_VALUE) {
            @Override
            public void rename(Path from, Path to) throws IOException {
                super.rename(from, to);
                if (to.endsWith("identity")) renamesLeft.decrementAndGet();
            }

            @Override
            public void syncDirectory(Path path) throws IOException {
                if (renamesLeft.compareAndSet(0, Integer.MAX_VALUE)) throw new IOException("bad disk");
                super.syncDirectory(path);
            }
        };
        try (ThreeMasters masters = new ThreeMasters(directory, ElectionTimeout.DEFAULT)) {
            masters.startOn(disk, Ticker.system(), 0, 0, new int[0]);
            long highest = key(masters);
            masters.start(1, 0, 0, 1);
            RaftAddServerRequest add = RaftAddServerRequest.newBuilder()
                    .setId(masters.address(1).http())
                    .build();
            Path log = masters.stateOf(0, 0).resolve("log");
            // The first rename writes an identity without a cluster; the second is the last step of the migration.
            renamesLeft.set(2);
            assertThatThrownBy(() -> masters.grpc(0).raftAddServer(add))
                    .hasMessageContaining("repair the disk and restart it");
            byte[] atFailure = Files.readAllBytes(log);
            assertThatThrownBy(() -> masters.grpc(0).raftAddServer(add)).isInstanceOf(StatusRuntimeException.class);
            assertThat(Files.readAllBytes(log)).isEqualTo(atFailure);

            masters.stop(0);
            masters.start(0, 0, 0, 1);
            Await.until(
                    "both masters are members",
                    ThreeMasters.LIMIT,
                    () -> masters.grpc(masters.leader())
                                    .raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance())
                                    .getClusterServersCount()
                            == 2);
            assertThat(key(masters)).isGreaterThan(highest);
            assertThat(log).doesNotExist();
        }
    }

    /**
     * Runs the master until it crashes before the given operation.
     *
     * @return false if that operation was never reached
     */
    private static boolean crashesBefore(int step, ThreeMasters masters) {
        CrashingDisk disk = new CrashingDisk(RealDisk.create(), step);
        try {
            masters.startOn(disk, Ticker.system(), 0, step, 0, 1, 2);
            masters.stop(0);
        } catch (IOException e) {
            assertThat(disk.hasCrashed()).as("crashed as planned: %s", e).isTrue();
        }
        return disk.hasCrashed();
    }

    /** Assigns a new file id and returns its key. */
    private static long key(ThreeMasters masters) throws Exception {
        try (FakeVolumeServer server = new FakeVolumeServer(masters.rpc, "v1", "dc1", "r1", 20)) {
            masters.connectToLeader(server);
            return Await.value("the master assigns an id", ThreeMasters.LIMIT, () -> {
                try {
                    AssignRequest one = AssignRequest.newBuilder().setCount(1).build();
                    return Optional.of(FileId.parse(masters.grpc(0).assign(one).getFid())
                            .key()
                            .bits());
                } catch (StatusRuntimeException e) {
                    return Optional.<Long>empty();
                }
            });
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        List<Path> all;
        try (Stream<Path> walk = Files.walk(from)) {
            all = walk.toList();
        }
        for (Path path : all) Files.copy(path, to.resolve(from.relativize(path).toString()));
    }
}
