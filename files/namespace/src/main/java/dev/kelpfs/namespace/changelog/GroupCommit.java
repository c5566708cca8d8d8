package dev.kelpfs.namespace.changelog;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Batches concurrent transactions (group commit): transactions that arrive while a batch is being written go into the
 * next batch. Assigns every event and journal record a unique, increasing timestamp. Thread-safe.
 */
final class GroupCommit {
    private static final int MAX_CHANGES_PER_GROUP = 4096;

    private final EntryStore store;
    private final InstantSource clock;
    private final int signature;
    private final OpenUploads uploads;
    private final EntryVersions versions;
    private final RenamedData renamed;
    private final PendingRenames moves;
    private final long openedNanos;
    private final Queue<PendingCommit> queue = new ConcurrentLinkedQueue<>();
    /** Whether a thread is currently writing a group. */
    private final AtomicBoolean hasWriter = new AtomicBoolean();

    private final ReentrantLock writing = new ReentrantLock();
    /** The latest assigned timestamp. */
    @GuardedBy("writing")
    private long assignedNanos;
    /** Timestamp of the latest committed transaction. All changes up to this time are readable. */
    private volatile long committedNanos;
    /** Timestamp of the latest event. Transactions without events may be later. */
    private volatile long eventNanos;

    private final Object eventMonitor = new Object();
    private final RecentEvents recent;

    /**
     * Creates a committer.
     *
     * @param openedNanos the log's start position, which is later than all previously assigned timestamps
     */
    GroupCommit(
            EntryStore store,
            InstantSource clock,
            int signature,
            OpenUploads uploads,
            EntryVersions versions,
            RenamedData renamed,
            PendingRenames moves,
            long openedNanos,
            long lastEventNanos) {
        this.store = store;
        this.clock = clock;
        this.signature = signature;
        this.uploads = uploads;
        this.versions = versions;
        this.renamed = renamed;
        this.moves = moves;
        this.openedNanos = openedNanos;
        this.assignedNanos = openedNanos;
        this.committedNanos = openedNanos;
        this.eventNanos = lastEventNanos;
        this.recent = new RecentEvents(openedNanos);
    }

    /** A queued transaction. The thread that writes its batch owns the mutable fields until the commit is done. */
    private static final class PendingCommit {
        final StoreTransaction transaction;
        final List<SubscribeMetadataResponse> events;
        final List<StoreChange> changes = new ArrayList<>();
        /** Signaled when the transaction is done, or when its thread must take over as the writer of the next batch. */
        final Semaphore wakeUps = new Semaphore(0);

        @Nullable
        IOException failure;

        volatile boolean done;

        PendingCommit(StoreTransaction transaction) {
            this.transaction = transaction;
            this.events = new ArrayList<>(transaction.events.size());
        }

        void finish() {
            done = true;
            wakeUps.release();
        }
    }

    /**
     * Commits a transaction.
     *
     * @return its events, with their timestamps
     */
    List<SubscribeMetadataResponse> commit(StoreTransaction transaction) throws IOException {
        PendingCommit waiter = new PendingCommit(transaction);
        queue.add(waiter);
        while (!waiter.done) {
            if (hasWriter.compareAndSet(false, true)) writeFor(waiter);
            else waiter.wakeUps.acquireUninterruptibly();
        }
        if (waiter.failure != null) throw new IOException(waiter.failure.getMessage(), waiter.failure);
        return waiter.events;
    }

    /**
     * Writes the next batch unless the transaction is already done. Waiters are woken in parallel rather than through a
     * lock handoff, which would be serial and can take milliseconds per thread on a busy machine.
     */
    private void writeFor(PendingCommit waiter) {
        writing.lock();
        try {
            if (!waiter.done) writeGroup();
        } finally {
            writing.unlock();
            hasWriter.set(false);
            // Wake a thread that queued up during the write, so that it writes the next batch.
            PendingCommit next = queue.peek();
            if (next != null) next.wakeUps.release();
        }
    }

    /** Computes store changes while all commits are blocked. */
    @FunctionalInterface
    interface Exclusive {
        List<StoreChange> changes() throws IOException;
    }

    void applyExclusively(Exclusive work) throws IOException {
        writing.lock();
        try {
            store.apply(work.changes());
        } finally {
            writing.unlock();
        }
    }

    long committedNanos() {
        return committedNanos;
    }

    /**
     * Waits for in-flight commits.
     *
     * @return the current time, which is no earlier than any committed change and earlier than any future one
     */
    long settledNanos() {
        writing.lock();
        try {
            assignedNanos = Math.max(assignedNanos, nanos(clock.instant()));
            return assignedNanos;
        } finally {
            writing.unlock();
        }
    }

    /**
     * Like {@link #settledNanos}, but also requires that all events for renamed directories have been published.
     *
     * @return the settled time, or {@code Long.MAX_VALUE} if some of those events are still pending
     */
    long settledMovesNanos() {
        writing.lock();
        try {
            return moves.isAny() ? Long.MAX_VALUE : settledNanos();
        } finally {
            writing.unlock();
        }
    }

