package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.faulty.PowerLossEnumerator;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.files.VolumeRemoval;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.volume.CrashScript.Step;
import dev.kelpfs.testkit.SeededRounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Crashes short histories of one volume (writes, deletes, vacuums, restarts, a lost index) at every mutating or syncing
 * disk call, including during recovery from an earlier crash. After a process crash, everything acknowledged must
 * exist; after a power loss, everything covered by a completed sync. No other content may ever appear.
 */
class CrashEnumerationIT {
    /**
     * Maximum number of power-loss outcomes tried at each point of a multi-step history. Single-step histories cover
     * the rest.
     */
    private static final int MAX_LOSSES = 600;

    private final AtomicLong states = new AtomicLong();

    @Test
    void survivesProcessCrashAtEveryCallAndByte() {
        long done = SeededRounds.run("death of the process", 300, seed -> {
            CrashScript script = CrashScript.generate(seed.random(), 4, false);
            for (DiskCall call : CrashRun.of(script, FaultPlan.NONE).calls) {
                CrashRun run = CrashRun.of(script, FaultPlan.crashAt(call.number(), 0));
                boolean write = call.kind() == DiskCall.Kind.WRITE;
                for (int bytes : write ? bytesDone(call) : new int[1]) {
                    MemoryDisk left = write ? run.disk.afterProcessDeath(bytes) : run.disk.afterProcessDeath();
                    run.checkProcessDeath(left, "crash in " + call + " after " + bytes + " bytes");
                    states.incrementAndGet();
                }
            }
        });
        assertStateCount("after a process crash", done, 300, 60_000);
    }

    // Try every byte count if the record is small, as nearly all are here.
    private static int[] bytesDone(DiskCall call) {
        int bytes = (int) call.bytes();
        if (bytes <= 100) return IntStream.rangeClosed(0, bytes).toArray();
        return new int[] {0, 1, 15, 16, 20, bytes / 2, bytes - 1, bytes};
    }

    @Test
    void survivesAnyPowerLossInSingleChange() {
        long done = SeededRounds.run("power loss in one change", 60, seed -> {
            CrashScript script = CrashScript.generate(seed.random(), 1, true);
            everyLoss(script, true, Integer.MAX_VALUE);
        });
        assertStateCount("after a power loss in one change", done, 60, 40_000);
    }

    @Test
    void survivesAnyPowerLossInShortHistories() {
        long done = SeededRounds.run("power loss, enumerated", 120, seed -> {
            SplittableRandom random = seed.random();
            CrashScript script = CrashScript.generate(random, 3, random.nextBoolean());
            everyLoss(script, false, MAX_LOSSES);
        });
        assertStateCount("after a power loss, enumerated", done, 120, 100_000);
    }

    /** Runs the steps that copy and rename files one at a time, so that every possible loss can be tried. */
    @Test
    void survivesAnyPowerLossInVacuumOrIndexRebuild() throws IOException {
        List<Step> changes = List.of(
                new Step.Store(1, new byte[] {1, 2, 3, 4}, false, Durability.PROCESS_DEATH),
                new Step.Store(3, new byte[] {1, 2, 3, 4}, false, Durability.PROCESS_DEATH),
                new Step.Delete(2, Durability.PROCESS_DEATH));
        List<Step> steps = new ArrayList<>(List.of(new Step.LoseIndex(), new Step.Vacuum(List.of())));
        for (Step change : changes) steps.add(new Step.Vacuum(List.of(change)));
        for (RecordVersion version : RecordVersion.values()) {
            for (Step step : steps)
                everyLoss(new CrashScript(version, Volumes.FILES, List.of(step)), false, Integer.MAX_VALUE);
        }
        VolumeFiles separateIndex = new VolumeFiles(Volumes.FILES.name(), Volumes.DATA, Path.of("/index"));
        for (Step step : steps.subList(0, 3)) {
            everyLoss(new CrashScript(RecordVersion.V3, separateIndex, List.of(step)), false, Integer.MAX_VALUE);
        }
        assertStateCount("after a power loss in one vacuum or rebuild", 1, 1, 30_000);
    }

