package dev.kelpfs.volume.grpc;

import dev.kelpfs.core.Interrupts;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/**
 * Runs long disk operations that must not be interrupted. Each task gets a platform thread, up to a limit, while the
 * calling virtual thread waits. Thread-safe.
 */
public final class LongTaskThreads {
    private final String taskName;
    private final int maxConcurrent;
    private final Semaphore threads;

    /**
     * Creates a task runner.
     *
     * @param taskName subject and verb for the rejection message, such as {@code "vacuum steps are"}
     */
    public LongTaskThreads(String taskName, int maxConcurrent) {
        this.taskName = taskName;
        this.maxConcurrent = maxConcurrent;
        this.threads = new Semaphore(maxConcurrent);
    }

    /**
     * Runs the work and waits for it to finish.
     *
     * @throws StatusException if too many tasks are running
     */
    public <T> T run(String threadName, Callable<T> work) throws StatusException, IOException {
        acquire();
        // Release the permit before the caller gets the result, because it may start the next task immediately.
        FutureTask<T> task = new FutureTask<>(() -> {
            try {
                return work.call();
            } finally {
                threads.release();
            }
        });
        launch(threadName, task);
        try {
            return Interrupts.deferDuring(task::get);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException disk) throw disk;
            if (e.getCause() instanceof StatusException rejected) throw rejected;
            throw new IllegalStateException(threadName + " failed with an unexpected error", e.getCause());
        }
    }

    /**
     * Starts the work and returns immediately.
     *
     * @param work must not throw
     * @throws StatusException if too many tasks are running
     */
    public void start(String threadName, Runnable work) throws StatusException {
        acquire();
        launch(threadName, () -> {
            try {
                work.run();
            } finally {
                threads.release();
            }
        });
    }

    private void acquire() throws StatusException {
        if (threads.tryAcquire()) return;
        throw Status.RESOURCE_EXHAUSTED
                .withDescription(maxConcurrent + " " + taskName + " running; try again later")
                .asException();
    }

    private void launch(String threadName, Runnable task) {
        try {
            Thread.ofPlatform().name(threadName).daemon().start(task);
        } catch (OutOfMemoryError e) {
            threads.release();
            throw e;
        }
    }
}