    /**
     * Waits for in-flight commits and looks up pending renames.
     *
     * @return the timestamp of the latest rename that affects the path, or 0 if there is none
     * @throws IOException if the outcome of such a rename is unknown
     */
    long settledRenameNanos(EntryPath path) throws IOException {
        writing.lock();
        try {
            return moves.nanosOf(path)
                    .orElseThrow(() -> new IOException(
                            "the store has not confirmed the outcome of a directory rename affecting " + path));
        } finally {
            writing.unlock();
        }
    }

    /** Returns the events after the given time, oldest first, or empty if they must be read from the store. */
    Optional<List<SubscribeMetadataResponse>> recentAfter(long nanos) {
        return recent.after(nanos);
    }

    boolean isAnyAfter(long nanos) {
        return eventNanos > nanos;
    }

    @SuppressWarnings("WaitNotInLoop") // callers poll in a loop, so an early return is harmless
    boolean awaitAfter(long nanos, Duration limit) throws InterruptedException {
        if (eventNanos > nanos) return true;
        synchronized (eventMonitor) {
            if (eventNanos <= nanos) eventMonitor.wait(Math.max(1, limit.toMillis()));
        }
        return eventNanos > nanos;
    }

    @GuardedBy("writing")
    private void writeGroup() {
        List<PendingCommit> group = new ArrayList<>();
        boolean durable = false;
        renamed.beginGroup();
        try {
            for (int changes = 0;
                    changes < MAX_CHANGES_PER_GROUP;
                    changes += group.getLast().changes.size()) {
                PendingCommit next = queue.poll();
                if (next == null) break;
                group.add(next);
                durable |= next.transaction.isDurable();
                collect(next);
            }
            apply(group);
            // Update the event cache before advancing the commit timestamp.
            if (group.stream().allMatch(each -> each.failure == null)) group.forEach(each -> recent.add(each.events));
            else recent.invalidate(assignedNanos);
            committedNanos = assignedNanos;
            for (PendingCommit each : group) if (each.failure == null) onCommitted(each);
            if (durable) store.sync();
        } catch (IOException e) {
            recent.invalidate(assignedNanos);
            group.forEach(each -> each.failure = e);
        } catch (RuntimeException | Error e) {
            recent.invalidate(assignedNanos);
            IOException failure = new IOException("failed to apply the change: " + e, e);
            group.forEach(each -> each.failure = failure);
        }
        group.forEach(PendingCommit::finish);
        synchronized (eventMonitor) {
            eventMonitor.notifyAll();
        }
    }

    private void onCommitted(PendingCommit each) {
        if (!each.events.isEmpty()) eventNanos = each.events.getLast().getTsNs();
        each.transaction.move.ifPresent(move -> moves.committed(eventNanos, move));
        each.transaction.announcedMove.ifPresent(moves::end);
    }

    /**
     * Applies a batch. If the store rejects it, for example because of a name that the database cannot hold, each
     * transaction is retried separately so that only the offending one fails.
     */
    private void apply(List<PendingCommit> group) throws IOException {
        List<StoreChange> combined = new ArrayList<>();
        group.forEach(each -> combined.addAll(each.changes));
        try {
            store.apply(combined);
        } catch (IOException failed) {
            if (group.size() == 1) throw failed;
            for (PendingCommit each : group) {
                // Probe the store so that we fail fast if it is unreachable, instead of waiting for each remaining
                // transaction to time out.
                store.value(ChangeLog.SIGNATURE_KEY);
                try {
                    store.apply(each.changes);
                } catch (IOException e) {
                    each.failure = e;
                }
            }
        }
    }

    @GuardedBy("writing")
    private void collect(PendingCommit waiting) throws IOException {
        StoreTransaction transaction = waiting.transaction;
        List<StoreChange> changes = waiting.changes;
        changes.addAll(transaction.changes);
        // Advance past the replicated version, so that later local changes supersede it even if the other filer's clock
        // is ahead.
        assignedNanos = Math.max(assignedNanos, transaction.afterNanos);
        for (SubscribeMetadataResponse.Builder event : transaction.events) {
            EventNotification.Builder content = event.getEventNotificationBuilder();
            if (!content.getSignaturesList().contains(signature)) content.addSignatures(signature);
            SubscribeMetadataResponse timed = event.setTsNs(nextNanos()).build();
            waiting.events.add(timed);
            changes.add(new StoreChange.Append(Journal.EVENTS, timed.getTsNs(), timed.toByteString()));
            versions.add(timed, transaction, changes);
        }
        if (versions.isRecording()) renamed.add(transaction, changes);
        for (FileId id : transaction.uploads) changes.add(uploads.begin(id, nextNanos()));
        for (DataDeletion deletion : transaction.unneeded) {
            changes.add(new StoreChange.Append(Journal.DELETIONS, nextNanos(), deletion.toByteString()));
        }
        if (transaction.move.isPresent()) {
            long event = waiting.events.getLast().getTsNs();
            changes.add(new StoreChange.Append(
                    Journal.MOVES, event, transaction.move.get().toByteString()));
            moves.begin(event, transaction.move.get());
        }
    }

    @GuardedBy("writing")
    private long nextNanos() {
        assignedNanos = LogEpochs.alignToEpoch(openedNanos, Math.max(assignedNanos + 1, nanos(clock.instant())));
        return assignedNanos;
    }

    static long nanos(Instant time) {
        return EpochNanos.of(time);
    }
}
