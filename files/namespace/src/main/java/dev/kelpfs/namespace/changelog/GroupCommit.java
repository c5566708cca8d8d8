package dev.kelpfs.namespace.changelog;

import dev.kelpfs.core.BatchWindow;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Batches concurrent transactions (group commit): transactions that arrive while a batch is being written go into the
 * next batch. One of the waiting threads writes it. Thread-safe.
 */
final class GroupCommit {
    private static final int MAX_CHANGES_PER_GROUP = 4096;

    private final Writer writer;
    private final BatchWindow window;
    private final Queue<PendingCommit> queue = new ConcurrentLinkedQueue<>();
    /** Whether a thread is currently writing a group. */
    private final AtomicBoolean hasWriter = new AtomicBoolean();

    /** Writes batches, one at a time. */
    @FunctionalInterface
    interface Writer {
        /**
         * Writes a batch, and records the events or the failure of each transaction.
         *
         * @throws IOException if all of them failed
         */
        void write(List<PendingCommit> group) throws IOException;
    }

    GroupCommit(Writer writer, BatchWindow window) {
        this.window = window;
        this.writer = writer;
    }

    /**
     * Commits a transaction.
     *
     * @return its events, with their timestamps
     */
    List<SubscribeMetadataResponse> commit(StoreTransaction transaction) throws IOException {
        PendingCommit waiter = new PendingCommit(transaction);
        queue.add(waiter);
        window.join();
        while (!waiter.done) {
            if (hasWriter.compareAndSet(false, true)) writeFor(waiter);
            else waiter.wakeUps.acquireUninterruptibly();
        }
        IOException failure = waiter.failure;
        if (failure == null) return waiter.events;
        if (failure instanceof ConflictException || failure instanceof MetadataUnavailableException) throw failure;
        throw new IOException(failure.getMessage(), failure);
    }

    /**
     * Writes the next batch unless the transaction is already done. Waiters are woken in parallel rather than through a
     * lock handoff, which would be serial and can take milliseconds per thread on a busy machine.
     */
    private void writeFor(PendingCommit waiter) {
        try {
            if (!waiter.done) writeGroup();
        } finally {
            hasWriter.set(false);
            // Wake a thread that queued up during the write, so that it writes the next batch.
            PendingCommit next = queue.peek();
            if (next != null) next.wakeUps.release();
        }
    }

    private void writeGroup() {
        window.beginBatch();
        List<PendingCommit> group = new ArrayList<>();
        for (int changes = 0; changes < MAX_CHANGES_PER_GROUP; ) {
            PendingCommit next = queue.poll();
            if (next == null) break;
            group.add(next);
            StoreTransaction transaction = next.transaction;
            changes += transaction.size() + transaction.events.size() + transaction.uploads.size();
        }
        try {
            writer.write(group);
        } catch (IOException e) {
            group.forEach(each -> each.failure = e);
        } catch (RuntimeException | Error e) {
            IOException failure = new IOException("failed to apply the change: " + e, e);
            group.forEach(each -> each.failure = failure);
        }
        window.endBatch();
        group.forEach(PendingCommit::finish);
    }
}