    private void everyLoss(CrashScript script, boolean atEveryByte, int maxLosses) throws IOException {
        int calls = CrashRun.of(script, FaultPlan.NONE).calls.size();
        for (int crash = 1; crash <= calls + 1; crash++) {
            CrashRun run = CrashRun.of(script, FaultPlan.crashAt(crash, 9));
            PowerLossEnumerator losses =
                    atEveryByte ? PowerLossEnumerator.tearingAtEveryByte() : new PowerLossEnumerator();
            int number = 0;
            do {
                powerLoss(run, losses, "crash in call " + crash + " of " + calls + ", loss " + number);
            } while (losses.next() && ++number < maxLosses);
        }
    }

    @Test
    void survivesCrashDuringRecovery() {
        long done = SeededRounds.run("crash in the repair", 1_500, seed -> {
            SplittableRandom random = seed.random();
            CrashScript script = CrashScript.generate(random, random.nextInt(1, 12), false);
            int calls = CrashRun.of(script, FaultPlan.NONE).calls.size();
            CrashRun run = CrashRun.of(script, FaultPlan.crashAt(random.nextInt(1, calls + 2), random.nextInt(60)));
            boolean powerLoss = random.nextInt(3) > 0;
            PowerLossChoices first = PowerLossChoices.random(random);
            long state = random.nextLong();
            MemoryDisk left = powerLoss ? run.disk.afterPowerLoss(first) : run.disk.afterProcessDeath();
            byte[] dat = Volumes.bytes(left, script.files().dat());
            for (int crash = 1; ; crash++) {
                MemoryDisk again = copy(left);
                FaultyDisk repairing = new FaultyDisk(again, FaultPlan.crashAt(crash, random.nextInt(40)));
                try {
                    Volumes.open(repairing, script.files()).unmount(false);
                } catch (IOException e) {
                    if (!repairing.hasCrashed()) throw e;
                }
                for (int i = 0; i < 8; i++) {
                    String description = "crash " + crash + " during recovery, loss " + i + " of " + state;
                    if (powerLoss)
                        run.checkPowerLoss(repairing.afterPowerLoss(PowerLossChoices.random(random)), description);
                    else run.checkProcessDeath(repairing.afterProcessDeath(), description);
                    states.incrementAndGet();
                    if (!powerLoss) break;
                }
                if (!repairing.hasCrashed()) break;
            }
            assertThat(Arrays.copyOf(dat, 8))
                    .isEqualTo(Arrays.copyOf(Volumes.bytes(left, script.files().dat()), 8));
        });
        assertStateCount("after a crash during recovery", done, 1_500, 20_000);
    }

    private static MemoryDisk copy(MemoryDisk disk) throws IOException {
        return Volumes.disk(disk.directories(), disk.snapshot());
    }

    @Test
    void survivesRandomPowerLossInLongHistories() {
        long done = SeededRounds.run("power loss, drawn", 1_000, seed -> {
            SplittableRandom random = seed.random();
            CrashScript script = CrashScript.generate(random, 12, random.nextInt(3) == 0);
            int calls = CrashRun.of(script, FaultPlan.NONE).calls.size();
            CrashRun run = CrashRun.of(script, FaultPlan.crashAt(random.nextInt(1, calls + 2), random.nextInt(40)));
            for (int i = 0; i < 40; i++) powerLoss(run, PowerLossChoices.random(random), "loss " + i);
        });
        assertStateCount("after a power loss, sampled", done, 1_000, 40_000);
    }

    /** Such a disk leaves only two guarantees: no wrong bytes are returned, and the volume opens. */
    @Test
    void neverReturnsWrongDataWhenDiskIgnoresSyncs() {
        long done = SeededRounds.run("syncs that lie", 500, seed -> {
            SplittableRandom random = seed.random();
            CrashScript script = CrashScript.generate(random, 8, false);
            int calls = CrashRun.of(script, FaultPlan.NONE).calls.size();
            int crash = random.nextInt(1, calls + 2);
            int done1 = random.nextInt(40);
            CrashRun run = CrashRun.of(script, call -> {
                boolean sync = call.kind() == DiskCall.Kind.SYNC;
                if (call.number() == crash) return new Fault.Crash(done1);
                return sync ? new Fault.Lie() : Fault.NONE;
            });
            for (int i = 0; i < 20; i++) {
                MemoryDisk left = run.disk.afterPowerLoss(PowerLossChoices.random(random));
                try {
                    run.checkPowerLoss(left, "loss " + i);
                } catch (VolumeRejectedException e) {
                    // The superblock of a vacuumed volume never reached the disk.
                    assertThat(e).hasMessageContaining(".dat");
                }
                states.incrementAndGet();
            }
        });
        assertStateCount("after ignored syncs", done, 500, 10_000);
    }

