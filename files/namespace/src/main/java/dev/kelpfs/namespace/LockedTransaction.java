package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ClientChange;
import dev.kelpfs.namespace.changelog.DroppedCollections;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.changelog.SnapshotRows;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.EntryOutcome;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An in-progress change: its locks, its uncommitted steps, and a view of the entries that includes those steps. Not
 * thread-safe.
 */
final class LockedTransaction {
    /** The first path at which this transaction wrote each hard-linked file, by link id. */
    final Map<ByteString, EntryPath> linkedPaths = new HashMap<>();

    /** The new paths of the files that this transaction moves by deleting and recreating them. */
    final Set<EntryPath> moveTargets = new HashSet<>();

    final PathLocks.Held held;
    final Entries entries;
    private final ChangeLog log;
    private final int maxSteps;
    private final boolean isFromGateway;
    private final ChangeReceipts receipts;
    private StoreTransaction transaction;
    private Optional<ClientChange> client = Optional.empty();
    private boolean hasCommitted;

    /**
     * Starts a transaction.
     *
     * @param maxSteps the number of steps above which large changes are committed in batches
     * @param attempt starts at 1 and counts conflicts with other filers
     * @param isFromGateway whether it comes from an S3 gateway, which authorizes bypassing GOVERNANCE mode locks itself
     */
    LockedTransaction(
            PathLocks.Held held,
            ChangeLog log,
            ChangeReceipts receipts,
            InstantSource clock,
            int maxSteps,
            int attempt,
            boolean isFromGateway) {
        this.isFromGateway = isFromGateway;
        this.held = held;
        this.log = log;
        this.receipts = receipts;
        this.maxSteps = maxSteps;
        this.transaction = log.begin(attempt);
        this.entries = new Entries(() -> transaction.entries(), clock);
    }

    boolean isFromGateway() {
        return isFromGateway;
    }

    StoreTransaction steps() {
        return transaction;
    }

    RetentionPolicy retention() throws IOException {
        return log.retention(transaction);
    }

    /**
     * Checks that a path can be changed.
     *
     * @throws NamespaceException READ_ONLY if it belongs to a snapshot
     */
    void requireLive(EntryPath path) throws NamespaceException, IOException {
        if (path.isWithin(SnapshotRows.ROOT)
                || retention().viewedDirectory(path).isPresent())
            throw new NamespaceException(NamespaceException.Reason.READ_ONLY, path + " belongs to a snapshot");
    }

    /**
     * Checks that a directory can be deleted or renamed.
     *
     * @throws NamespaceException NOT_EMPTY if it or a directory below it has snapshots
     */
    void requireNoSnapshots(EntryPath directory) throws NamespaceException, IOException {
        Optional<EntryPath> root = retention().snapshotWithin(directory);
        if (root.isPresent())
            throw new NamespaceException(
                    NamespaceException.Reason.NOT_EMPTY,
                    root.get() + " has snapshots; delete them first with fs.snapshot.delete");
    }

    DroppedCollections droppedCollections() {
        return log.droppedCollections();
    }

    /** Returns whether other filers replicate this namespace and may modify it concurrently. */
    boolean isReplicated() {
        return log.isReplicated();
    }

    /** Makes every later commit fail if the origin's client has given up on the change. */
    void actFor(Origin origin) {
        client = origin.client();
    }

    /** Commits the pending steps if they have reached the batch limit. Use only for changes that need not be atomic. */
    void commitIfLarge() throws IOException {
        if (transaction.size() >= maxSteps || log.mayPreserveMuch(transaction)) commit();
    }

    /**
     * Commits the pending steps.
     *
     * @return the last event, or empty if nothing changed or the change has no events
     */
    Optional<SubscribeMetadataResponse> commit() throws IOException {
        return commit(Optional.empty());
    }

    /** Like {@link #commit()}, for the last steps of a change. If it is a client's, they include its receipt. */
    Optional<SubscribeMetadataResponse> finish() throws IOException {
        return finish(Entry.getDefaultInstance());
    }

    /** Like {@link #finish()}, for a change that wrote one entry. */
    Optional<SubscribeMetadataResponse> finish(Entry written) throws IOException {
        // A change that was committed in batches needs its receipt even if no steps are left.
        boolean hasEffect = hasCommitted || transaction.size() > 0;
        return commit(
                client.filter(_ -> hasEffect).map(change -> change.outcome().apply(written)));
    }

    private Optional<SubscribeMetadataResponse> commit(Optional<EntryOutcome> outcome) throws IOException {
        StoreTransaction done = transaction;
        transaction = log.begin();
        if (done.size() == 0 && outcome.isEmpty()) {
            done.requireUnchanged();
            return Optional.empty();
        }
        List<SubscribeMetadataResponse> events = client.isEmpty()
                ? log.commit(done)
                : receipts.commit(done, client.get().id(), outcome);
        hasCommitted = true;
        return events.isEmpty() ? Optional.empty() : Optional.of(events.getLast());
    }
}
