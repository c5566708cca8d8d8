package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link RetentionPolicy} to every transaction just before its commit: it preserves the entries that
 * snapshots need, and decides which unreferenced data is held instead of deleted. Thread-safe.
 */
final class RetentionGate {
    private static final long PIN_LOCK_MILLIS = 500;

    private final EntryStore store;
    private final LogWriter writer;

    /** Rises whenever this filer may have changed the stored policy. */
    private final AtomicLong writes = new AtomicLong();

    private volatile @Nullable Cached cached;

    /**
     * Keeps a pin from being written between the check and the removal of its row. Transactions that write pins share it.
     * Between filers, the validation of reads does the same.
     */
    private final ReadWriteLock pinLock = new ReentrantReadWriteLock();

    private record Cached(RetentionPolicy policy, long writes) {}

    RetentionGate(EntryStore store, LogWriter writer) {
        this.store = store;
        this.writer = writer;
    }

    /**
     * Returns the policy. A standalone filer is its store's only writer, so it reads nothing until it changes it.
     *
     * @param reader reads the version if other filers may have changed it
     */
    RetentionPolicy policy(EntryReader reader, boolean isReplicated) throws IOException {
        Cached known = cached;
        long seen = writes.get();
        if (isReplicated) {
            ByteString version = reader.value(RetentionPolicy.VERSION_KEY).orElse(ByteString.EMPTY);
            if (known != null && known.policy.version().equals(version)) return known.policy;
        } else if (known != null && known.writes == seen) {
            return known.policy;
        }
        // A write that timed out may still take effect.
        boolean isFinal = !writer.isInDoubt();
        RetentionPolicy policy = RetentionPolicy.read(store);
        if (isFinal) cached = new Cached(policy, seen);
        return policy;
    }

    /** Completes a transaction, and then runs its commit. */
    <T> T commit(StoreTransaction transaction, ChangeLog.Work<T, IOException> commit) throws IOException {
        boolean pins = prepare(transaction);
        if (pins) pinLock.readLock().lock();
        try {
            return commit.run();
        } finally {
            if (pins) pinLock.readLock().unlock();
            ended(transaction);
        }
    }

    /** Returns whether the transaction writes pins. */
    private boolean prepare(StoreTransaction transaction) throws IOException {
        boolean releasesData = transaction.unneeded.stream()
                .anyMatch(deletion -> !deletion.getPath().isEmpty());
        if (transaction.events.isEmpty() && !releasesData && !transaction.hasSharedRows()) return false;
        RetentionPolicy policy = policy(transaction.stored(), transaction.isValidated());
        SnapshotRows.preserve(transaction, policy);
        List<DataDeletion> deletions = transaction.unneeded;
        for (int i = 0; i < deletions.size(); i++) {
            DataDeletion deletion = deletions.get(i);
            if (deletion.getPath().isEmpty()) continue;
            Set<Long> pins = policy.snapshots().isEmpty()
                    ? Set.of()
                    : transaction.shared().pinsOf(deletion, policy);
            boolean isHeld = !pins.isEmpty()
                    || policy.state().getRestoresCount() > 0
                    || (!deletion.getStaged() && policy.windowNanos(EntryPath.parseStored(deletion.getPath())) > 0);
            DataDeletion.Builder decided = deletion.toBuilder();
            deletions.set(i, (isHeld ? decided.addAllSnapshots(pins) : decided.clearPath()).build());
        }
        return transaction.hasSharedRows() && transaction.shared().flush(policy);
    }

    /** See {@link ChangeLog#removeGarbage}. */
    boolean removeGarbage(ChangeLog log, List<EntryPath> rows) throws IOException {
        try {
            // A holder may be waiting for a rename, whose events need the lock too.
            if (!pinLock.writeLock().tryLock(PIN_LOCK_MILLIS, TimeUnit.MILLISECONDS)) return false;
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while removing the rows of deleted snapshots");
        }
        try {
            log.settle();
            StoreTransaction transaction = log.begin();
            RetentionPolicy policy = log.retention();
            for (EntryPath path : rows) {
                Optional<Entry> row = transaction.stored().find(path);
                if (row.isPresent() && SharedRows.isGarbage(row.get(), policy)) transaction.deleteRow(path);
            }
            log.commit(transaction);
            return true;
        } catch (ConflictException e) {
            return false;
        } finally {
            pinLock.writeLock().unlock();
        }
    }

    /** Called after a commit, whatever its outcome. */
    private void ended(StoreTransaction transaction) {
        for (StoreChange change : transaction.changes) {
            if (change instanceof StoreChange.PutValue put && put.key().equals(RetentionPolicy.KEY))
                writes.incrementAndGet();
        }
    }
}
