package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.faulty.PowerLossEnumerator;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.volume.CrashScript.Step;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests power losses during multi-page writes, where each page may reach the disk independently: records of many
 * kilobytes, vacuum copies, and the rows of a rebuilt index.
 */
class LargeWriteCrashIT {
    private static final int MAX_LOSSES = 400;
    private static final int KEY_COUNT = 700;
    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});

    private final AtomicLong states = new AtomicLong();

    /** Generates changes of up to five pages each, mixed with small ones. */
    private static CrashScript generate(SplittableRandom random, int count) {
        RecordVersion version = RecordVersion.of(random.nextInt(1, 4)).orElseThrow();
        Path index = random.nextInt(4) == 0 ? Path.of("/index") : Volumes.DATA;
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            steps.add(i > 0 && random.nextInt(6) == 0 ? new Step.Vacuum(List.of(change(random))) : change(random));
        }
        return new CrashScript(version, new VolumeFiles(Volumes.FILES.name(), Volumes.DATA, index), List.copyOf(steps));
    }

    private static Step change(SplittableRandom random) {
        long key = random.nextInt(1, CrashScript.KEYS + 1);
        Durability durability = random.nextInt(4) == 0 ? Durability.POWER_LOSS : Durability.PROCESS_DEATH;
        if (random.nextInt(5) == 0) return new Step.Delete(key, durability);
        int pages = random.nextInt(5);
        byte[] data = new byte[4 + random.nextInt(50) + pages * 4096 - (pages > 0 ? random.nextInt(50) : 0)];
        // Sometimes all zeros, which looks like a lost page.
        if (random.nextInt(4) > 0) random.nextBytes(data);
        return new Step.Store(key, data, random.nextInt(4) == 0, durability);
    }

    @Test
    void survivesLossOfAnyPagesInOneOrTwoWrites() {
        long done = SeededRounds.run("power loss in large writes", 60, seed -> {
            SplittableRandom random = seed.random();
            CrashScript script = generate(random, random.nextInt(1, 3));
            int calls = CrashRun.of(script, FaultPlan.NONE).calls.size();
            for (int crash = 1; crash <= calls + 1; crash++) {
                CrashRun run = CrashRun.of(script, FaultPlan.crashAt(crash, random.nextInt(12_000)));
                PowerLossEnumerator losses = new PowerLossEnumerator();
                int number = 0;
                do {
                    powerLoss(run, losses, "crash in call " + crash + " of " + calls + ", loss " + number);
                } while (losses.next() && ++number < MAX_LOSSES);
            }
        });
        assertStateCount("after a power loss in large writes", done, 60, 20_000);
    }

    @Test
    void survivesRandomPageLossInLongHistories() {
        long done = SeededRounds.run("power loss in large writes, drawn", 300, seed -> {
            SplittableRandom random = seed.random();
            CrashScript script = generate(random, 8);
            int calls = CrashRun.of(script, FaultPlan.NONE).calls.size();
            CrashRun run = CrashRun.of(script, FaultPlan.crashAt(random.nextInt(1, calls + 2), random.nextInt(20_000)));
            for (int i = 0; i < 40; i++) powerLoss(run, PowerLossChoices.random(random), "loss " + i);
        });
        assertStateCount("after a power loss in large writes, sampled", done, 300, 10_000);
    }

    private void powerLoss(CrashRun run, PowerLossChoices losses, String description) throws IOException {
        MemoryDisk left = run.disk.afterPowerLoss(losses);
        byte[] idx = Volumes.bytes(left, run.script.files().idx());
        try {
            run.checkPowerLoss(left, description);
        } catch (AssertionError | IOException e) {
            throw new AssertionError(
                    description + ", left rows " + HexFormat.of().formatHex(idx) + " for " + run.script, e);
        }
        states.incrementAndGet();
    }

    /** A torn row that is still contiguous with its neighbors, because both lengths yield the same record size. */
    @ParameterizedTest
    @EnumSource
    void repairsRowWithTornLength(RecordVersion version) throws IOException {
        for (int lastByte = 1; lastByte <= 3; lastByte++) {
            MemoryDisk disk = Volumes.disk();
            Volumes.createFiles(disk, version);
            Volume volume = Volumes.open(disk);
            // A record body has 10 bytes of overhead, except in version 1.
            byte[] data = new Seed(lastByte).bytes(4096 + lastByte - (version == RecordVersion.V1 ? 0 : 10));
            for (long key = 1; key <= 3; key++) Volumes.put(volume, key, 1, data);
            volume.unmount(true);
            byte[] idx = Volumes.bytes(disk, Volumes.FILES.idx());
            for (int row = 0; row < 3; row++) {
                byte[] torn = idx.clone();
                int at = (row + 1) * IndexRow.BYTES - 1;
                assertThat(torn[at]).isEqualTo((byte) lastByte);
                torn[at] = 0;
                Volumes.write(disk, Volumes.FILES.idx(), torn);
                Volume opened = Volumes.open(disk);
                assertThat(opened.readOnly().reasons())
                        .as("row %d, %d", row, lastByte)
                        .isEmpty();
                for (long key = 1; key <= 3; key++)
                    assertThat(Volumes.get(opened, key)).hasValue(data);
                opened.unmount(true);
                assertThat(Volumes.bytes(disk, Volumes.FILES.idx())).isEqualTo(idx);
            }
        }
    }

    /** Opening checks only the last rows; for an older row, the record itself supplies the correct length. */
    @ParameterizedTest
    @EnumSource
    void oldRowWithTornLengthLosesNothing(RecordVersion version) throws IOException {
        MemoryDisk disk = Volumes.disk();
        writeWithTornOldRows(disk, version);
        byte[] data = oldContent(version, 1);
        byte[] large = oldContent(version, 2);
        Volume opened = Volumes.open(disk);
        assertThat(Volumes.get(opened, 1)).hasValue(data);
        try (FindResult.Hit hit = (FindResult.Hit) opened.find(Volumes.key(2))) {
            FoundNeedle needle = hit.needle();
            assertThat(needle.readMetadata().dataBytes()).isEqualTo(large.length);
            ByteBuffer end = ByteBuffer.allocate(100);
            needle.data(new BlockChecksumCache(0)).read(end, large.length - 100);
            assertThat(end.array()).isEqualTo(Arrays.copyOfRange(large, large.length - 100, large.length));
            assertThat(needle.verify().dataBytes()).isEqualTo(large.length);
        }
        assertThat(Volumes.put(opened, 3, 1, oldContent(version, 3))).isInstanceOf(AppendResult.Unchanged.class);
        assertThat(Volumes.put(opened, 3, 1, large)).isInstanceOf(AppendResult.Stored.class);
        assertThat(opened.delete(Volumes.key(4), Optional.of(Volumes.cookie(1)), Durability.PROCESS_DEATH))
                .isInstanceOf(DeleteResult.Deleted.class);
        assertThat(Volumes.get(opened, 3)).hasValue(large);
        assertThat(Volumes.get(opened, 4)).isEmpty();
    }

    /**
     * Writes keys 1 to 4 with rows that lost the last byte of their length, followed by more rows than are checked on
     * open.
     */
    private static void writeWithTornOldRows(MemoryDisk disk, RecordVersion version) throws IOException {
        Volumes.createFiles(disk, version);
        Volume volume = Volumes.open(disk);
        for (long key = 1; key <= 4; key++) Volumes.put(volume, key, 1, oldContent(version, key));
        for (long key = 5; key <= 200; key++) Volumes.put(volume, key, 1, new byte[] {1, 2, 3, 4});
        volume.unmount(true);
        byte[] idx = Volumes.bytes(disk, Volumes.FILES.idx());
        for (int row = 0; row < 4; row++) {
            assertThat(idx[(row + 1) * IndexRow.BYTES - 1]).isEqualTo((byte) 3);
            idx[(row + 1) * IndexRow.BYTES - 1] = 0;
        }
        Volumes.write(disk, Volumes.FILES.idx(), idx);
    }

    private static byte[] oldContent(RecordVersion version, long key) {
        int overhead = version == RecordVersion.V1 ? 0 : 10;
        return new Seed(key).bytes((key == 2 ? 1 << 21 : 4096) + 3 - overhead);
    }

    @ParameterizedTest
    @EnumSource
    void vacuumRepairsRowsWithTornLength(RecordVersion version) throws IOException {
        for (boolean dropping : new boolean[] {false, true}) {
            MemoryDisk disk = Volumes.disk();
            writeWithTornOldRows(disk, version);
            Volume volume = Volumes.open(disk);
            CompactOptions options = dropping ? CompactOptions.DEFAULT.droppingUnreadable() : CompactOptions.DEFAULT;
            assertThat(VACUUM.compact(volume, options, _ -> {}))
                    .isInstanceOfSatisfying(CompactResult.Compacted.class, done -> {
                        assertThat(done.copied()).isEqualTo(200);
                        assertThat(done.dropped()).isZero();
                    });
            assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
            volume.unmount(true);
            byte[] idx = Volumes.bytes(disk, Volumes.FILES.idx());
            for (int row = 0; row < 4; row++)
                assertThat(idx[(row + 1) * IndexRow.BYTES - 1]).isEqualTo((byte) 3);
            volume = Volumes.open(disk);
            for (long key = 1; key <= 4; key++)
                assertThat(Volumes.get(volume, key)).hasValue(oldContent(version, key));
        }
    }

    /**
     * A startup writes many rows, any page of which may be lost. The next startup redoes the work, and no data is lost.
     */
    @Test
    void survivesPowerLossWhileRebuildingMultiPageIndex() throws IOException {
        MemoryDisk whole = Volumes.disk();
        Volume volume = Volumes.create(whole);
        for (int key = 1; key <= KEY_COUNT; key++) Volumes.put(volume, key, 1, new byte[] {1, 2, 3, 4, (byte) key});
        volume.unmount(true);
        byte[] idx = Volumes.bytes(whole, Volumes.FILES.idx());
        byte[] half = new byte[idx.length];
        System.arraycopy(idx, 0, half, 0, 4096); // The other pages were lost.
        SplittableRandom random = Seed.announced("LargeWriteCrashIT, index").random();
        for (byte[] left : new byte[][] {new byte[0], Arrays.copyOf(idx, 16 * 20), half}) {
            for (int crash = 1; ; crash++) {
                MemoryDisk disk = Volumes.disk();
                for (var file : whole.snapshot().entrySet()) Volumes.write(disk, file.getKey(), file.getValue());
                Volumes.write(disk, Volumes.FILES.idx(), left);
                FaultyDisk starting = new FaultyDisk(disk, FaultPlan.crashAt(crash, random.nextInt(12_000)));
                try {
                    Volumes.open(starting).unmount(false);
                } catch (IOException e) {
                    if (!starting.hasCrashed()) throw e;
                }
                PowerLossEnumerator losses = new PowerLossEnumerator();
                do {
                    assertAllPresent(starting.afterPowerLoss(losses), left.length + " bytes, crash " + crash);
                } while (losses.next());
                for (int i = 0; i < 20; i++) {
                    assertAllPresent(
                            starting.afterPowerLoss(PowerLossChoices.random(random)),
                            left.length + " bytes, crash " + crash);
                }
                if (!starting.hasCrashed()) break;
            }
        }
        System.out.println(states + " states of a multi-page index, all valid");
        assertThat(states.get()).isGreaterThan(200);
    }

    private void assertAllPresent(MemoryDisk left, String description) throws IOException {
        Volume volume = Volumes.open(left);
        assertThat(volume.readOnly().reasons()).as(description).isEmpty();
        for (int key = 1; key <= KEY_COUNT; key++) {
            assertThat(Volumes.get(volume, key))
                    .as("%s, key %d", description, key)
                    .hasValue(new byte[] {1, 2, 3, 4, (byte) key});
        }
        volume.unmount(false);
        states.incrementAndGet();
    }

    private void assertStateCount(String description, long rounds, long defaultRounds, long minStates) {
        System.out.println(states + " states " + description + ", all valid");
        if (rounds >= defaultRounds / 10)
            assertThat(states.get()).isGreaterThanOrEqualTo(minStates * rounds / defaultRounds / 2);
    }
}
