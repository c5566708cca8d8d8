package dev.kelpfs.volume.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.AllocateResult;
import dev.kelpfs.storage.DataDirectoryOptions;
import dev.kelpfs.storage.MinFreeSpace;
import dev.kelpfs.storage.NewVolume;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.StoreOptions;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Tests a backup of two volumes, where files are deleted from one and the other is replaced. Injects a crash at every
 * mutating disk call.
 */
class SavepointTest {
    private static final Path BACKUP = Path.of("/copies");
    private static final Path STAGED = Path.of("/made");
    private static final VolumeId CHANGED = new VolumeId(1);
    private static final VolumeId REPLACED = new VolumeId(2);
    private static final String LABEL = "the last backup";
    private static final int POWER_LOSS_ROUNDS = 5;

    private static StoreEnvironment environment(Disk disk) {
        return new StoreEnvironment(disk, () -> Instant.ofEpochSecond(1_700_000_000), () -> 0, new SplittableRandom(1));
    }

    private static void store(Disk disk, Path directory, VolumeId id, long... keys) throws IOException {
        disk.createDirectories(directory);
        DataDirectoryOptions options =
                new DataDirectoryOptions(directory, DiskType.HDD, 3, new MinFreeSpace(0, 0), List.of());
        try (Store store = Store.open(StoreOptions.of(List.of(options)), environment(disk))) {
            NewVolume spec =
                    new NewVolume(id, CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0);
            Volume volume = ((AllocateResult.Allocated) store.allocate(spec)).volume();
            for (long key : keys) {
                volume.append(
                        NeedleDraft.of(new NeedleKey(key), new Cookie(1))
                                .data(ByteBuffer.wrap(new byte[] {(byte) key}))
                                .build(),
                        Durability.POWER_LOSS);
            }
        }
    }

    private static MemoryDisk disk() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        store(disk, BACKUP, CHANGED, 1, 2);
        store(disk, BACKUP, REPLACED, 1, 2);
        store(disk, STAGED, REPLACED, 3);
        return disk;
    }

    /** An operation on the backup. */
    private interface BackupAction {
        void run(VolumeBackup backup) throws IOException;
    }

    private static void with(Disk disk, BackupAction work) throws IOException {
        try (RpcChannels channels = new RpcChannels(server -> {
                    throw new IllegalStateException("unexpected RPC to " + server);
                });
                VolumeBackup backup = VolumeBackup.open(BACKUP, environment(disk), channels)) {
            work.run(backup);
        }
    }

    private static void crash(FaultyDisk disk, BackupAction work) {
        try {
            with(disk, work);
        } catch (IOException | IllegalStateException e) {
            if (!disk.hasCrashed()) throw new AssertionError("failed without an injected crash", e);
        }
    }

    private static void change(VolumeBackup backup) throws IOException {
        backup.setSavepoint(LABEL);
        backup.delete(CHANGED, new long[] {1});
        backup.adopt(new VolumeFiles(new VolumeName(CollectionName.DEFAULT, REPLACED), STAGED, STAGED));
        // The next run makes further changes.
        backup.setSavepoint(LABEL);
        backup.delete(REPLACED, new long[] {3});
    }

    private static void assertRollsBack(Disk recovered, String when) throws IOException {
        with(recovered, backup -> {
            backup.rollBack(LABEL);
            for (VolumeId id : List.of(CHANGED, REPLACED)) {
                for (long key = 1; key <= 3; key++) {
                    boolean exists = backup.has(new FileId(id, new NeedleKey(key), new Cookie(1)));
                    assertThat(exists)
                            .as("file " + key + " of volume " + id + " " + when)
                            .isEqualTo(key < 3);
                }
            }
            assertThat(backup.rollBack(LABEL)).as("second rollback " + when).isFalse();
        });
        assertThat(recovered.exists(BACKUP.resolve(Savepoint.DIRECTORY)))
                .as(when)
                .isFalse();
    }

    /** Creates an identical disk on each call. */
    private interface DiskFactory {
        MemoryDisk next() throws IOException;
    }

    private static void crashAtEveryCall(DiskFactory disks, BackupAction work) throws IOException {
        FaultyDisk whole = new FaultyDisk(disks.next(), FaultPlan.NONE);
        with(whole, work);
        assertThat(whole.calls()).isGreaterThan(10);
        for (int call = 1; call <= whole.calls(); call++) {
            FaultyDisk crashing = new FaultyDisk(disks.next(), FaultPlan.crashAt(call, 1));
            crash(crashing, work);
            assertRollsBack(crashing.afterProcessDeath(), "after process death in call " + call);
            SplittableRandom random = new SplittableRandom(call);
            for (int loss = 0; loss < POWER_LOSS_ROUNDS; loss++) {
                assertRollsBack(
                        crashing.afterPowerLoss(PowerLossChoices.random(random)),
                        "after power loss " + loss + " in call " + call);
            }
        }
    }

    @Test
    void rollsBackAfterAnyCrashDuringUpdate() throws IOException {
        crashAtEveryCall(SavepointTest::disk, SavepointTest::change);
    }

    @Test
    void rollsBackAfterAnyCrashDuringRollback() throws IOException {
        FaultyDisk changed = new FaultyDisk(disk(), FaultPlan.NONE);
        with(changed, SavepointTest::change);
        crashAtEveryCall(changed::afterProcessDeath, backup -> backup.rollBack(LABEL));
    }

    @Test
    void releasedSavepointCannotBeRestored() throws IOException {
        MemoryDisk disk = disk();
        with(disk, SavepointTest::change);
        with(disk, VolumeBackup::releaseSavepoint);
        with(disk, backup -> {
            assertThat(backup.rollBack(LABEL)).isFalse();
            assertThat(backup.has(new FileId(CHANGED, new NeedleKey(1), new Cookie(1))))
                    .isFalse();
            assertThat(backup.has(new FileId(CHANGED, new NeedleKey(2), new Cookie(1))))
                    .isTrue();
        });
    }
}
