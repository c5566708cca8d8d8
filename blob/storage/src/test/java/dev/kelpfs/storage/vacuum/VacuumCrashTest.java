package dev.kelpfs.storage.vacuum;

import static dev.kelpfs.storage.vacuum.VacuumFixtures.VACUUM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.faulty.PowerLossEnumerator;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Runs a vacuum with changes before, during and after it, and crashes it at every mutating or syncing disk call. After
 * a process crash, everything acknowledged must exist; after a power loss, everything covered by a completed sync. The
 * unsynced changes that survive a power loss are enumerated or sampled at random.
 */
class VacuumCrashTest {
    private static final int KEYS = 4;
    private static final int HISTORIES = 20;
    private static final VolumeFiles SAME_DIRECTORY = VacuumFixtures.FILES;
    private static final VolumeFiles SEPARATE_INDEX =
            new VolumeFiles(VacuumFixtures.FILES.name(), VacuumFixtures.DATA, VacuumFixtures.INDEX);

    /** The successive contents of one key; an empty value means that the key was absent. */
    private static final class KeyHistory {
        final List<Optional<byte[]>> versions = new ArrayList<>(List.of(Optional.empty()));
        int acknowledged;
        int durable;
    }

    /** One run of a history on a disk that crashes as planned. */
    private static final class Run implements CompactObserver {
        final Map<Long, KeyHistory> histories = new TreeMap<>();
        final FaultyDisk disk;
        private final SplittableRandom random;
        /** Null once unmounted. */
        private @Nullable Volume volume;
        /** The exception that ended the history early, or null. */
        private @Nullable Exception end;

        Run(long seed, VolumeFiles files, FaultPlan plan) throws IOException {
            random = new SplittableRandom(seed);
            for (long key = 1; key <= KEYS; key++) histories.put(key, new KeyHistory());
            MemoryDisk memory = VacuumFixtures.disk();
            VacuumFixtures.create(memory, files, Ttl.NONE, new VacuumFixtures.Clock())
                    .unmount(true);
            disk = new FaultyDisk(memory, plan);
            try {
                execute(files);
            } catch (IOException | IllegalStateException e) {
                end = e;
            }
        }

        Run ended() {
            if (end != null && !disk.hasCrashed()) throw new AssertionError("the history failed", end);
            return this;
        }

