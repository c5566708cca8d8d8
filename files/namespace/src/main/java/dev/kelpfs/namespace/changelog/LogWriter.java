package dev.kelpfs.namespace.changelog;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;

/**
 * Writes batches of transactions to the store, giving every event and journal record a unique, increasing timestamp. A
 * standalone filer takes the time from its clock. A replica takes it from the consensus log, so that all replicas
 * assign the same timestamps. Thread-safe.
 */
final class LogWriter {
    private final EntryStore store;
    private final InstantSource clock;
    private final IntSupplier signature;
    private final OpenUploads uploads;
    private final PendingRenames moves;
    private final ReentrantLock writing = new ReentrantLock();
    private final Object eventMonitor = new Object();
    private final RecentEvents recent;

    /** The latest assigned timestamp. */
    @GuardedBy("writing")
    private long assignedNanos;

    @GuardedBy("writing")
    private boolean isReplica;

    /** Whether the last write failed, so that an external database may still be applying it. */
    private volatile boolean isInDoubt;

    /** Timestamp of the latest committed transaction. All changes up to this time are readable. */
    private volatile long committedNanos;
    /** Timestamp of the latest event. Transactions without events may be later. */
    private volatile long eventNanos;

    /**
     * Creates a writer.
     *
     * @param openedNanos the log's start position, which is no earlier than any previously assigned timestamp
     */
    LogWriter(
            EntryStore store,
            InstantSource clock,
            IntSupplier signature,
            OpenUploads uploads,
            PendingRenames moves,
            long openedNanos)
            throws IOException {
        this.store = store;
        this.clock = clock;
        this.signature = signature;
        this.uploads = uploads;
        this.moves = moves;
        this.assignedNanos = openedNanos;
        this.committedNanos = openedNanos;
        this.eventNanos = store.lastNumber(Journal.EVENTS);
        this.recent = new RecentEvents(openedNanos);
    }

    /**
     * Writes a standalone filer's batch.
     *
     * @throws ConflictException if the filer has become a replica
     */
    void write(List<PendingCommit> group) throws IOException {
        writing.lock();
        try {
            if (isReplica) throw new ConflictException();
            boolean isWritten = false;
            try {
                for (PendingCommit each : group) collect(each, EpochNanos.now(clock), "", true);
                apply(group);
                isWritten = group.stream().allMatch(each -> each.failure == null);
            } finally {
                if (!isWritten) recent.invalidate(assignedNanos);
                isInDoubt = !isWritten || (isInDoubt && group.stream().allMatch(each -> each.changes.isEmpty()));
            }
            publish(group, isWritten);
            if (group.stream().anyMatch(each -> each.transaction.isDurable())) store.sync();
        } finally {
            writing.unlock();
            wakeSubscribers();
        }
    }

    /**
     * Writes a committed batch of the consensus log.
     *
     * @param owner the run of the member that proposed it
     * @param progress returns the changes that record the log position, given the latest timestamp
     */
    void writeReplicated(
            List<PendingCommit> accepted,
            long leaderNanos,
            String owner,
            boolean isOwn,
            LongFunction<List<StoreChange>> progress)
            throws IOException {
        writing.lock();
        try {
            List<StoreChange> combined = new ArrayList<>();
            for (PendingCommit each : accepted) {
                collect(each, leaderNanos, owner, isOwn);
                combined.addAll(each.changes);
            }
            assignedNanos = Math.max(assignedNanos, leaderNanos);
            combined.addAll(progress.apply(assignedNanos));
            store.apply(combined);
            publish(accepted, true);
        } finally {
            writing.unlock();
            wakeSubscribers();
        }
    }

    /**
     * Waits for the batch being written, and rejects all later standalone batches.
     *
     * @return the latest assigned timestamp
     */
    long becomeReplica() {
        writing.lock();
        try {
            isReplica = true;
            return assignedNanos;
        } finally {
            writing.unlock();
        }
    }

