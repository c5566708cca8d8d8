package dev.kelpfs.storage.vacuum;

import static dev.kelpfs.storage.vacuum.VacuumFixtures.VACUUM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import dev.kelpfs.testkit.SeededRounds;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Compares a volume with a map model under random writes, overwrites, deletes, restarts and vacuums. Writes and deletes
 * also happen between any two copied records, between copy and commit, and while a disk failure aborts the vacuum.
 */
class VacuumAgainstMapTest {
    private static final int SEQUENCES = 2_000;
    private static final int KEYS = 12;

    @Test
    void matchesMapModel() {
        AtomicLong vacuums = new AtomicLong();
        long done = SeededRounds.run("vacuum against a map", SEQUENCES, seed -> {
            Run run = new Run(seed.random());
            run.execute();
            vacuums.addAndGet(run.commits);
        });
        System.out.println(vacuums + " vacuums in " + done + " sequences");
        assertThat(vacuums.get()).isGreaterThanOrEqualTo(done);
    }

    private static final class Run implements CompactObserver {
        private final SplittableRandom random;
        private final FaultyDisk disk;
        private final Map<Long, byte[]> model = new TreeMap<>();
        private Volume volume;
        private boolean faulty;
        private int commits;

        Run(SplittableRandom random) throws IOException {
            this.random = random;
            disk = new FaultyDisk(VacuumFixtures.disk(), this::fault);
            volume = VacuumFixtures.create(disk);
        }

        /** Injects faults only into the vacuum's files, and not while they are replacing the old ones. */
        private Fault fault(DiskCall call) {
            boolean writes = call.kind() == DiskCall.Kind.WRITE || call.kind() == DiskCall.Kind.SYNC;
            if (!faulty || !writes || !call.path().toString().contains(".cp") || random.nextInt(4) > 0)
                return Fault.NONE;
            IOException failure =
                    random.nextBoolean() ? new IOException("planned") : new DiskFullException(call.path());
            return new Fault.Fail(failure, random.nextInt((int) call.bytes() + 1));
        }

        void execute() throws IOException {
            for (int step = random.nextInt(10, 60); step > 0; step--) {
                switch (random.nextInt(12)) {
                    case 0 -> reopen();
                    case 1, 2 -> vacuum();
                    default -> change();
                }
                verify();
            }
            reopen();
            verify();
            volume.unmount(true);
            disk.delete(VacuumFixtures.FILES.idx());
            volume = VacuumFixtures.open(disk);
            assertThat(volume.readOnly().reasons()).isEmpty();
            verify();
        }

        private void change() throws IOException {
            long key = random.nextInt(2) == 0 ? random.nextInt(1, KEYS) : -random.nextInt(1, KEYS);
            if (random.nextInt(3) == 0) {
                VacuumFixtures.delete(volume, key);
                model.remove(key);
                return;
            }
            byte[] data = new byte[random.nextInt(5) == 0 ? 0 : random.nextInt(200)];
            random.nextBytes(data);
            VacuumFixtures.put(volume, key, data);
            model.put(key, data);
        }

        private void vacuum() throws IOException {
            faulty = random.nextInt(4) == 0;
            try {
                CompactResult compacted = VACUUM.compact(volume, CompactOptions.DEFAULT, this);
                boolean done = compacted instanceof CompactResult.Compacted;
                if (!done) assertThat(compacted).isInstanceOf(CompactResult.NoSpace.class);
                for (int i = random.nextInt(6); i > 0; i--) change();
                if (random.nextInt(8) == 0) VACUUM.cleanup(volume);
                else if (VACUUM.commit(volume) instanceof CommitResult.Committed) commits++;
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("planned");
            } finally {
                faulty = false;
            }
            assertThat(volume.readOnly().reasons()).isEmpty();
        }

        @Override
        public void processed(long sourceBytes) {}

        @Override
        public boolean isCancelled() {
            try {
                if (random.nextInt(4) == 0) change();
                return false;
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        private void reopen() throws IOException {
            if (random.nextInt(3) == 0) VACUUM.compact(volume, CompactOptions.DEFAULT, this);
            VolumeStats before = volume.stats();
            volume.unmount(random.nextBoolean());
            volume = VacuumFixtures.open(disk);
            VolumeStats after = volume.stats();
            assertThat(after.files()).isEqualTo(before.files());
            assertThat(after.deletedBytes()).isEqualTo(before.deletedBytes());
            assertThat(after.revision()).isEqualTo(before.revision());
            assertThat(volume.readOnly().reasons()).isEmpty();
        }

        private void verify() throws IOException {
            for (long key = -KEYS; key <= KEYS; key++) {
                byte[] expected = model.get(key);
                Optional<byte[]> found = VacuumFixtures.get(volume, key);
                assertThat(found.map(Arrays::toString))
                        .as("key %d", key)
                        .isEqualTo(Optional.ofNullable(expected).map(Arrays::toString));
            }
        }
    }
}
