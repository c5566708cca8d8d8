package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link RetentionPolicy} to every transaction just before its commit: it preserves the entries that
 * snapshots need, and decides which unreferenced data is held instead of deleted. Thread-safe.
 */
final class RetentionGate {
    private final EntryStore store;
    private final LogWriter writer;

    /** Rises whenever this filer may have changed the stored policy. */
    private final AtomicLong writes = new AtomicLong();

    private volatile @Nullable Cached cached;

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

    /** Completes a transaction that is about to be committed. */
    void prepare(StoreTransaction transaction) throws IOException {
        boolean releasesData = transaction.unneeded.stream()
                .anyMatch(deletion -> !deletion.getPath().isEmpty());
        if (transaction.events.isEmpty() && !releasesData) return;
        RetentionPolicy policy = policy(transaction.stored(), transaction.isValidated());
        SnapshotRows.preserve(transaction, policy);
        List<DataDeletion> deletions = transaction.unneeded;
        for (int i = 0; i < deletions.size(); i++) {
            DataDeletion deletion = deletions.get(i);
            if (deletion.getPath().isEmpty()) continue;
            List<Long> pins = SnapshotRows.pins(transaction, policy, deletion);
            boolean isHeld = !pins.isEmpty()
                    || policy.state().getRestoresCount() > 0
                    || (!deletion.getStaged() && policy.windowNanos(EntryPath.parseStored(deletion.getPath())) > 0);
            DataDeletion.Builder decided = deletion.toBuilder();
            deletions.set(i, (isHeld ? decided.addAllSnapshots(pins) : decided.clearPath()).build());
        }
    }

    /** Called after a commit, whatever its outcome. */
    void ended(StoreTransaction transaction) {
        for (StoreChange change : transaction.changes) {
            if (change instanceof StoreChange.PutValue put && put.key().equals(RetentionPolicy.KEY))
                writes.incrementAndGet();
        }
    }
}
