package dev.kelpfs.storage.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how many threads are used to load an index. */
class IndexReplayTest {
    @Test
    void largeIndexUsesSecondThreadIfAvailable() {
        assertThat(IndexReplay.acquirePermits(new Semaphore(2), 1_000_000)).isEqualTo(2);
        assertThat(IndexReplay.acquirePermits(new Semaphore(1), 1_000_000)).isEqualTo(1);
        assertThat(IndexReplay.acquirePermits(new Semaphore(2), 1_000)).isEqualTo(1);
    }

    @Test
    @Timeout(60)
    void doesNotTakeSecondThreadWhileAnotherLoadWaits() throws InterruptedException {
        Semaphore free = new Semaphore(2);
        // Requests more permits than exist, so that it blocks even though some are free.
        Thread waiting = Thread.ofPlatform().start(() -> free.acquireUninterruptibly(3));
        while (!free.hasQueuedThreads()) Thread.onSpinWait();
        assertThat(IndexReplay.acquirePermits(free, 1_000_000)).isEqualTo(1);
        free.release(2);
        waiting.join();
    }
}
