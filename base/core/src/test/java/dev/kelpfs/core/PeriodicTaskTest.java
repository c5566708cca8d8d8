package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
    private static final Duration INTERVAL = Duration.ofHours(1);

    /** Released by the test to end a sleep. */
    private final Semaphore wakeUps = new Semaphore(0);

    private final BlockingQueue<Duration> sleeps = new LinkedBlockingQueue<>();
    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            sleeps.add(time);
            wakeUps.acquire();
        }
    };

    private PeriodicTask task = task(() -> {});

    private PeriodicTask task(PeriodicTask.Action action) {
        task = new PeriodicTask("testing", Thread::new, ticker, INTERVAL, action);
        return task;
    }

    @AfterEach
    void close() {
        task.close();
    }

    @Test
    void runsOnceAfterEachInterval() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        task(runs::incrementAndGet).start();
        for (int i = 0; i < 3; i++) {
            assertThat(sleeps.take()).isEqualTo(INTERVAL);
            assertThat(runs).hasValue(i);
            wakeUps.release();
        }
        sleeps.take();
        assertThat(runs).hasValue(3);
    }

    @Test
    void canRunImmediately() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        task(runs::incrementAndGet).startImmediately();
        sleeps.take();
        assertThat(runs).hasValue(1);
    }

    @Test
    void continuesAfterFailures() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        task(() -> {
                    switch (runs.incrementAndGet()) {
                        case 1 -> throw new IOException("away");
                        case 2 -> throw new StackOverflowError("a deep directory");
                        default -> throw new IllegalStateException("a bug");
                    }
                })
                .start();
        wakeUps.release(4);
        for (int i = 0; i < 5; i++) sleeps.take();
        assertThat(runs).hasValue(4);
    }

    @Test
    void closeInterruptsAndAwaitsAction() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        AtomicInteger cleaned = new AtomicInteger();
        task(() -> {
                    running.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } finally {
                        cleaned.incrementAndGet();
                    }
                })
                .startImmediately();
        running.await();
        task.close();
        assertThat(cleaned).hasValue(1);
        assertThat(sleeps).as("no run after close").isEmpty();
    }

    @Test
    void stopsWhenActionSwallowsInterrupt() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        AtomicInteger runs = new AtomicInteger();
        task(() -> {
                    runs.incrementAndGet();
                    running.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        // Swallow the interrupt, as a library might.
                    }
                })
                .startImmediately();
        running.await();
        task.close();
        assertThat(runs).hasValue(1);
        assertThat(sleeps).isEmpty();
    }

    @Test
    void withoutInterruptsLetsLastRunFinish() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        AtomicInteger complete = new AtomicInteger();
        task(() -> {
                    running.countDown();
                    while (!task.isClosed()) Thread.onSpinWait();
                    if (!Thread.currentThread().isInterrupted()) complete.incrementAndGet();
                })
                .withoutInterrupts()
                .startImmediately();
        running.await();
        task.close();
        assertThat(complete).hasValue(1);
        assertThat(sleeps).isEmpty();
    }

    @Test
    void withoutInterruptsStillCancelsSleep() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        task(runs::incrementAndGet).withoutInterrupts().start();
        sleeps.take();
        task.close();
        assertThat(runs).hasValue(0);
    }

    @Test
    void canCloseBeforeStart() {
        task.close();
    }
}
