package dev.kelpfs.storage.index;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Inserts rows into an index in order on a background thread while the caller reads more. The queue is bounded and its
 * arrays are reused. {@link #submit} and {@link #finish} must be called from a single thread.
 */
final class BackgroundIndexLoader {
    private static final int MAX_QUEUED = 32;

    /** A queued batch of rows. An empty batch marks the end. */
    private static final class Load {
        final long[] keys;
        final long[] entries;
        int count;

        Load(int most) {
            keys = new long[most];
            entries = new long[most];
        }
    }

    private final NeedleIndex index;
    private final RowBatch.Observer observer;
    private final BlockingQueue<Load> empty = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final BlockingQueue<Load> full = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final Thread thread;
    /** Written by the background thread; read by others after it has terminated. */
    private @Nullable Throwable failure;

    private BackgroundIndexLoader(NeedleIndex index, RowBatch.Observer observer, int mostRows, ThreadFactory threads) {
        this.index = index;
        this.observer = observer;
        for (int i = 0; i < MAX_QUEUED; i++) empty.add(new Load(mostRows));
        thread = threads.newThread(this::work);
    }

    /**
     * Starts the loader thread.
     *
     * @param observer called for each row on the background thread
     * @return null if memory or threads are exhausted, in which case the caller must do the work itself
     */
    static @Nullable BackgroundIndexLoader start(NeedleIndex index, RowBatch.Observer observer, int mostRows, ThreadFactory threads) {
        try {
            BackgroundIndexLoader started = new BackgroundIndexLoader(index, observer, mostRows, threads);
            started.thread.start();
            return started;
        } catch (OutOfMemoryError none) {
            return null;
        }
    }

    /**
     * Queues the rows starting at {@code from}, blocking while the queue is full. The arrays may be reused afterwards.
     */
    void take(long[] keys, long[] entries, int from, int count) {
        Load load = next(empty);
        System.arraycopy(keys, from, load.keys, 0, count);
        System.arraycopy(entries, from, load.entries, 0, count);
        load.count = count;
        full.add(load);
    }

    /** Waits until all rows are in the index and rethrows any failure. */
    void finish() {
        Load last = next(empty);
        last.count = 0;
        full.add(last);
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
        if (failure instanceof Error error) throw error;
        if (failure != null) throw new IllegalStateException("failed to load the index", failure);
    }

    private void work() {
        for (Load load = next(full); load.count > 0; load = next(full)) {
            // After a failure, discard the remaining rows so that the caller does not block.
            if (failure == null) apply(load);
            empty.add(load);
        }
    }

    private void apply(Load load) {
        try {
            index.applyAll(load.keys, load.entries, 0, load.count, observer);
        } catch (RuntimeException | Error failed) {
            failure = failed;
        }
    }

    /** Opening a volume cannot be cancelled, so interrupts are deferred until it finishes. */
    private static Load next(BlockingQueue<Load> from) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return from.take();
                } catch (InterruptedException later) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }
}
