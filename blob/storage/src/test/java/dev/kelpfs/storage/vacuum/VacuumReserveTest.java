package dev.kelpfs.storage.vacuum;

import static dev.kelpfs.storage.vacuum.VacuumFixtures.NO_OBSERVER;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.VACUUM;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.get;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies that a vacuum reserves the space for its copy before writing anything, and keeps the reservation. */
class VacuumReserveTest {
    private static final int KEYS = 30;
    private static final int DATA_BYTES = 100_000;
    private static final Path FILLER = VacuumFixtures.DATA.resolve("of-others");

    private static Volume filled(Disk disk) throws IOException {
        Volume volume = VacuumFixtures.create(disk);
        for (int key = 1; key <= KEYS; key++) put(volume, key, data(key));
        return volume;
    }

    private static byte[] data(int key) {
        byte[] data = new byte[DATA_BYTES];
        Arrays.fill(data, (byte) key);
        return data;
    }

    /** Fills the disk, leaving the given number of bytes free. */
    private static void leave(Disk disk, long bytes) throws IOException {
        long free = disk.space(VacuumFixtures.DATA).freeBytes();
        try (DiskFile others = disk.open(FILLER, Open.CREATE)) {
            if (free > bytes) others.write(ByteBuffer.allocate((int) (free - bytes)), others.size());
        }
    }

    @Test
    void freeSpaceIsCheckedBeforeTheVacuum() throws Exception {
        List<DiskCall> calls = new ArrayList<>();
        FaultyDisk watched = new FaultyDisk(VacuumFixtures.disk(), call -> {
            if (call.path().toString().contains(".cp")) calls.add(call);
            return Fault.NONE;
        });
        Volume volume = filled(watched);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOf(CompactResult.Compacted.class);
        assertThat(calls.stream().map(DiskCall::kind).toList())
                .startsWith(DiskCall.Kind.CREATE, DiskCall.Kind.RESERVE)
                .containsOnlyOnce(DiskCall.Kind.RESERVE);
        long copied = VacuumFixtures.bytes(watched, VacuumFixtures.FILES.compactedDat()).length;
        assertThat(calls.get(1).bytes()).isBetween(copied - 8, copied);
        VACUUM.cleanup(volume);
        calls.clear();
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT.preallocating(50 << 20), NO_OBSERVER))
                .isInstanceOf(CompactResult.Compacted.class);
        assertThat(calls.get(1))
                .extracting(DiskCall::kind, DiskCall::bytes)
                .containsExactly(DiskCall.Kind.RESERVE, 50L << 20);
    }

    @Test
    void writesNothingWithoutFreeSpace() throws Exception {
        List<DiskCall.Kind> newFileCalls = new ArrayList<>();
        FaultyDisk full = new FaultyDisk(VacuumFixtures.disk(), call -> {
            if (call.path().toString().contains(".cp")) newFileCalls.add(call.kind());
            return call.kind() == DiskCall.Kind.RESERVE
                    ? new Fault.Fail(new DiskFullException(call.path()), 0)
                    : Fault.NONE;
        });
        Volume volume = filled(full);
        assertStops(full, volume);
        assertThat(newFileCalls).containsOnly(DiskCall.Kind.CREATE, DiskCall.Kind.RESERVE, DiskCall.Kind.DELETE);
    }

    @Test
    void spaceUsedBetweenCheckAndReservationStopsTheVacuum() throws Exception {
        MemoryDisk memory = VacuumFixtures.disk(8_000_000);
        List<DiskCall.Kind> newFileCalls = new ArrayList<>();
        FaultyDisk disk = new FaultyDisk(memory, call -> {
            if (!call.path().toString().contains(".cp")) return Fault.NONE;
            newFileCalls.add(call.kind());
            if (call.kind() == DiskCall.Kind.RESERVE) fillExcept(memory, 1_000_000);
            return Fault.NONE;
        });
        Volume volume = filled(disk);
        assertStops(disk, volume);
        assertThat(newFileCalls).doesNotContain(DiskCall.Kind.WRITE);
        memory.delete(FILLER);
        assertThat(disk.space(VacuumFixtures.DATA).freeBytes())
                .as("nothing stays reserved")
                .isGreaterThan(4_900_000);
        put(volume, KEYS + 1, data(1));
    }

    /** Deleting files must be a way to free up a full disk. */
    @Test
    void deletedFilesNeedNoSpace() throws Exception {
        MemoryDisk memory = VacuumFixtures.disk(8_000_000);
        Volume volume = filled(memory);
        for (int key = 3; key <= KEYS; key++) VacuumFixtures.delete(volume, key);
        fillExcept(memory, 3 * DATA_BYTES);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOf(CompactResult.Compacted.class);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        assertThat(memory.space(VacuumFixtures.DATA).freeBytes()).isGreaterThan((KEYS - 2L) * DATA_BYTES);
        assertThat(get(volume, 1)).hasValue(data(1));
    }

    @Test
    void reservedSpaceIsNotUsedByOthers() throws Exception {
        MemoryDisk memory = VacuumFixtures.disk(8_000_000);
        Volume volume = filled(memory);
        int[] times = {0};
        CompactResult compacted = VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {
            times[0]++;
            fillExcept(memory, 64_000); // Leaves space for the index.
        });
        assertThat(compacted).isInstanceOf(CompactResult.Compacted.class);
        assertThat(times[0]).as("other writers used space during the copy").isGreaterThan(1);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        for (int key = 1; key <= KEYS; key++) assertThat(get(volume, key)).hasValue(data(key));
        memory.delete(FILLER);
        long used = 8_000_000 - memory.space(VacuumFixtures.DATA).freeBytes();
        assertThat(used).as("the old file's space is reclaimed").isLessThan(KEYS * (DATA_BYTES + 100) + 2_000);
    }

    private static void fillExcept(Disk disk, long bytes) {
        try {
            leave(disk, bytes);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertStops(Disk disk, Volume volume) throws IOException {
        byte[] before = VacuumFixtures.bytes(disk, VacuumFixtures.FILES.dat());
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOfSatisfying(
                        CompactResult.NoSpace.class,
                        none -> assertThat(none.detail()).contains("7.cpd"));
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.NothingCompacted.class);
        assertThat(disk.list(VacuumFixtures.DATA))
                .contains("7.dat", "7.idx", "7.vif")
                .noneMatch(name -> name.contains(".cp"));
        assertThat(VacuumFixtures.bytes(disk, VacuumFixtures.FILES.dat())).isEqualTo(before);
        assertThat(volume.readOnly().reasons()).isEmpty();
        for (int key = 1; key <= KEYS; key++) assertThat(get(volume, key)).hasValue(data(key));
    }
}
