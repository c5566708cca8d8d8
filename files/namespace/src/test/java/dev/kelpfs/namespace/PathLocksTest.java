package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PathLocksTest {
    private static final int WRITERS = 8;

    private final PathLocks locks = new PathLocks(Await.MAX_TIMEOUT);
    private final Queue<Thread> writers = new ConcurrentLinkedQueue<>();
    private final CyclicBarrier allSeeMissingDirectory = new CyclicBarrier(WRITERS);
    private final CyclicBarrier allOthersWrite = new CyclicBarrier(WRITERS - 1);
    private final AtomicBoolean exists = new AtomicBoolean();

    /** One writer creates the directory. When the others retry, they no longer need its lock. */
    @Test
    void firstWritersWaitForDirectoryCreatorButNotEachOther() throws Exception {
        List<Future<EntryPath>> written = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            for (int i = 0; i < WRITERS; i++) {
                EntryPath file = EntryPath.parse("/new/" + i);
                written.add(threads.submit(() -> locks.run(List.of(PathLocks.key(file)), held -> write(file, held))));
            }
            for (Future<EntryPath> each : written) each.get(60, TimeUnit.SECONDS);
        }
        assertThat(exists).isTrue();
    }

    private EntryPath write(EntryPath file, PathLocks.Held held) {
        Thread writer = Thread.currentThread();
        if (!writers.contains(writer)) {
            writers.add(writer);
            awaitBarrier(allSeeMissingDirectory);
            held.require(file.parent());
        }
        if (exists.get()) {
            // Passes only if all the other writers are in here concurrently.
            awaitBarrier(allOthersWrite);
            return file;
        }
        held.require(file.parent());
        try {
            Await.until(
                    "the other writers are blocked",
                    Await.MAX_TIMEOUT,
                    () -> writers.stream()
                            .allMatch(each -> each == writer || each.getState() == Thread.State.TIMED_WAITING));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        exists.set(true);
        return file;
    }

    private static void awaitBarrier(CyclicBarrier barrier) {
        try {
            barrier.await(60, TimeUnit.SECONDS);
        } catch (Exception failure) {
            throw new IllegalStateException("the other writers are blocked on a lock", failure);
        }
    }
}
