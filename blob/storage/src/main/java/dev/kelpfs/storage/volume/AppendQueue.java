package dev.kelpfs.storage.volume;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A queue of appends waiting for one volume's write lock. At most one thread from the disk's pool drains the queue,
 * running one batch per lock acquisition, so that a busy volume never monopolizes the pool.
 */
final class AppendQueue {
    static final int CAPACITY = 1024;

    private static final int BATCH_SIZE = 128;

    private record Task<T>(DiskWork<T> work, CompletableFuture<T> result) {
        void run() {
            try {
                result.complete(work.run());
            } catch (Throwable e) {
                // Includes OutOfMemoryError: the waiting caller must see the failure, and later tasks must still run.
                result.completeExceptionally(e);
            }
        }
    }

    private final WriteLock writeLock;
    private final Executor diskThreads;

    // Modified only while synchronized on this; any thread may check for emptiness.
    private final ArrayDeque<Task<?>> waiting = new ArrayDeque<>();
    private volatile boolean draining;

    AppendQueue(WriteLock writeLock, Executor diskThreads) {
        this.writeLock = writeLock;
        this.diskThreads = diskThreads;
    }

    /**
     * Runs the work under the write lock on a disk thread and waits for it.
     *
     * @return the result, or empty if the queue is full
     * @throws IOException if the work throws it
     */
    <T> Optional<T> call(DiskWork<T> work) throws IOException {
        Task<T> task = new Task<>(work, new CompletableFuture<>());
        if (!add(task, this::schedule)) return Optional.empty();
        try {
            return Optional.of(task.result.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) throw cause;
            if (e.getCause() instanceof RuntimeException cause) throw cause;
            if (e.getCause() instanceof Error cause) throw cause;
            throw e;
        }
    }

    /**
     * Like {@link #call}, but never blocks.
     *
     * @return completed on a disk thread; empty if the queue is full
     */
    <T> Optional<CompletableFuture<T>> submit(DiskWork<T> work) {
        Task<T> task = new Task<>(work, new CompletableFuture<>());
        return add(task, this::scheduleWithoutBlocking) ? Optional.of(task.result) : Optional.empty();
    }

    private boolean add(Task<?> task, Runnable startDraining) {
        boolean first;
        synchronized (this) {
            if (waiting.size() >= CAPACITY) return false;
            waiting.add(task);
            first = !draining;
            draining = true;
        }
        if (first) startDraining.run();
        return true;
    }

    /** Returns whether the queue is being drained, in which case new appends should be queued to preserve order. */
    boolean isBusy() {
        return draining;
    }

    private void drain() {
        writeLock.lock();
        try {
            for (int i = 0; i < BATCH_SIZE; i++) {
                Task<?> task = next();
                if (task == null) return;
                task.run();
                // Threads waiting directly for the lock (a vacuum or an unmount) take priority over the rest of the
                // batch.
                if (writeLock.hasWaiters()) break;
            }
        } finally {
            writeLock.unlock();
        }
        schedule();
    }

    private synchronized @Nullable Task<?> next() {
        Task<?> task = waiting.poll();
        if (task == null) draining = false;
        return task;
    }

    // Schedule the next batch behind other volumes' tasks. If the pool rejects it, run it on this thread.
    private void schedule() {
        try {
            diskThreads.execute(this::drain);
        } catch (RejectedExecutionException e) {
            drain();
        }
    }

    // At most one such thread exists per volume.
    private void scheduleWithoutBlocking() {
        try {
            diskThreads.execute(this::drain);
        } catch (RejectedExecutionException e) {
            Thread.ofPlatform().name("kelp-append").daemon().start(this::drain);
        }
    }
}
