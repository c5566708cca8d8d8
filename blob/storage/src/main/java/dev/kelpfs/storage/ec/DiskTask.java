package dev.kelpfs.storage.ec;

import dev.kelpfs.core.Interrupts;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;

/**
 * Offloads blocking disk work from virtual threads to the disk's thread pool, because a virtual thread that waits for a
 * disk blocks its carrier thread.
 */
final class DiskTask {
    private DiskTask() {}

    /**
     * Runs the work and waits for its result.
     *
     * @throws IOException if the work fails or the disk's queue is full
     */
    static <T> T run(Executor diskThreads, Callable<T> work) throws IOException {
        FutureTask<T> task = new FutureTask<>(work);
        if (Thread.currentThread().isVirtual()) {
            try {
                diskThreads.execute(task);
            } catch (RejectedExecutionException e) {
                throw new IOException("disk queue is full; retry shortly", e);
            }
        } else {
            task.run();
        }
        try {
            return Interrupts.deferDuring(task::get);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) throw io;
            throw new IllegalStateException("unexpected error during read", e.getCause());
        }
    }
}
