package dev.kelpfs.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.Iterator;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A batch of items that any number of threads can process cooperatively. Threads that join after all items are claimed
 * return immediately.
 */
final class ParallelWork<T, E extends Exception> {
    private static final Logger LOG = LoggerFactory.getLogger(ParallelWork.class);

    /** Processes one item. */
    @FunctionalInterface
    interface Work<T, E extends Exception> {
        void accept(T item) throws E;
    }

    private final Work<T, E> work;

    /** The unclaimed items. Guarded by {@code this}, as are all fields below. */
    @GuardedBy("this")
    private final Iterator<T> remaining;

    @GuardedBy("this")
    private int running;

    @GuardedBy("this")
    private @Nullable Throwable failure;

    ParallelWork(Collection<T> items, Work<T, E> work) {
        this.remaining = items.iterator();
        this.work = work;
    }

    /**
     * Processes all items on up to {@code helpers} tasks of an executor and on the calling thread, which does all the work
     * if no task can be started. The first failure is rethrown at the end, with any others added as suppressed.
     */
    static <T, E extends Exception> void run(Collection<T> items, Executor threads, int helpers, Work<T, E> work)
            throws E {
        ParallelWork<T, E> shared = new ParallelWork<>(items, work);
        try {
            for (int i = 0; i < Math.min(helpers, items.size() - 1); i++) threads.execute(shared::processItems);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            LOG.debug("no threads available for {} more tasks: {}", items.size(), e.getMessage());
        }
        shared.processItems();
        shared.await();
    }

    /** Processes items until all have been claimed. Never throws; failures are rethrown by {@link #await}. */
    void processItems() {
        while (true) {
            T item;
            synchronized (this) {
                if (!remaining.hasNext()) return;
                item = remaining.next();
                running++;
            }
            @Nullable Throwable thrown = null;
            try {
                work.accept(item);
            } catch (Exception | Error e) {
                thrown = e;
            } finally {
                done(thrown);
            }
        }
    }

    private synchronized void done(@Nullable Throwable thrown) {
        if (failure == null) failure = thrown;
        else if (thrown != null && thrown != failure) failure.addSuppressed(thrown);
        running--;
        notifyAll();
    }

    /** Waits until all threads have finished, then rethrows any failure. Call after {@link #processItems}. */
    @SuppressWarnings("unchecked") // The work throws no checked exception other than E.
    synchronized void await() throws E {
        boolean interrupted = false;
        while (running > 0) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
        if (failure instanceof Error error) throw error;
        if (failure != null) throw (E) failure;
    }
}
