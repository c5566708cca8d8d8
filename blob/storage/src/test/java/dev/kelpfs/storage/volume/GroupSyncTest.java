package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class GroupSyncTest {
    private static final Ticker FROZEN_CLOCK = () -> 0;

    /** A file whose syncs can be blocked and made to fail. */
    private static final class SyncedFile implements DiskFile {
        final AtomicInteger syncs = new AtomicInteger();
        final CountDownLatch firstSyncStarted = new CountDownLatch(1);
        final CountDownLatch firstSyncReleased = new CountDownLatch(1);
        volatile boolean broken;
        volatile boolean runsOutOfMemory;

        @Override
        public void sync() throws IOException {
            if (syncs.incrementAndGet() == 1) {
                firstSyncStarted.countDown();
                try {
                    firstSyncReleased.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
            if (runsOutOfMemory) throw new OutOfMemoryError("planned");
            if (broken) throw new IOException("planned");
        }

        @Override
        public int read(ByteBuffer target, long offset) {
            return END_OF_FILE;
        }

        @Override
        public int readNow(ByteBuffer target, long offset) {
            return END_OF_FILE;
        }

        @Override
        public void write(ByteBuffer[] sources, long offset) {}

        @Override
        public long size() {
            return 0;
        }

        @Override
        public void truncate(long size) {}

        @Override
        public void close() {}
    }

    private final SyncedFile file = new SyncedFile();

    @Test
    @Timeout(60)
    void failedSyncFailsAllWaitingWrites() {
        file.firstSyncReleased.countDown();
        file.runsOutOfMemory = true;
        GroupSync commit = new GroupSync(file::sync, Runnable::run, FROZEN_CLOCK);
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(commit::await).isInstanceOf(IOException.class).hasMessageContaining("OutOfMemoryError");
        }
    }

    @Test
    void writesDuringSyncShareNextSync() throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            GroupSync commit = new GroupSync(file::sync, threads, FROZEN_CLOCK);
            AtomicInteger requested = new AtomicInteger();
            AtomicInteger completed = new AtomicInteger();
            List<Thread> waiters = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                waiters.add(Thread.ofVirtual().start(() -> {
                    requested.incrementAndGet();
                    try {
                        commit.await();
                        completed.incrementAndGet();
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                }));
                if (i == 0) file.firstSyncStarted.await();
            }
            while (requested.get() < 20 || !waiters.stream().allMatch(GroupSyncTest::isAwaitingSync)) {
                Thread.onSpinWait();
            }
            assertThat(completed).hasValue(0);
            file.firstSyncReleased.countDown();
            for (Thread waiter : waiters) waiter.join();
            assertThat(completed).hasValue(20);
            assertThat(file.syncs).hasValue(2);
        }
    }

    @Test
    void writesAcknowledgedTogetherShareTheNextSync() throws Exception {
        AtomicLong nanos = new AtomicLong();
        // Each clock reading advances time by an hour, so a sync also takes an hour and the next one may be delayed for
        // a very long time.
        Ticker hours = () -> nanos.addAndGet(Duration.ofHours(1).toNanos());
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            GroupSync commit = new GroupSync(file::sync, threads, hours, Duration.ofHours(1));
            Thread first = waiter(commit);
            file.firstSyncStarted.await();
            List<Thread> others = List.of(waiter(commit), waiter(commit));
            while (!others.stream().allMatch(GroupSyncTest::isAwaitingSync)) Thread.onSpinWait();
            file.firstSyncReleased.countDown();
            // Three appends were waiting when the first sync finished. Two are still waiting; their sync starts when
            // another append arrives.
            first.join();
            commit.await();
            for (Thread other : others) other.join();
            assertThat(file.syncs).hasValue(2);
        }
    }

    @Test
    @Timeout(60)
    void syncDelayIsBoundedByPreviousSyncDuration() throws Exception {
        file.firstSyncReleased.countDown();
        AtomicLong nanos = new AtomicLong();
        Ticker tenMillis = () -> nanos.addAndGet(Duration.ofMillis(10).toNanos());
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            GroupSync commit = new GroupSync(file::sync, threads, tenMillis, Duration.ofHours(1));
            List<Thread> writers = new ArrayList<>();
            for (int i = 0; i < 8; i++) writers.add(waiter(commit));
            for (Thread writer : writers) writer.join();
            // The other seven never write again.
            commit.await();
            assertThat(file.syncs.get()).isBetween(2, 9);
        }
    }

    /**
     * Returns whether the thread is waiting for a sync; a thread still waiting for the lock has not requested one yet.
     */
    private static boolean isAwaitingSync(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("awaitUninterruptibly"));
    }

    private static Thread waiter(GroupSync commit) {
        return Thread.ofPlatform().start(() -> {
            try {
                commit.await();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void noWriteIsDurableAfterFailedSync() throws Exception {
        file.firstSyncReleased.countDown();
        file.broken = true;
        GroupSync commit = new GroupSync(file::sync, Runnable::run, FROZEN_CLOCK);
        assertThatThrownBy(commit::await).isInstanceOf(IOException.class).hasMessageContaining("planned");
        file.broken = false;
        assertThatThrownBy(commit::await).isInstanceOf(IOException.class);
        assertThat(file.syncs).hasValue(1);
    }

    @Test
    void syncsOnCallerThreadWhenExecutorRejects() throws Exception {
        file.firstSyncReleased.countDown();
        GroupSync commit = new GroupSync(
                file::sync,
                _ -> {
                    throw new RejectedExecutionException("full");
                },
                FROZEN_CLOCK);
        commit.await();
        commit.await();
        assertThat(file.syncs).hasValue(2);
    }
}
