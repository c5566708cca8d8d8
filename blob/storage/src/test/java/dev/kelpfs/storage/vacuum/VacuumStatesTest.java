package dev.kelpfs.storage.vacuum;

import static dev.kelpfs.storage.vacuum.VacuumFixtures.FILES;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.NO_OBSERVER;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.START_SECONDS;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.VACUUM;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.bytes;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.delete;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.get;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.put;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.vacuum;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.vacuum.Vacuum.CleanupResult;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests the result of each vacuum step, and the state left behind when a step fails. */
class VacuumStatesTest {
    private static final byte[] ONE = "one".getBytes(StandardCharsets.UTF_8);
    private static final byte[] TWO = "two".getBytes(StandardCharsets.UTF_8);

    private final MemoryDisk disk;

    VacuumStatesTest() throws IOException {
        disk = VacuumFixtures.disk();
    }

    private static Volume filled(Disk disk) throws IOException {
        Volume volume = VacuumFixtures.create(disk);
        for (int key = 1; key <= 10; key++) put(volume, key, ONE);
        for (int key = 1; key <= 5; key++) delete(volume, key);
        return volume;
    }

    private static void assertUnchanged(Disk disk, Volume volume) throws IOException {
        assertThat(disk.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.idx", "7.vif");
        assertThat(volume.stats().revision()).isZero();
        for (int key = 6; key <= 10; key++) assertThat(get(volume, key)).hasValue(ONE);
        put(volume, 1, TWO);
        assertThat(get(volume, 1)).hasValue(TWO);
    }

    @Test
    void commitNeedsCompactedFiles() throws Exception {
        Volume volume = filled(disk);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.NothingCompacted.class);
        VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER);
        disk.delete(FILES.compactedIdx());
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.NothingCompacted.class);
        assertUnchanged(disk, volume);
        vacuum(volume);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.NothingCompacted.class);
    }

    @Test
    void cleanupRemovesUncommittedFiles() throws Exception {
        Volume volume = filled(disk);
        assertThat(VACUUM.cleanup(volume)).isEqualTo(new CleanupResult.Clean());
        VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER);
        assertThat(disk.exists(FILES.compactedDat())).isTrue();
        assertThat(VACUUM.cleanup(volume)).isEqualTo(new CleanupResult.Clean());
        assertUnchanged(disk, volume);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.NothingCompacted.class);
        VacuumFixtures.write(disk, FILES.compactedDat(), ONE);
        assertThat(VACUUM.cleanup(volume)).isEqualTo(new CleanupResult.Clean());
        assertThat(disk.exists(FILES.compactedDat())).isFalse();
        VacuumFixtures.write(disk, FILES.compactionCommit(), new byte[0]);
        assertThat(VACUUM.cleanup(volume)).isInstanceOf(CleanupResult.Committing.class);
    }

    /** Two masters, or a master and a server with a full disk, may vacuum a volume concurrently. */
    @Test
    void cleanupDoesNotAbortConcurrentVacuum() throws Exception {
        Volume volume = filled(disk);
        List<CleanupResult> cleanups = new ArrayList<>();
        CompactObserver observer = new CompactObserver() {
            private boolean called;

            @Override
            public void processed(long sourceBytes) {}

            @Override
            public boolean isCancelled() {
                if (!called) {
                    called = true;
                    cleanups.add(VACUUM.cleanup(volume));
                }
                return false;
            }
        };
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, observer))
                .isInstanceOf(CompactResult.Compacted.class);
        assertThat(cleanups).singleElement().isInstanceOf(CleanupResult.Committing.class);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
    }

    @Test
    void recompactionReplacesUncommittedFiles() throws Exception {
        Volume volume = filled(disk);
        VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER);
        delete(volume, 6);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOfSatisfying(
                        CompactResult.Compacted.class,
                        done -> assertThat(done.copied()).isEqualTo(4));
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
    }

    @Test
    void removesStaleCommitMarker() throws Exception {
        Volume volume = filled(disk);
        VacuumFixtures.write(disk, FILES.compactionCommit(), new byte[0]);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOf(CompactResult.Compacted.class);
        assertThat(disk.exists(FILES.compactionCommit())).isFalse();
    }

    @Test
    void observerSeesProgressAndCanCancel() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        byte[] data = new byte[300_000];
        for (int key = 1; key <= 20; key++) put(volume, key, data);
        List<Long> seen = new ArrayList<>();
        VACUUM.compact(volume, CompactOptions.DEFAULT, seen::add);
        assertThat(seen).isSorted().hasSizeBetween(5, 8);
        assertThat(seen.getLast()).isEqualTo(volume.stats().datBytes() - 8);
        VACUUM.cleanup(volume);
        CompactObserver cancelling = new CompactObserver() {
            private boolean enough;

            @Override
            public void processed(long sourceBytes) {
                enough = sourceBytes > 3_000_000;
            }

            @Override
            public boolean isCancelled() {
                return enough;
            }
        };
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, cancelling)).isEqualTo(new CompactResult.Cancelled());
        assertThat(disk.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.idx", "7.vif");
    }

    @Test
    void rejectsReadOnlyAndBrokenVolumes() throws Exception {
        Volume volume = filled(disk);
        volume.markReadOnly(false, false);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOf(CompactResult.Rejected.class);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT.includingMarkedReadOnly(), NO_OBSERVER))
                .isInstanceOf(CompactResult.Compacted.class);
        assertThat(VACUUM.commit(volume))
                .isInstanceOfSatisfying(
                        CommitResult.Committed.class,
                        done -> assertThat(done.wasReadOnly()).isTrue());
        assertThat(volume.readOnly().has(ReadOnlyCause.MARKED)).isTrue();
        volume.markWritable();
        volume.setDiskLow(true, "the disk is low");
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOf(CompactResult.Compacted.class);
        volume.unmount(true);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isEqualTo(new CompactResult.Unmounted());
        assertThat(disk.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.idx", "7.tombstones", "7.vif");
    }

    @Test
    void doesNotCommitAfterFailedSync() throws Exception {
        AtomicReference<FaultPlan> plan = new AtomicReference<>(FaultPlan.NONE);
        FaultyDisk faulty = new FaultyDisk(disk, call -> plan.get().decide(call));
        Volume volume = filled(faulty);
        VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER);
        plan.set(
                call -> call.kind() == DiskCall.Kind.SYNC ? new Fault.Fail(new IOException("planned"), 0) : Fault.NONE);
        assertThatThrownBy(volume::sync).isInstanceOf(IOException.class);
        plan.set(FaultPlan.NONE);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Rejected.class);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT.includingMarkedReadOnly(), NO_OBSERVER))
                .isInstanceOf(CompactResult.Rejected.class);
        assertThat(VACUUM.cleanup(volume)).isEqualTo(new CleanupResult.Clean());
        assertThat(get(volume, 7)).hasValue(ONE);
    }

    @Test
    void unreadableLiveRecordAbortsUnlessDropRequested() throws Exception {
        Volume volume = filled(disk);
        byte[] dat = bytes(disk, FILES.dat());
        int record = 48; // Header, body of 4 + 3 + 1 + 5, tail of 12, padding.
        int at = 8 + 6 * record + 20; // The data of key 7.
        assertThat(dat[at]).isEqualTo((byte) 'o');
        try (DiskFile file = disk.open(FILES.dat(), Open.READ_WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'x'}), at);
        }
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOfSatisfying(CompactResult.Unreadable.class, corruption -> {
                    assertThat(corruption.keyBits()).isEqualTo(7);
                    assertThat(corruption.detail())
                            .contains("7.dat")
                            .contains("at " + (8 + 6 * record))
                            .contains("checksum");
                });
        assertThat(disk.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.idx", "7.vif");
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.NothingCompacted.class);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT.droppingUnreadable(), NO_OBSERVER))
                .isInstanceOfSatisfying(CompactResult.Compacted.class, done -> {
                    assertThat(done.dropped()).isEqualTo(1);
                    assertThat(done.copied()).isEqualTo(4);
                });
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        assertThat(get(volume, 7)).isEmpty();
        assertThat(get(volume, 8)).hasValue(ONE);
    }

    @Test
    void ignoresCorruptDeadRecords() throws Exception {
        Volume volume = filled(disk);
        try (DiskFile file = disk.open(FILES.dat(), Open.READ_WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'x'}), 8 + 20);
        }
        assertThat(vacuum(volume)).isInstanceOf(CommitResult.Committed.class);
    }

    @Test
    void freeSpaceIsCheckedFirst() throws Exception {
        MemoryDisk small = VacuumFixtures.disk(60_000);
        Volume volume = VacuumFixtures.create(small);
        byte[] data = new byte[1000];
        for (int key = 1; key <= 30; key++) put(volume, key, data);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOfSatisfying(
                        CompactResult.NoSpace.class,
                        none -> assertThat(none.detail()).contains("free bytes"));
        assertThat(small.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.idx", "7.vif");
        assertThat(VACUUM.compact(filled(disk), CompactOptions.DEFAULT.preallocating(2L << 30), NO_OBSERVER))
                .isInstanceOf(CompactResult.NoSpace.class);
    }

    @Test
    void diskFullDuringCopyLeavesVolumeUnchanged() throws Exception {
        for (int write = 1; ; write++) {
            int failing = write;
            int[] writes = {0};
            MemoryDisk memory = VacuumFixtures.disk();
            FaultyDisk faulty = new FaultyDisk(memory, call -> {
                boolean vacuumFile = call.kind() == DiskCall.Kind.WRITE
                        && call.path().toString().contains(".cp");
                return vacuumFile && ++writes[0] == failing
                        ? new Fault.Fail(new DiskFullException(call.path()), 5)
                        : Fault.NONE;
            });
            Volume volume = filled(faulty);
            CompactResult compacted = VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER);
            if (compacted instanceof CompactResult.Compacted) {
                put(volume, 11, TWO);
                CommitResult committed = VACUUM.commit(volume);
                if (committed instanceof CommitResult.Committed) {
                    assertThat(write).isGreaterThan(4);
                    return;
                }
                assertThat(committed).isInstanceOf(CommitResult.NoSpace.class);
            } else {
                assertThat(compacted).isInstanceOf(CompactResult.NoSpace.class);
            }
            assertUnchanged(faulty, volume);
        }
    }

    @Test
    void dropsExpiredRecords() throws Exception {
        VacuumFixtures.Clock clock = new VacuumFixtures.Clock();
        Volume volume = VacuumFixtures.create(disk, FILES, Ttl.parse("1h"), clock);
        put(volume, 1, ONE); // Inherits the volume's TTL of one hour.
        volume.append(draft(2).ttl(Ttl.parse("3h")).lastModified(START_SECONDS).build(), Durability.PROCESS_DEATH);
        volume.append(draft(3).lastModified(START_SECONDS - 7200).build(), Durability.PROCESS_DEATH);
        volume.append(draft(4).lastModified(START_SECONDS + 3600).build(), Durability.PROCESS_DEATH);
        clock.seconds.addAndGet(3599);
        assertThat(copied(volume)).isEqualTo(4);
        clock.seconds.addAndGet(2);
        assertThat(copied(volume)).as("1 and 3 have expired").isEqualTo(2);
        clock.seconds.addAndGet(3600);
        assertThat(copied(volume))
                .as("the TTL of 4 starts at its modification time")
                .isEqualTo(1);
        clock.seconds.addAndGet(3600);
        assertThat(copied(volume)).isZero();
        vacuum(volume);
        assertThat(volume.stats().datBytes()).isEqualTo(8);
    }

    @Test
    void honorsNeedleTtlInVolumeWithoutTtl() throws Exception {
        VacuumFixtures.Clock clock = new VacuumFixtures.Clock();
        Volume volume = VacuumFixtures.create(disk, FILES, Ttl.NONE, clock);
        volume.append(draft(1).ttl(Ttl.parse("5m")).lastModified(START_SECONDS).build(), Durability.PROCESS_DEATH);
        volume.append(draft(2).ttl(Ttl.parse("5m")).build(), Durability.PROCESS_DEATH); // Never expires for readers.
        put(volume, 3, ONE);
        clock.seconds.addAndGet(299);
        assertThat(copied(volume)).isEqualTo(3);
        clock.seconds.addAndGet(1);
        assertThat(copied(volume)).isEqualTo(2);
    }

    private static NeedleDraft.Builder draft(long key) {
        return NeedleDraft.of(new NeedleKey(key), new Cookie(77)).data(ByteBuffer.wrap(ONE));
    }

    private static long copied(Volume volume) throws IOException {
        CompactResult result = VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER);
        VACUUM.cleanup(volume);
        return ((CompactResult.Compacted) result).copied();
    }

    @Test
    void limitsThroughput() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        byte[] data = new byte[10_000];
        for (int key = 1; key <= 100; key++) put(volume, key, data);
        AtomicLong nanos = new AtomicLong();
        Vacuum slow = new Vacuum(nanos::get, nanos::addAndGet);
        slow.compact(volume, CompactOptions.DEFAULT.withRateLimit(100_000), NO_OBSERVER);
        // Everything is read twice: once to copy it and once to verify the copy.
        double seconds = 2.0 * volume.stats().datBytes() / 100_000;
        assertThat(nanos.get() / 1e9).isBetween(seconds - 0.5, seconds + 0.5);
        nanos.set(0);
        slow.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER);
        assertThat(nanos.get()).isZero();
    }

    @Test
    void writesAreBlockedOnlyForTheLastMebibyte() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        byte[] data = new byte[100_000];
        put(volume, 1, data);
        int[] pauses = {0};
        AtomicLong nanos = new AtomicLong();
        Vacuum slow = new Vacuum(nanos::get, pause -> {
            nanos.addAndGet(pause);
            // Completes only if the waiting thread does not hold the write lock.
            Thread writer = Thread.ofPlatform().start(() -> {
                try {
                    if (++pauses[0] <= 5) put(volume, 1000 + pauses[0], data);
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            assertThat(writer.join(Duration.ofSeconds(60))).isTrue();
        });
        slow.compact(volume, CompactOptions.DEFAULT.withRateLimit(2_000_000), NO_OBSERVER);
        for (int key = 2; key <= 30; key++) put(volume, key, data);
        pauses[0] = 0;
        assertThat(slow.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        assertThat(pauses[0]).isGreaterThan(5);
        for (int key = 1; key <= 30; key++) assertThat(get(volume, key)).hasValue(data);
        for (int key = 1001; key <= 1005; key++) assertThat(get(volume, key)).hasValue(data);
    }

    @Test
    void runsOneVacuumAtATimeAndCancelsOnUnmount() throws Exception {
        Volume volume = filled(disk);
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch resume = new CountDownLatch(1);
        AtomicReference<Object> result = new AtomicReference<>();
        CompactObserver waiting = new CompactObserver() {
            @Override
            public void processed(long sourceBytes) {}

            @Override
            public boolean isCancelled() {
                inside.countDown();
                try {
                    if (!resume.await(60, TimeUnit.SECONDS))
                        throw new IllegalStateException("timed out waiting to resume the vacuum");
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
                return false;
            }
        };
        Thread first = Thread.ofPlatform().start(() -> {
            try {
                result.set(VACUUM.compact(volume, CompactOptions.DEFAULT, waiting));
            } catch (IOException e) {
                result.set(e);
            }
        });
        assertThat(inside.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isEqualTo(new CompactResult.AlreadyRunning());
        assertThat(VACUUM.commit(volume)).isEqualTo(new CommitResult.StillRunning());
        put(volume, 50, TWO);
        Thread unmounting = Thread.ofPlatform().start(() -> {
            try {
                volume.unmount(true);
            } catch (IOException e) {
                result.set(e);
            }
        });
        resume.countDown();
        assertThat(first.join(Duration.ofSeconds(60))).isTrue();
        assertThat(unmounting.join(Duration.ofSeconds(60))).isTrue();
        // The compaction had not started copying when key 50 was stored, so it copies six needles unless the unmount
        // wins the race.
        assertThat(result.get()).isIn(new CompactResult.Cancelled(), new CompactResult.Compacted(6, 0, 0, 8 + 6 * 48));
        assertThat(disk.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.idx", "7.vif");
        Volume opened = VacuumFixtures.open(disk);
        assertThat(get(opened, 50)).hasValue(TWO);
        assertThat(opened.append(VacuumFixtures.draft(51, ONE), Durability.PROCESS_DEATH))
                .isInstanceOf(AppendResult.Stored.class);
    }
}
