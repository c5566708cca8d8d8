package dev.kelpfs.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.Iterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A batch of items that any number of threads can process cooperatively. Threads that join after all items are claimed
 * return immediately.
 */
final class ParallelWork<T> {
    private final Consumer<T> work;

    /** The unclaimed items. Guarded by {@code this}, as are all fields below. */
    @GuardedBy("this")
    private final Iterator<T> remaining;

    @GuardedBy("this")
    private int running;

    @GuardedBy("this")
    private @Nullable Throwable failure;

    ParallelWork(Collection<T> items, Consumer<T> work) {
        this.remaining = items.iterator();
        this.work = work;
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
            } catch (RuntimeException | Error e) {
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
    synchronized void await() {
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
        if (failure instanceof RuntimeException exception) throw exception;
    }
}
