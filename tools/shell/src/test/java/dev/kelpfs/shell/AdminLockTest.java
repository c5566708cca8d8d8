package dev.kelpfs.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.AdminLock;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the admin lock's lease, with the clock and sleeps controlled by the test. */
class AdminLockTest {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;

    private final AtomicLong nowNanos = new AtomicLong(5);
    private final Semaphore waits = new Semaphore(0);
    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            return nowNanos.get();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            waits.acquire();
        }
    };

    private void advance(int seconds) {
        nowNanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    /** Wakes the renewal thread once and waits for its lease request. */
    private void triggerRenewal(FakeCluster cluster, int expectedRequests) throws InterruptedException {
        waits.release();
        Await.until(
                "the lease has been requested " + expectedRequests + " times",
                TIMEOUT,
                () -> cluster.master.messages.size() == expectedRequests);
    }

    @Test
    void heldOnlyWhileRenewed() throws Exception {
        try (FakeCluster cluster = new FakeCluster();
                AdminLock lock = new AdminLock(cluster.masters(), "10.0.0.9", ticker)) {
            lock.acquire(line -> {});
            assertThat(lock.isHeld()).isTrue();
            advance(4);
            lock.setActivity("volume.vacuum");
            triggerRenewal(cluster, 2);
            assertThat(cluster.master.messages).containsExactly("", "volume.vacuum");
            advance(9);
            // The response to the renewal may not have arrived yet.
            Await.until("held 13 s after acquisition and 9 s after renewal", TIMEOUT, lock::isHeld);

            cluster.master.otherHolder = "10.0.0.1";
            cluster.master.rejections.set(Integer.MAX_VALUE);
            triggerRenewal(cluster, 3);
            Await.until("the lock is lost", TIMEOUT, lock::isLost);
            assertThat(lock.confirm()).isFalse();

            // Another client may have changed the cluster since, so the lock must not be silently reacquired.
            cluster.master.otherHolder = "";
            waits.release(3);
            Await.until("all wake-ups are consumed", TIMEOUT, () -> waits.availablePermits() == 0);
            assertThat(cluster.master.messages).hasSize(3);
            assertThat(lock.isHeld()).isFalse();
        }
    }

    /** The upper half of the token shows whether another client held the lock in between. */
    @Test
    void renewsExpiredLeaseUnlessAnotherClientHeldLock() throws Exception {
        try (FakeCluster cluster = new FakeCluster();
                AdminLock lock = new AdminLock(cluster.masters(), "10.0.0.9", ticker)) {
            cluster.master.token.set(5L << 32 | 1);
            lock.acquire(line -> {});
            advance(8);
            cluster.master.token.set(5L << 32 | 2);
            assertThat(lock.confirm()).isTrue();
            assertThat(cluster.master.messages)
                    .as("renewed, because two seconds is too short for a change")
                    .hasSize(2);
            advance(3600);
            cluster.master.token.set(5L << 32 | 3);
            assertThat(lock.isHeld()).isFalse();
            assertThat(lock.confirm()).isTrue();
            assertThat(lock.isHeld()).isTrue();

            advance(11);
            cluster.master.token.set(6L << 32 | 4);
            assertThat(lock.confirm()).isFalse();
            assertThat(lock.isLost()).isTrue();
            assertThat(cluster.master.releases).as("the late lease is released").hasValue(1);
            lock.acquire(line -> {});
            assertThat(lock.confirm()).isTrue();
        }
    }
}