        private void execute(VolumeFiles files) throws IOException {
            volume = VacuumFixtures.open(disk, files);
            for (int i = 0; i < 5; i++) change();
            for (int round = random.nextInt(1, 3); round > 0; round--) {
                assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, this))
                        .isInstanceOf(CompactResult.Compacted.class);
                change();
                assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
                change();
            }
            change();
            // The volume is unmounted even if its final sync fails, and no longer serves requests.
            Volume ending = volume;
            volume = null;
            ending.unmount(random.nextBoolean());
        }

        private void change() throws IOException {
            long key = random.nextInt(1, KEYS + 1);
            boolean delete = random.nextInt(3) == 0;
            Durability durability = random.nextInt(3) == 0 ? Durability.POWER_LOSS : Durability.PROCESS_DEATH;
            byte[] data = new byte[random.nextInt(5) == 0 ? 0 : random.nextInt(1, 30)];
            random.nextBytes(data);
            KeyHistory history = histories.get(key);
            Optional<byte[]> after = delete ? Optional.empty() : Optional.of(data);
            if (!delete || history.versions.getLast().isPresent()) history.versions.add(after);
            boolean synced = durability == Durability.POWER_LOSS;
            if (delete) {
                DeleteResult result = volume.delete(new NeedleKey(key), Optional.empty(), durability);
                synced &= result instanceof DeleteResult.Deleted;
            } else {
                AppendResult result = volume.append(VacuumFixtures.draft(key, data), durability);
                assertThat(result).isInstanceOfAny(AppendResult.Stored.class, AppendResult.Unchanged.class);
            }
            history.acknowledged = history.versions.size() - 1;
            if (synced) histories.values().forEach(each -> each.durable = each.acknowledged);
        }

        @Override
        public void processed(long sourceBytes) {}

        @Override
        public boolean isCancelled() {
            try {
                if (!disk.hasCrashed() && random.nextInt(6) == 0) change();
                return false;
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        void check(Disk left, VolumeFiles files, String description, boolean powerLoss) throws IOException {
            Volume opened = VacuumFixtures.open(left, files);
            if (!powerLoss)
                assertThat(opened.readOnly().reasons()).as(description).isEmpty();
            check(opened, description, powerLoss);
            List<String> names = new ArrayList<>(left.list(VacuumFixtures.DATA));
            names.addAll(left.list(VacuumFixtures.INDEX));
            assertThat(names).as(description).noneMatch(name -> name.contains(".cp"));
            opened.unmount(true);
        }

        private void check(Volume opened, String description, boolean powerLoss) throws IOException {
            for (var each : histories.entrySet()) {
                KeyHistory history = each.getValue();
                int oldestAllowed = powerLoss ? history.durable : history.acknowledged;
                List<Optional<byte[]>> allowed = history.versions.subList(oldestAllowed, history.versions.size());
                Optional<byte[]> found;
                try {
                    found = VacuumFixtures.get(opened, each.getKey());
                } catch (IOException e) {
                    // Allowed for unsynced data: the corruption is reported, and wrong bytes are never returned.
                    assertThat(powerLoss && allowed.size() > 1)
                            .as("%s: key %d: %s", description, each.getKey(), e)
                            .isTrue();
                    continue;
                }
                assertThat(allowed)
                        .as("%s: key %d is %s", description, each.getKey(), found.map(Arrays::toString))
                        .anyMatch(version -> version.isPresent() == found.isPresent()
                                && (version.isEmpty() || Arrays.equals(version.get(), found.get())));
            }
        }
    }

    private final AtomicLong states = new AtomicLong();

    private static VolumeFiles files(Seed seed) {
        return seed.value() % 3 == 0 ? SEPARATE_INDEX : SAME_DIRECTORY;
    }

    @Test
    void survivesProcessCrashAtEveryCall() {
        long done = SeededRounds.run("death of the process in a vacuum", HISTORIES, seed -> {
            VolumeFiles files = files(seed);
            int calls =
                    new Run(seed.value(), files, FaultPlan.NONE).ended().disk.calls();
            for (int crash = 1; crash <= calls; crash++) {
                for (int bytes : new int[] {0, 9, Integer.MAX_VALUE}) {
                    Run run = new Run(seed.value(), files, FaultPlan.crashAt(crash, bytes)).ended();
                    String description = "crash in call " + crash + " after " + bytes + " bytes";
                    MemoryDisk left = run.disk.afterProcessDeath();
                    run.check(left, files, description, false);
                    run.check(left, files, description + ", reopened", false);
                    states.incrementAndGet();
                }
            }
        });
        System.out.println("states after a process crash: " + states);
        assertThat(states.get()).isGreaterThan(100 * done);
    }

    @Test
    void survivesPowerLossAtEveryCall() {
        long done = SeededRounds.run("power loss in a vacuum", HISTORIES, seed -> {
            VolumeFiles files = files(seed);
            int calls =
                    new Run(seed.value(), files, FaultPlan.NONE).ended().disk.calls();
            for (int crash = 1; crash <= calls + 1; crash++) {
                Run run = new Run(seed.value(), files, FaultPlan.crashAt(crash, 9)).ended();
                PowerLossEnumerator losses = new PowerLossEnumerator();
                int walked = 0;
                boolean more;
                do {
                    powerLoss(run, files, losses, "crash in call " + crash + ", loss " + walked);
                    states.incrementAndGet();
                    more = losses.next();
                } while (more && ++walked < 24);
                SplittableRandom random = seed.derive(crash).random();
                for (int i = 0; more && i < 24; i++) {
                    powerLoss(
                            run,
                            files,
                            PowerLossChoices.random(random),
                            "crash in call " + crash + ", random loss " + i);
                    states.incrementAndGet();
                }
            }
        });
        System.out.println("states after a power loss: " + states);
        assertThat(states.get()).isGreaterThan(1_000 * done);
    }

    private static void powerLoss(Run run, VolumeFiles files, PowerLossChoices losses, String description)
            throws IOException {
        MemoryDisk left = run.disk.afterPowerLoss(losses);
        try {
            run.check(left, files, description, true);
            run.check(left, files, description + ", reopened", true);
        } catch (AssertionError | IOException e) {
            throw new AssertionError(description + " left " + left.snapshot().keySet(), e);
        }
    }

    @Test
    void anyFailedCallLeavesVolumeIntact() {
        SeededRounds.run("a failing call in a vacuum", HISTORIES, seed -> {
            int calls = new Run(seed.value(), files(seed), FaultPlan.NONE)
                    .ended()
                    .disk
                    .calls();
            for (int at = 1; at <= calls; at++) fail(seed.value(), files(seed), at);
        });
    }

    private static void fail(long seed, VolumeFiles files, int at) throws IOException {
        String description = "seed " + seed + ", call " + at + " fails";
        Run run = new Run(
                seed, files, call -> call.number() == at ? new Fault.Fail(new IOException("planned"), 0) : Fault.NONE);
        // Unless it was unmounted at the end, the volume must still return the correct contents.
        if (run.end != null && run.volume != null) run.check(run.volume, description, false);
        run.check(run.disk.afterProcessDeath(), files, description, false);
    }
}