    @Test
    void completesOrRollsBackInterruptedCreateAndDelete() {
        long done = SeededRounds.run("creation and removal", 20, seed -> {
            for (int crash = 1; ; crash++) {
                FaultyDisk disk = new FaultyDisk(
                        Volumes.disk(), FaultPlan.crashAt(crash, seed.random().nextInt(12)));
                try {
                    Volume created = Volumes.create(disk);
                    created.append(Volumes.draft(1, 1, new byte[] {1, 2, 3}), Durability.POWER_LOSS);
                    created.unmount(true);
                    VolumeRemoval.removeAll(disk, Volumes.FILES);
                } catch (IOException e) {
                    if (!disk.hasCrashed()) throw e;
                }
                PowerLossEnumerator losses = new PowerLossEnumerator();
                int number = 0;
                do {
                    String description = "crash in call " + crash + ", loss " + number;
                    MemoryDisk left = disk.afterPowerLoss(losses);
                    Optional<byte[]> before = content(left);
                    // A removed volume may still exist in full, but never partially.
                    if (before.isPresent()) assertThat(before).as(description).hasValue(new byte[] {1, 2, 3});
                    VolumeRemoval.removeAll(left, Volumes.FILES);
                    Volume again = Volumes.create(left);
                    assertThat(Volumes.get(again, 1)).as(description).isEmpty();
                    assertThat(Volumes.put(again, 2, 1, new byte[] {4}))
                            .as(description)
                            .isInstanceOf(AppendResult.Stored.class);
                    again.unmount(true);
                    states.incrementAndGet();
                } while (losses.next() && ++number < MAX_LOSSES);
                // Creating the volume again without removing it first must also succeed.
                MemoryDisk left = disk.afterPowerLoss(PowerLossChoices.random(seed.random()));
                VolumeOpener.create(Volumes.context(left), Volumes.FILES, ReplicaPlacement.SINGLE, Ttl.NONE, 0)
                        .unmount(true);
                if (!disk.hasCrashed()) return;
            }
        });
        assertStateCount("after a crash during creation or removal", done, 20, 3_000);
    }

    private static Optional<byte[]> content(MemoryDisk disk) throws IOException {
        Optional<Volume> opened;
        try {
            opened = VolumeOpener.open(Volumes.context(disk), Volumes.FILES);
        } catch (VolumeRejectedException e) {
            return Optional.empty();
        }
        if (opened.isEmpty()) return Optional.empty();
        try {
            return Volumes.get(opened.get(), 1);
        } catch (CorruptRecordException e) {
            return Optional.empty();
        } finally {
            opened.get().unmount(false);
        }
    }

    private void powerLoss(CrashRun run, PowerLossChoices losses, String description) throws IOException {
        MemoryDisk left = run.disk.afterPowerLoss(losses);
        byte[] dat = Volumes.bytes(left, run.script.files().dat());
        byte[] idx = left.exists(run.script.files().idx())
                ? Volumes.bytes(left, run.script.files().idx())
                : new byte[0];
        try {
            run.checkPowerLoss(left, description);
        } catch (AssertionError | IOException e) {
            HexFormat hex = HexFormat.of();
            throw new AssertionError(
                    description + " left " + left.snapshot().keySet() + " " + hex.formatHex(dat) + " and "
                            + hex.formatHex(idx) + " of " + run.script,
                    e);
        }
        states.incrementAndGet();
    }

    private void assertStateCount(String description, long rounds, long defaultRounds, long minStates) {
        System.out.println(states + " states " + description + ", all valid");
        if (rounds >= defaultRounds / 10)
            assertThat(states.get()).isGreaterThanOrEqualTo(minStates * rounds / defaultRounds / 2);
    }
}
