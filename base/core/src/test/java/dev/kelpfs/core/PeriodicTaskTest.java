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
    private static final Duration PAUSE = Duration.ofHours(1);

    /** Released by the test to end a sleep. */
    private final Semaphore ended = new Semaphore(0);
    private final BlockingQueue<Duration> begun = new LinkedBlockingQueue<>();
    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            begun.add(time);
            ended.acquire();
        }
    };

    private PeriodicTask task = task(() -> { });

    private PeriodicTask task(PeriodicTask.Action action) {
        task = new PeriodicTask("testing", Thread::new, ticker, PAUSE, action);
        return task;
    }

    @AfterEach
    void close() {
        task.close();
    }

    @Test
    void hasOneTurnAfterEachPause() throws Exception {
        AtomicInteger turns = new AtomicInteger();
        task(turns::incrementAndGet).start();
        for (int i = 0; i < 3; i++) {
            assertThat(begun.take()).isEqualTo(PAUSE);
            assertThat(turns).hasValue(i);
            ended.release();
        }
        begun.take();
        assertThat(turns).hasValue(3);
    }

    @Test
    void canBeginWithATurn() throws Exception {
        AtomicInteger turns = new AtomicInteger();
        task(turns::incrementAndGet).startAtOnce();
        begun.take();
        assertThat(turns).hasValue(1);
    }

    @Test
    void goesOnAfterFailures() throws Exception {
        AtomicInteger turns = new AtomicInteger();
        task(() -> {
            switch (turns.incrementAndGet()) {
                case 1 -> throw new IOException("away");
                case 2 -> throw new StackOverflowError("a deep directory");
                default -> throw new IllegalStateException("a bug");
            }
        }).start();
        ended.release(4);
        for (int i = 0; i < 5; i++) begun.take();
        assertThat(turns).hasValue(4);
    }

    @Test
    void closeInterruptsTheActionAndWaitsForItsEnd() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        AtomicInteger cleaned = new AtomicInteger();
        task(() -> {
            running.countDown();
            try {
                new CountDownLatch(1).await();
            } finally {
                cleaned.incrementAndGet();
            }
        }).startAtOnce();
        running.await();
        task.close();
        assertThat(cleaned).hasValue(1);
        assertThat(begun).as("no run after close").isEmpty();
    }

    @Test
    void endsAlthoughTheActionHidesTheInterrupt() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        AtomicInteger turns = new AtomicInteger();
        task(() -> {
            turns.incrementAndGet();
            running.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException hidden) {
                // Swallow the interrupt, as a library might.
            }
        }).startAtOnce();
        running.await();
        task.close();
        assertThat(turns).hasValue(1);
        assertThat(begun).isEmpty();
    }

    @Test
    void withoutInterruptsTheLastTurnComesToItsEnd() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        AtomicInteger complete = new AtomicInteger();
        task(() -> {
            running.countDown();
            while (!task.isClosed()) Thread.onSpinWait();
            if (!Thread.currentThread().isInterrupted()) complete.incrementAndGet();
        }).withoutInterrupts().startAtOnce();
        running.await();
        task.close();
        assertThat(complete).hasValue(1);
        assertThat(begun).isEmpty();
    }

    @Test
    void withoutInterruptsAPauseEndsAtOnceAllTheSame() throws Exception {
        AtomicInteger turns = new AtomicInteger();
        task(turns::incrementAndGet).withoutInterrupts().start();
        begun.take();
        task.close();
        assertThat(turns).hasValue(0);
    }

    @Test
    void canBeClosedBeforeItHasStarted() {
        task.close();
    }
}
