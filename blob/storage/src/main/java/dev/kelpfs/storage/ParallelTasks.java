package dev.kelpfs.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/** Processes items in parallel, with one thread per item. */
final class ParallelTasks {
    private ParallelTasks() {}

    /** Processes one item. */
    @FunctionalInterface
    interface Work<T> {
        void on(T item) throws IOException;
    }

    /**
     * Processes all items and waits for completion. If a thread cannot be started for an item, the calling thread
     * processes that item. The first failure is rethrown, with any others added as suppressed.
     *
     * @throws IOException if a task threw it, or this thread was interrupted while waiting
     */
    static <T> void run(List<T> items, ThreadFactory threads, Work<T> work) throws IOException {
        List<Throwable> failures = new ArrayList<>();
        List<Thread> started = new ArrayList<>();
        for (T item : items) {
            Runnable task = () -> {
                try {
                    work.on(item);
                } catch (IOException | RuntimeException | Error e) {
                    synchronized (failures) {
                        failures.add(e);
                    }
                }
            };
            try {
                Thread thread = threads.newThread(task);
                thread.start();
                started.add(thread);
            } catch (OutOfMemoryError e) {
                task.run();
            }
        }
        for (Thread thread : started) join(thread);
        rethrow(failures);
    }

    private static void join(Thread thread) throws IOException {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while loading volumes", e);
        }
    }

    private static void rethrow(List<Throwable> failures) throws IOException {
        if (failures.isEmpty()) return;
        Throwable first = failures.getFirst();
        for (Throwable other : failures) {
            if (other != first) first.addSuppressed(other);
        }
        switch (first) {
            case IOException failed -> throw failed;
            case RuntimeException failed -> throw failed;
            case Error failed -> throw failed;
            default -> throw new IllegalStateException(first);
        }
    }
}
