package dev.kelpfs.storage;

import java.util.Collection;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A pool of platform threads for blocking I/O on one disk. Both the pool and its queue are bounded; when both are full,
 * new tasks are rejected with {@link RejectedExecutionException}. Idle threads time out.
 */
final class DiskThreads implements Executor, AutoCloseable {
    private static final int IDLE_SECONDS = 10;
    private static final int CLOSE_SECONDS = 60;

    private final ThreadPoolExecutor pool;
    private final int threads;

    DiskThreads(String name, int threads, int queue) {
        this(
                threads,
                queue,
                Thread.ofPlatform().name(name + "-", 0).daemon(true).factory());
    }

    DiskThreads(int threads, int queue, ThreadFactory factory) {
        this.threads = threads;
        pool = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(queue), factory);
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable work) {
        pool.execute(work);
    }

    /**
     * Processes the items in parallel and returns when all are done. The calling thread participates, and does all the
     * work if no other thread is available. If one item fails, the others are still processed and the first exception
     * is thrown at the end.
     */
    <T> void forEach(Collection<T> items, Consumer<T> work) {
        ParallelWork.run(items, pool, threads, work::accept);
    }

    /** Stops accepting tasks and waits for those in progress. */
    @Override
    public void close() {
        pool.shutdown();
        try {
            if (!pool.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) pool.shutdownNow();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