    /** Continues at a replica's position, after its store was opened or replaced. */
    void reset(long nanos) throws IOException {
        writing.lock();
        try {
            assignedNanos = nanos;
            recent.invalidate(nanos);
            moves.reload();
            eventNanos = store.lastNumber(Journal.EVENTS);
            committedNanos = nanos;
        } finally {
            writing.unlock();
            wakeSubscribers();
        }
    }

    boolean isInDoubt() {
        return isInDoubt;
    }

    long committedNanos() {
        return committedNanos;
    }

    /**
     * Waits for in-flight commits.
     *
     * @return a time that is no earlier than any committed change and earlier than any future one
     */
    long settledNanos() {
        writing.lock();
        try {
            if (!isReplica) assignedNanos = Math.max(assignedNanos, EpochNanos.now(clock));
            return assignedNanos;
        } finally {
            writing.unlock();
        }
    }

    /** Returns the events after the given time, oldest first, or empty if they must be read from the store. */
    Optional<List<SubscribeMetadataResponse>> recentAfter(long nanos) {
        return recent.after(nanos);
    }

    @SuppressWarnings("WaitNotInLoop") // callers poll in a loop, so an early return is harmless
    boolean awaitAfter(long nanos, Duration limit) throws InterruptedException {
        if (eventNanos > nanos) return true;
        synchronized (eventMonitor) {
            if (eventNanos <= nanos) eventMonitor.wait(Math.max(1, limit.toMillis()));
        }
        return eventNanos > nanos;
    }

    private void wakeSubscribers() {
        synchronized (eventMonitor) {
            eventMonitor.notifyAll();
        }
    }

    @GuardedBy("writing")
    private void publish(List<PendingCommit> group, boolean isComplete) {
        // Update the event cache before advancing the commit timestamp.
        if (isComplete) group.forEach(each -> recent.add(each.events));
        committedNanos = assignedNanos;
        for (PendingCommit each : group) {
            if (each.failure != null) continue;
            if (!each.events.isEmpty()) eventNanos = each.events.getLast().getTsNs();
            each.transaction.move.ifPresent(move -> moves.committed(eventNanos, move));
            each.transaction.announcedMove.ifPresent(moves::end);
        }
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
    private void collect(PendingCommit waiting, long nowNanos, String owner, boolean isOwn) {
        StoreTransaction transaction = waiting.transaction;
        List<StoreChange> changes = waiting.changes;
        for (StoreChange change : transaction.changes) {
            changes.add(
                    change instanceof StoreChange.Append(var journal, long number, var bytes)
                                    && number == StoreChange.Append.NEXT
                            ? new StoreChange.Append(journal, next(nowNanos), bytes)
                            : change);
        }
        for (SubscribeMetadataResponse.Builder event : transaction.events) {
            EventNotification.Builder content = event.getEventNotificationBuilder();
            if (!content.getSignaturesList().contains(signature.getAsInt()))
                content.addSignatures(signature.getAsInt());
            SubscribeMetadataResponse timed = event.setTsNs(next(nowNanos)).build();
            waiting.events.add(timed);
            changes.add(new StoreChange.Append(Journal.EVENTS, timed.getTsNs(), timed.toByteString()));
        }
        for (FileId id : transaction.uploads) changes.add(uploads.begin(id, next(nowNanos), owner, isOwn));
        for (DataDeletion deletion : transaction.unneeded) {
            Journal journal = deletion.getPath().isEmpty() ? Journal.DELETIONS : Journal.HELD;
            changes.add(new StoreChange.Append(journal, next(nowNanos), deletion.toByteString()));
        }
        if (transaction.move.isPresent()) {
            long event = waiting.events.getLast().getTsNs();
            changes.add(new StoreChange.Append(
                    Journal.MOVES, event, transaction.move.get().toByteString()));
            moves.begin(event, transaction.move.get());
        }
    }

    @GuardedBy("writing")
    private long next(long nowNanos) {
        assignedNanos = Math.max(assignedNanos + 1, nowNanos);
        return assignedNanos;
    }
}
