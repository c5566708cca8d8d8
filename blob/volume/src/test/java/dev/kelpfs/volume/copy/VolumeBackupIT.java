package dev.kelpfs.volume.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.volume.RunningServer;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests backing up a volume to a directory that no server is using. */
@ExtendWith(TestDirectories.class)
class VolumeBackupIT {
    private static final VolumeId VOLUME = new VolumeId(3);

    private static String path(int i) {
        return "/3,0" + i + "637037d6";
    }

    private static byte[] content(int i) {
        byte[] content = new byte[1000 * i];
        new SplittableRandom(i).nextBytes(content);
        return content;
    }

    @Test
    void backupIsIncrementalUntilVacuum(TestDirectory directory) throws Exception {
        Path backupDir = Files.createDirectory(directory.resolve("copies"));
        try (RunningServer server = RunningServer.start(Files.createDirectory(directory.resolve("data")))) {
            server.allocate(3);
            for (int i = 1; i <= 4; i++)
                assertThat(server.put(path(i), content(i)).statusCode()).isEqualTo(201);
            VolumeBackup.Result first = update(server, backupDir);
            assertThat(first.complete()).isTrue();
            assertThat(first.files()).isEqualTo(4);

            server.put(path(5), content(5));
            server.delete(path(1));
            VolumeBackup.Result second = update(server, backupDir);
            assertThat(second.complete()).isFalse();
            assertThat(second.copiedBytes()).isBetween(5_000L, 5_200L);
            assertThat(second.files()).isEqualTo(4);
            assertThat(second.datBytes()).isEqualTo(first.datBytes() + second.copiedBytes());
            assertThat(update(server, backupDir).copiedBytes())
                    .as("no new data")
                    .isZero();
            assertServes(backupDir, 2, 5);

            server.admin()
                    .vacuumVolumeCompact(VacuumVolumeCompactRequest.newBuilder()
                            .setVolumeId(3)
                            .build())
                    .forEachRemaining(_ -> {});
            server.admin()
                    .vacuumVolumeCommit(VacuumVolumeCommitRequest.newBuilder()
                            .setVolumeId(3)
                            .build());
            server.put(path(6), content(6));
            VolumeBackup.Result third = update(server, backupDir);
            assertThat(third.complete()).isTrue();
            assertThat(third.files()).isEqualTo(5);
            assertThat(third.datBytes()).isLessThan(second.datBytes() + 6_200);
            assertServes(backupDir, 2, 6);
        }
    }

    /** Concurrent uploads reach the replicas in different orders. */
    @Test
    void recopiesFromReplicaWithDifferentRecordOrder(TestDirectory directory) throws Exception {
        Path backupDir = Files.createDirectory(directory.resolve("copies"));
        try (RunningServer first = RunningServer.start(Files.createDirectory(directory.resolve("first")));
                RunningServer second = RunningServer.start(Files.createDirectory(directory.resolve("second")))) {
            first.allocate(3);
            second.allocate(3);
            for (int i : List.of(2, 1, 3))
                assertThat(second.put(path(i), content(i)).statusCode()).isEqualTo(201);
            for (int i : List.of(1, 2, 3))
                assertThat(first.put(path(i), content(i)).statusCode()).isEqualTo(201);
            update(first, backupDir);
            second.put(path(4), content(4));
            second.delete(path(1));
            assertThat(update(second, backupDir).complete()).isTrue();
            assertServes(backupDir, 2, 4);
        }
    }

    @Test
    void detectsDifferentVolumeWithSameId(TestDirectory directory) throws Exception {
        Path backupDir = Files.createDirectory(directory.resolve("copies"));
        try (RunningServer first = RunningServer.start(Files.createDirectory(directory.resolve("first")));
                RunningServer second = RunningServer.start(Files.createDirectory(directory.resolve("second")))) {
            first.allocate(3);
            second.allocate(3);
            first.put(path(1), content(1));
            update(first, backupDir);
            for (int i : List.of(2, 3)) {
                first.put(path(i), content(i));
                second.put(path(i), content(i));
            }
            assertThat(isOn(first, backupDir)).isTrue();
            assertThat(isOn(second, backupDir))
                    .as("longer, but contains different files")
                    .isFalse();
        }
    }

    /** An operation on the backup. */
    private interface BackupAction<T> {
        T run(VolumeBackup backup) throws IOException;
    }

    private static VolumeBackup.Result update(RunningServer server, Path backupDir) throws IOException {
        return with(backupDir, backup -> backup.update(VOLUME, server.address(), (_, _) -> {}));
    }

    private static boolean isOn(RunningServer server, Path backupDir) throws IOException {
        return with(backupDir, backup -> backup.isHostedOn(server.address(), VOLUME));
    }

    private static <T> T with(Path backupDir, BackupAction<T> work) throws IOException {
        StoreEnvironment environment = new StoreEnvironment(
                RealDisk.create(), InstantSource.system(), Ticker.system(), new SplittableRandom(1));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                RpcChannels channels = new RpcChannels(runtime);
                VolumeBackup backup = VolumeBackup.open(backupDir, environment, channels)) {
            return work.run(backup);
        }
    }

    /** Starts a server on the backup and checks that it serves the given files and that file 1 is deleted. */
    private static void assertServes(Path backupDir, int from, int to) throws Exception {
        try (RunningServer restored = RunningServer.start(backupDir)) {
            assertThat(restored.get(path(1)).statusCode()).isEqualTo(404);
            for (int i = from; i <= to; i++)
                assertThat(restored.get(path(i)).body()).as(path(i)).isEqualTo(content(i));
        }
    }
}
