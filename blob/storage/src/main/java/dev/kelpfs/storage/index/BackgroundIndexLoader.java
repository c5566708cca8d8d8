package dev.kelpfs.storage.index;

import dev.kelpfs.core.Interrupts;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Inserts rows into an index on a background thread, in submission order, while the caller keeps reading the index
 * file. The queue is bounded and its arrays are reused. {@link #submit} and {@link #finish} must be called from a
 * single thread.
 */
final class BackgroundIndexLoader {
    private static final int MAX_QUEUED = 32;

    /** A queued batch of rows. An empty batch signals the end of input. */
    private static final class Batch {
        final long[] keys;
        final long[] entries;
        int count;

        Batch(int capacity) {
            keys = new long[capacity];
            entries = new long[capacity];
        }
    }

    private final NeedleIndex index;
    private final RowBatch.Observer observer;
    private final BlockingQueue<Batch> empty = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final BlockingQueue<Batch> full = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final Thread thread;
    /** The loader thread's failure, if any. Only read by other threads after the loader has terminated. */
    private @Nullable Throwable failure;

    private BackgroundIndexLoader(NeedleIndex index, RowBatch.Observer observer, int maxRows, ThreadFactory threads) {
        this.index = index;
        this.observer = observer;
        for (int i = 0; i < MAX_QUEUED; i++) empty.add(new Batch(maxRows));
        thread = threads.newThread(this::work);
    }

    /**
     * Starts the loader thread.
     *
     * @param observer called for each row on the background thread
     * @return null if memory or threads are exhausted, in which case the caller must do the work itself
     */
    static @Nullable BackgroundIndexLoader start(
            NeedleIndex index, RowBatch.Observer observer, int maxRows, ThreadFactory threads) {
        try {
            BackgroundIndexLoader started = new BackgroundIndexLoader(index, observer, maxRows, threads);
            started.thread.start();
            return started;
        } catch (OutOfMemoryError e) {
            return null;
        }
    }

    /**
     * Queues the rows starting at {@code from}, blocking while the queue is full. The arrays may be reused afterwards.
     */
    void submit(long[] keys, long[] entries, int from, int count) {
        Batch batch = next(empty);
        System.arraycopy(keys, from, batch.keys, 0, count);
        System.arraycopy(entries, from, batch.entries, 0, count);
        batch.count = count;
        full.add(batch);
    }

    /** Waits until all rows are in the index and rethrows any failure. */
    void finish() {
        Batch last = next(empty);
        last.count = 0;
        full.add(last);
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
        if (failure instanceof Error error) throw error;
        if (failure != null) throw new IllegalStateException("failed to load the index", failure);
    }

    private void work() {
        for (Batch batch = next(full); batch.count > 0; batch = next(full)) {
            // After a failure, discard the remaining rows so that the caller does not block.
            if (failure == null) apply(batch);
            empty.add(batch);
        }
    }

    private void apply(Batch batch) {
        try {
            index.applyAll(batch.keys, batch.entries, 0, batch.count, observer);
        } catch (RuntimeException | Error e) {
            failure = e;
        }
    }

    /** Takes the next batch uninterruptibly, because opening a volume cannot be cancelled. */
    private static Batch next(BlockingQueue<Batch> from) {
        return Interrupts.deferDuring(from::take);
    }
}
