package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests parallel work when threads cannot be started and when a task throws. */
@Timeout(60)
class ParallelWorkTest {
    private static final List<Integer> ITEMS = IntStream.range(0, 20).boxed().toList();

    private final Queue<Integer> done = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void completesWorkWhenThreadsCannotStart(int startableThreads) {
        try (DiskThreads threads = new DiskThreads(4, 4, new LimitedThreadFactory(startableThreads))) {
            threads.forEach(ITEMS, done::add);
        }
        assertThat(done).containsExactlyInAnyOrderElementsOf(ITEMS);
    }

    @Test
    void throwsFailureAfterAllTasksFinish() {
        Thread caller = Thread.currentThread();
        CountDownLatch helping = new CountDownLatch(1);
        CountDownLatch thrown = new CountDownLatch(1);
        Error error = new OutOfMemoryError("planned");
        try (DiskThreads threads = new DiskThreads("test", 1, 4)) {
            Throwable caught = catchThrowable(() -> threads.forEach(ITEMS, item -> {
                done.add(item);
                if (Thread.currentThread() != caller) {
                    helping.countDown();
                    // Still running after the caller has failed.
                    await(thrown);
                } else if (thrown.getCount() > 0) {
                    await(helping);
                    thrown.countDown();
                    throw error;
                }
            }));
            assertThat(caught).isSameAs(error);
            assertThat(done).containsExactlyInAnyOrderElementsOf(ITEMS);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 20})
    void processesEveryDirectoryAndReportsAllFailures(int startableThreads) {
        LimitedThreadFactory threads = new LimitedThreadFactory(startableThreads);
        Throwable caught = catchThrowable(
                () -> ParallelWork.run(ITEMS, task -> threads.newThread(task).start(), ITEMS.size(), item -> {
                    done.add(item);
                    if (item == 3) throw new IOException("3");
                    if (item == 4) throw new IllegalStateException("4");
                    if (item == 5) throw new OutOfMemoryError("5");
                }));
        assertThat(done).containsExactlyInAnyOrderElementsOf(ITEMS);
        assertThat(caught.getSuppressed()).hasSize(2);
        assertThat(caught.getMessage()
                        + caught.getSuppressed()[0].getMessage()
                        + caught.getSuppressed()[1].getMessage())
                .matches("[345]{3}")
                .contains("3", "4", "5");
    }
}
