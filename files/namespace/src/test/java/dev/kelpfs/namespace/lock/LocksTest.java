package dev.kelpfs.namespace.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.lock.FileLocks.Result;
import dev.kelpfs.namespace.lock.NamedLocks.LockRejectedException;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.wire.filer.Lock;
import dev.kelpfs.wire.filer.PosixLockRange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LocksTest {
    private static final int READ = 1;
    private static final int WRITE = 2;

    private final MemoryStore store = new MemoryStore();
    private final AtomicLong seconds = new AtomicLong(1_800_000_000);

    @Test
    void namedLockSurvivesRestart() throws Exception {
        Lock first = open().lock("l", Duration.ofSeconds(20), "me", "");
        NamedLocks restarted = open();
        assertThat(restarted.owner("l")).contains("me");
        assertThatThrownBy(() -> restarted.lock("l", Duration.ofSeconds(20), "you", ""))
                .isInstanceOf(LockRejectedException.class)
                .hasMessageContaining("lock already owned by me");
        Lock renewed = restarted.lock("l", Duration.ofSeconds(20), "me", first.getRenewToken());
        assertThat(renewed.getGeneration()).isEqualTo(first.getGeneration());
        assertThatThrownBy(() -> restarted.unlock("l", first.getRenewToken()))
                .isInstanceOf(LockRejectedException.class);

        seconds.addAndGet(21);
        assertThat(restarted.owner("l")).isEmpty();
        assertThat(open().lock("l", Duration.ofSeconds(20), "you", "").getGeneration())
                .isGreaterThan(first.getGeneration());
    }

    @Test
    void honorsLockFromAnotherFiler() throws Exception {
        Lock theirs = Lock.newBuilder()
                .setName("l")
                .setOwner("me")
                .setRenewToken("t")
                .setGeneration(7)
                .setSeq(3)
                .setExpiredAtNs(Duration.ofSeconds(seconds.get() + 20).toNanos())
                .build();
        NamedLocks locks = open();
        locks.takeOver(List.of(
                theirs,
                theirs.toBuilder().setOwner("older").setSeq(2).build(),
                theirs.toBuilder().setName("expired").setExpiredAtNs(1).build()));

        assertThat(locks.owner("expired")).isEmpty();
        assertThatThrownBy(() -> open().lock("l", Duration.ofSeconds(20), "you", ""))
                .isInstanceOf(LockRejectedException.class)
                .hasMessageContaining("lock already owned by me");
        assertThat(locks.lock("l", Duration.ofSeconds(20), "me", "t").getGeneration())
                .isEqualTo(7);
        assertThat(open().lock("other", Duration.ofSeconds(20), "you", "").getGeneration())
                .isEqualTo(8);

        locks.released(theirs);
        assertThat(locks.owner("l")).as("renewed locally in the meantime").contains("me");
        locks.released(theirs.toBuilder().setSeq(9).build());
        assertThat(locks.owner("l")).isEmpty();
    }

    private NamedLocks open() throws IOException {
        InstantSource clock = () -> Instant.ofEpochSecond(seconds.get());
        return new NamedLocks(ChangeLog.open(store, clock, new Random(1)), clock, new Random());
    }

    @Test
    void splitsAndMergesRanges() {
        FileLocks locks = started();
        assertThat(locks.lock("f", range(1, WRITE, 0, 9))).isInstanceOf(Result.Granted.class);
        assertThat(locks.lock("f", range(2, READ, 9, 20))).isInstanceOf(Result.Conflict.class);
        locks.unlock("f", range(1, WRITE, 3, 4));
        assertThat(locks.lock("f", range(2, WRITE, 3, 4))).isInstanceOf(Result.Granted.class);
        assertThat(locks.conflict("f", range(2, READ, 0, 2))).contains(range(1, WRITE, 0, 2));
        assertThat(locks.conflict("f", range(2, READ, 5, -1))).contains(range(1, WRITE, 5, 9));

        locks.unlock("f", range(2, WRITE, 0, -1));
        locks.lock("f", range(1, WRITE, 3, 4));
        assertThat(locks.conflict("f", range(2, READ, 0, 0)))
                .as("the ranges are merged again")
                .contains(range(1, WRITE, 0, 9));
        locks.release("f", range(1, WRITE, 0, 0));
        assertThat(locks.conflict("f", range(2, WRITE, 0, -1))).isEmpty();
    }

    @Test
    void expiresIdleSessionsAndAllowsReclaimAfterRestart() {
        FileLocks locks = new FileLocks(ticker());
        assertThat(locks.lock("f", range(1, WRITE, 0, 9))).isInstanceOf(Result.RetryLater.class);
        locks.restore("f", 2, List.of(range(2, WRITE, 0, 9)));
        seconds.addAndGet(10);
        assertThat(locks.lock("f", range(1, WRITE, 0, 9))).isInstanceOf(Result.Conflict.class);
        seconds.addAndGet(15);
        assertThat(locks.lock("f", range(1, WRITE, 0, 9))).isInstanceOf(Result.Granted.class);
    }

    @Test
    void lockExpiresIfItsClientDiesBeforeTheFirstKeepAlive() {
        FileLocks locks = started();
        locks.lock("f", range(1, WRITE, 0, 9));

        seconds.addAndGet(15);

        assertThat(locks.lock("f", range(2, WRITE, 0, 9))).isInstanceOf(Result.Granted.class);
    }

    @Test
    void successorHasAGracePeriodOnlyIfLocksWereHeld() throws IOException {
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        FileLockTable first = new FileLockTable(log, new StoredLeases(log), ticker(), 1, ticker().nanos());
        FileLockTable rival = new FileLockTable(log, new StoredLeases(log), ticker(), 2, ticker().nanos());
        assertThat(lock(first, 1)).containsInstanceOf(Result.Granted.class);
        assertThat(lock(rival, 2)).isEmpty();
        seconds.addAndGet(5);
        first.unmarkIfIdle();

        FileLockTable second = new FileLockTable(log, new StoredLeases(log), ticker(), 3, ticker().nanos());
        assertThat(lock(second, 2)).containsInstanceOf(Result.RetryLater.class);
        seconds.addAndGet(10);
        second.unmarkIfIdle();

        assertThat(lock(new FileLockTable(log, new StoredLeases(log), ticker(), 4, ticker().nanos()), 2))
                .containsInstanceOf(Result.Granted.class);
    }

    @Test
    void expiredLeaseRecoversOnlyUntilAnotherLockIsGranted() {
        FileLocks locks = started();
        locks.startLease(1);
        locks.lock("f", range(1, WRITE, 0, 9));
        seconds.addAndGet(15);
        assertThat(locks.conflict("f", range(2, WRITE, 0, 9))).isEmpty();
        locks.restore("f", 1, List.of(range(1, WRITE, 0, 9)));
        assertThat(locks.renewLease(1, 1)).isTrue();
        assertThat(locks.lock("g", range(2, WRITE, 0, 9))).isInstanceOf(Result.Granted.class);
        assertThat(locks.renewLease(1, 1)).isTrue();

        seconds.addAndGet(15);
        assertThat(locks.lock("f", range(2, WRITE, 0, 9))).isInstanceOf(Result.Granted.class);
        assertThat(locks.renewLease(1, 1)).isFalse();
    }

    @Test
    void successorRevokesLeasesThatHaveNotReclaimedAllFiles() throws IOException {
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        StoredLeases leases = new StoredLeases(log);
        new FileLockTable(log, leases, ticker(), 1, ticker().nanos())
                .use(true, locks -> locks.startLease(1) && locks.startLease(2));

        FileLockTable successor = new FileLockTable(log, leases, ticker(), 2, ticker().nanos());
        successor.use(true, locks -> {
            locks.restore("whole", 1, List.of(range(1, WRITE, 0, 9)));
            locks.restore("half", 2, List.of(range(2, WRITE, 0, 9)));
            return locks.renewLease(1, 1) && locks.renewLease(2, 2);
        });
        seconds.addAndGet(10);
        assertThat(lock(successor, 3)).containsInstanceOf(Result.Granted.class);

        assertThat(leases.read()).containsExactly(1L);
        assertThatThrownBy(() -> leases.commit(log.begin(), 2)).isInstanceOf(StoredLeases.LeaseLostException.class);
    }

    private static Optional<Result> lock(FileLockTable table, long session) throws IOException {
        return table.use(true, locks -> locks.lock("f", range(session, WRITE, 0, 9)));
    }

    private FileLocks started() {
        FileLocks locks = new FileLocks(ticker());
        seconds.addAndGet(10);
        return locks;
    }

    private Ticker ticker() {
        return () -> Duration.ofSeconds(seconds.get()).toNanos();
    }

    private static PosixLockRange range(long session, int type, long start, long end) {
        return PosixLockRange.newBuilder()
                .setSid(session)
                .setOwner(1)
                .setType(type)
                .setStart(start)
                .setEnd(end)
                .build();
    }
}
