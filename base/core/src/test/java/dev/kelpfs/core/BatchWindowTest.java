package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every batch here takes an hour on the window's clock, so an unwanted delay fails the test by its timeout. */
@Timeout(60)
class BatchWindowTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Ticker hours = () -> nanos.addAndGet(Duration.ofHours(1).toNanos());

    @Test
    void singleCallerIsNeverDelayed() {
        BatchWindow window = new BatchWindow(hours, 1, Duration.ofHours(1));
        for (int i = 0; i < 3; i++) runBatch(window, 1);
    }

    @Test
    void batchWaitsForTheCallersOfThePreviousOne() throws InterruptedException {
        BatchWindow window = new BatchWindow(hours, 1, Duration.ofHours(1));
        runBatch(window, 3);
        window.join();
        window.join();
        Thread next = new Thread(window::beginBatch);
        next.start();
        while (next.getState() != Thread.State.TIMED_WAITING)
            assertThat(next.isAlive()).isTrue();

        window.join();
        next.join();
    }

    @Test
    void callersThatDoNotReturnDelayOneBatchByTheLimit() {
        BatchWindow window = new BatchWindow(hours, 1, Duration.ofMillis(1));
        runBatch(window, 3);
        runBatch(window, 1);
    }

    private static void runBatch(BatchWindow window, int callers) {
        for (int i = 0; i < callers; i++) window.join();
        window.beginBatch();
        window.endBatch();
    }
}
