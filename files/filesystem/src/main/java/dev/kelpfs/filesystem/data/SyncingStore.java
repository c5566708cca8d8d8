package dev.kelpfs.filesystem.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces a filer's {@link Durability} on its store, through which every metadata change passes.
 *
 * <p>In durable mode, {@link #apply} also syncs; the change log's group commit shares that sync among all waiting
 * requests. In relaxed mode, the store is synced every second, and chunks may stay unsynced for as long under the
 * protection of an {@link UndoLog}. In both modes, {@link #sync} covers the data that earlier changes reference, so the
 * data that they replaced can then be deleted. Thread-safe. Source: docs/filer.md, Durability.
 */
public final class SyncingStore implements EntryStore {
    private static final Logger LOG = LoggerFactory.getLogger(SyncingStore.class);
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(1);

    private final EntryStore store;
    private final Durability durability;
    private final UndoLog undo;
    private final PeriodicTask periodicSync;

    /** Runs the syncs, because a native call on a virtual thread would block its carrier and the requests behind it. */
    private final ExecutorService syncThread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("kelp-filer-sync").daemon().factory());

    private final ReentrantLock writing = new ReentrantLock();

    /** The number of writes so far, counting the previous run as one, and how many of them are durable together with their data. */
    @GuardedBy("writing")
    private long writes = 1;

    @GuardedBy("writing")
    private long syncedWrites;

    /** The first failed sync of a local store. A retry could falsely succeed, so all later writes fail. */
    private volatile @Nullable IOException syncFailure;

    /** Whether changes come from a consensus log, which has already made them durable. */
    private volatile boolean isReplica;

    private SyncingStore(EntryStore store, Durability durability, UndoLog undo, Ticker ticker) {
        this.store = store;
        this.durability = durability;
        this.undo = undo;
        this.periodicSync = new PeriodicTask(
                "syncing the metadata store",
                Thread.ofVirtual().name("kelp-filer-checkpoint").factory(),
                ticker,
                SYNC_INTERVAL,
                this::sync);
    }

    /**
     * Takes ownership of a store, and reverts any changes whose data was lost in a power failure.
     *
     * @param local the volume server in this process, which must be running and must stop after the store is closed
     * @throws IOException if the recovery fails; the store is then closed
     */
    public static SyncingStore open(
            EntryStore store, Durability durability, Optional<LocalVolumes> local, Ticker ticker) throws IOException {
        UndoLog undo = new UndoLog(store, local.map(LocalVolumes::unsyncedData));
        try {
            undo.recover();
        } catch (IOException | RuntimeException e) {
            try (store) {
                throw e;
            }
        }
        SyncingStore syncing = new SyncingStore(store, durability, undo, ticker);
        if (durability == Durability.RELAXED) syncing.periodicSync.start();
        return syncing;
    }

    /** Returns whether a chunk on the in-process volume server may currently be stored without a sync. */
    boolean allowsUnsyncedData() {
        return durability == Durability.RELAXED && !isDurableOnApply();
    }

    /** Registers a chunk that was stored without a sync. Must be called before any change references it. */
    void addUnsynced(FileId chunk) throws IOException {
        undo.add(chunk);
        // The store became a replica while the chunk was being stored, and a replica cannot revert a change.
        if (isReplica) syncAllData();
    }

    @Override
    public void becomeReplica() throws IOException {
        if (durability == Durability.RELAXED)
            LOG.warn("-durability=relaxed has no effect on replicated metadata: Raft needs a synced log to be safe");
        isReplica = true;
        syncAllData();
        store.sync();
    }

    private void syncAllData() throws IOException {
        writing.lock();
        try {
            undo.flush();
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void apply(List<StoreChange> changes) throws IOException {
        if (isReplica) {
            store.apply(changes);
            return;
        }
        writing.lock();
        try {
            requireNoSyncFailure();
            writes++;
            undo.apply(changes);
            if (durability == Durability.DURABLE) sync();
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void sync() throws IOException {
        long covered;
        UndoLog.Checkpoint checkpoint;
        writing.lock();
        try {
            if (isReplica || syncedWrites == writes) return;
            covered = writes;
            checkpoint = undo.checkpoint();
        } finally {
            writing.unlock();
        }
        undo.syncData(checkpoint);
        boolean isConcurrent = store.supportsConcurrentSync();
        writing.lock();
        try {
            undo.drop(checkpoint);
            if (!isConcurrent) syncStore();
        } finally {
            writing.unlock();
        }
        if (isConcurrent) syncStore();
        writing.lock();
        try {
            syncedWrites = Math.max(syncedWrites, covered);
        } finally {
            writing.unlock();
        }
    }

    private void syncStore() throws IOException {
        if (store.isDurableOnApply()) {
            store.sync();
            return;
        }
        try {
            CompletableFuture.runAsync(this::syncUnlessFailed, syncThread).join();
        } catch (RejectedExecutionException e) {
            throw new IOException("the metadata store is closed", e);
        } catch (CompletionException e) {
            syncFailure = new IOException("sync aborted by " + e.getCause(), e);
        }
        requireNoSyncFailure();
    }

    private void syncUnlessFailed() {
        try {
            if (syncFailure == null) store.sync();
        } catch (IOException e) {
            syncFailure = e;
        }
    }

    private void requireNoSyncFailure() throws IOException {
        IOException failure = syncFailure;
        if (failure != null) throw new IOException(readOnlyMessage(String.valueOf(failure.getMessage())), failure);
    }

    /** Returns why the store rejects all writes, or empty if it accepts them. Never blocks. */
    public Optional<String> problem() {
        if (isReplica) return Optional.empty();
        return Optional.ofNullable(syncFailure)
                .map(IOException::getMessage)
                .or(undo::failure)
                .map(SyncingStore::readOnlyMessage);
    }

    static String readOnlyMessage(String failure) {
        return "the metadata store is read-only after a failed sync (" + failure
                + "); check its disk, then restart the filer";
    }

    @Override
    public boolean supportsConcurrentSync() {
        return store.supportsConcurrentSync();
    }

    @Override
    public boolean isDurableOnApply() {
        return durability == Durability.DURABLE || isReplica || store.isDurableOnApply();
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return store.find(path);
    }

    @Override
    public Optional<Entry> findCached(EntryPath path) throws IOException {
        return store.findCached(path);
    }

    @Override
    public Optional<Entry> findNow(EntryPath path) throws IOException {
        return store.findNow(path);
    }

    @Override
    public Map<EntryPath, Optional<Entry>> readAhead(List<EntryPath> paths) throws IOException {
        return store.readAhead(paths);
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        store.list(directory, range, visitor);
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        return store.value(key);
    }

    @Override
    public void read(Journal journal, long after, Predicate<JournalRecord> visitor) throws IOException {
        store.read(journal, after, visitor);
    }

    @Override
    public long lastNumber(Journal journal) throws IOException {
        return store.lastNumber(journal);
    }

    @Override
    public void requireListableTree(EntryPath directory) throws IOException {
        store.requireListableTree(directory);
    }

    @Override
    public Duration eventRetention() {
        return store.eventRetention();
    }

    @Override
    public void settle(EntryPath directory) throws IOException {
        store.settle(directory);
    }

    /** Syncs all changes and closes the store. */
    @Override
    public void close() throws IOException {
        if (durability == Durability.RELAXED) periodicSync.close();
        try (store) {
            sync();
        } finally {
            syncThread.shutdown();
        }
    }
}
