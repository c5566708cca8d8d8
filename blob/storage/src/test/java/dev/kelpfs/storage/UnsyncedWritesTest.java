package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.SyncPoints;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A volume recovers from a power loss that discards unsynced writes, but still reports the loss of synced ones. */
class UnsyncedWritesTest {
    private static final Path DATA = Path.of("/data");
    private static final Path DAT = DATA.resolve("1.dat");
    private static final VolumeId ID = new VolumeId(1);
    private static final int LOSSES = 300;
    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});

    private final FaultyDisk disk;
    private final Store store;
    private final Volume volume;

    UnsyncedWritesTest() throws IOException {
        MemoryDisk memory = new MemoryDisk();
        memory.createDirectories(DATA);
        disk = new FaultyDisk(memory, FaultPlan.NONE);
        store = open(disk);
        NewVolume spec = new NewVolume(ID, CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0);
        volume = ((AllocateResult.Allocated) store.allocate(spec)).volume();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "synced", "vacuumed"})
    void opensWritableAfterAnyPowerLoss(String state) throws IOException {
        boolean hasDurable = !state.equals("new");
        if (hasDurable) put(volume, 1, 100, Durability.POWER_LOSS);
        if (state.equals("vacuumed")) {
            VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
            VACUUM.commit(volume);
        }
        put(volume, 2, 50, Durability.PROCESS_DEATH);
        put(volume, 1, 10_000, Durability.PROCESS_DEATH);
        volume.delete(new NeedleKey(2), Optional.empty(), Durability.PROCESS_DEATH);
        put(volume, 3, 0, Durability.PROCESS_DEATH);
        put(volume, 4, 300, Durability.PROCESS_DEATH);
        for (int loss = 0; loss < LOSSES; loss++) {
            try (Store next = open(disk.afterPowerLoss(PowerLossChoices.random(new SplittableRandom(loss))))) {
                Volume opened = next.volume(ID).orElseThrow();
                assertThat(opened.readOnly().reasons()).as("loss %d", loss).isEmpty();
                assertThat(length(opened, 1)).as("loss %d", loss).isIn(hasDurable ? 100 : -1, 10_000);
                assertThat(length(opened, 2)).as("loss %d", loss).isIn(-1, 50);
                assertThat(length(opened, 3)).as("loss %d", loss).isIn(-1, 0);
                assertThat(length(opened, 4)).as("loss %d", loss).isIn(-1, 300);
                put(opened, 5, 10, Durability.PROCESS_DEATH);
                ScrubResult scrub = new Scrub(() -> 0, _ -> {}).run(opened, ScrubDepth.RECORDS, 0, () -> false);
                assertThat(((ScrubResult.Scrubbed) scrub).details())
                        .as("loss %d", loss)
                        .isEmpty();
                assertThat(VACUUM.compact(opened, CompactOptions.DEFAULT, _ -> {}))
                        .as("loss %d", loss)
                        .isInstanceOf(CompactResult.Compacted.class);
            }
        }
    }

    @Test
    void reportsLossOfSyncedRecord() throws IOException {
        put(volume, 1, 100, Durability.POWER_LOSS);
        put(volume, 2, 100, Durability.PROCESS_DEATH);
        assertReportsLoss(disk.afterProcessDeath());
    }

    @Test
    void reportsLossAfterCleanStop() throws IOException {
        put(volume, 1, 100, Durability.PROCESS_DEATH);
        store.unmount(ID);
        assertThat(disk.exists(DATA.resolve(SyncPoints.FILE_NAME))).isFalse();
        assertReportsLoss(disk.afterProcessDeath());
    }

    @Test
    void reportsBitFlipInUnsyncedRecord() throws IOException {
        put(volume, 1, 100, Durability.PROCESS_DEATH);
        MemoryDisk left = disk.afterProcessDeath();
        try (DiskFile dat = left.open(DAT, Open.READ_WRITE)) {
            dat.write(ByteBuffer.wrap(new byte[] {3}), 50);
        }
        assertCorrupt(left);
    }

    private static void assertReportsLoss(MemoryDisk left) throws IOException {
        try (DiskFile dat = left.open(DAT, Open.READ_WRITE)) {
            dat.truncate(50);
        }
        assertCorrupt(left);
    }

    private static void assertCorrupt(MemoryDisk left) throws IOException {
        try (Store next = open(left)) {
            Volume opened = next.volume(ID).orElseThrow();
            assertThat(opened.readOnly().reasons()).containsOnlyKeys(ReadOnlyCause.CORRUPT);
            assertThatThrownBy(() -> length(opened, 1)).isInstanceOf(CorruptRecordException.class);
        }
    }

    private static Store open(Disk disk) throws IOException {
        DataDirectoryOptions directory =
                new DataDirectoryOptions(DATA, DiskType.HDD, 3, MinFreeSpace.DEFAULT, List.of());
        StoreOptions options =
                new StoreOptions(List.of(directory), Optional.empty(), 1, 64, Durability.PROCESS_DEATH, Duration.ZERO);
        InstantSource clock = () -> Instant.ofEpochSecond(1_700_000_000);
        return Store.open(options, new StoreEnvironment(disk, clock, () -> 0, new SplittableRandom(1)));
    }

    private static void put(Volume volume, long key, int bytes, Durability durability) throws IOException {
        byte[] data = new byte[bytes];
        Arrays.fill(data, (byte) key);
        NeedleDraft draft = NeedleDraft.of(new NeedleKey(key), new Cookie(1))
                .data(ByteBuffer.wrap(data))
                .build();
        assertThat(volume.append(draft, durability)).isInstanceOf(AppendResult.Stored.class);
    }

    /** Returns the length of a file after verifying it, or -1 if it does not exist. */
    private static int length(Volume volume, long key) throws IOException {
        if (!(volume.find(new NeedleKey(key)) instanceof FindResult.Hit(FoundNeedle needle))) return -1;
        try (needle) {
            return needle.verify().dataBytes();
        }
    }
}
