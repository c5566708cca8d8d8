package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.BatchWindow;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits changes to the store using group commit: transactions that arrive while a batch is being written go into the
 * next batch, so they share one write and one sync.
 *
 * <p>Every event has a unique, increasing timestamp in nanoseconds since the epoch, and becomes visible atomically with
 * its change.
 *
 * <p>The log starts standalone. After {@link #replicate}, commits go through a consensus log instead, and reads must be
 * preceded by {@link #awaitCurrent}. Thread-safe.
 */
public final class ChangeLog {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);
    /** Key of the store's signature, as in SeaweedFS stores. Source: docs/protocol/filer.md, Events. */
    static final ByteString SIGNATURE_KEY = ByteString.copyFromUtf8("filer.store.id");
    /** Prefix of the keys of Kelp's own state. */
    private static final ByteString RESERVED_PREFIX = ByteString.copyFromUtf8("kelp.");
    /** Key of the latest dropped event's timestamp, stored in decimal. */
    private static final ByteString DROPPED_UNTIL_KEY = ByteString.copyFromUtf8("kelp.events-forgotten");

    /** Key of the row that {@link #settle} writes. */
    private static final ByteString BARRIER_KEY = ByteString.copyFromUtf8("kelp.barrier");

    private static final long LOST_NANOS = 1_000_000_000;
    /** How long a request waits for the filer to join its group, or for a read barrier. */
    private static final Duration AVAILABILITY_TIMEOUT = Duration.ofSeconds(8);
    /** How far a replica's log time may trail its clock before a subscriber's heartbeat advances it. */
    private static final long MAX_IDLE_NANOS = 1_000_000_000;

    private static final int MAX_DISCARDED_UPLOADS = 10_000;
    private static final int MAX_SNAPSHOT_ROWS = 10_000;
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final EntryStore store;
    private final InstantSource clock;
    private final long openedNanos;
    private final LogWriter writer;
    private final GroupCommit commits;
    private final OpenUploads uploads = new OpenUploads();
    private final DroppedCollections dropped = new DroppedCollections();
    private final PendingRenames moves;
    private final RetentionGate retention;
    /** Bound while the calling thread's reads need no further read barrier. */
    private final ScopedValue<Boolean> current = ScopedValue.newInstance();

    private final DirectoryWatchers watchers =
            new DirectoryWatchers(action -> ScopedValue.where(current, false).run(action));

    private volatile int signature;
    /** Events up to this time may have been dropped; 0 if none have been. */
    private volatile long droppedUntilNanos;
    /** Whether the journal may still contain pending uploads from before the last restart. */
    private volatile boolean hasOldUploads = true;

    private volatile @Nullable Replica replica;
    /** Incomplete while requests must wait. */
    private volatile CompletableFuture<Void> resumed = DONE;

    private volatile String suspension = "";

    private ChangeLog(EntryStore store, InstantSource clock, int signature, long openedNanos) throws IOException {
        this.store = store;
        this.clock = clock;
        this.signature = signature;
        this.openedNanos = openedNanos;
        this.droppedUntilNanos = droppedUntilNanos(store);
        this.moves = new PendingRenames(store);
        this.writer = new LogWriter(store, clock, this::signature, uploads, moves, openedNanos);
        this.retention = new RetentionGate(store, writer);
        this.commits = new GroupCommit(writer::write, BatchWindow.immediate());
    }

    /** Opens the log of a store. A new store gets a random signature. */
    public static ChangeLog open(EntryStore store, InstantSource clock, RandomGenerator random) throws IOException {
        return open(store, clock, random, Duration.ZERO);
    }

    /**
     * Opens the log of a store.
     *
     * @param window the retention window if the store is new: it has no entries, and no filer has used it
     */
    public static ChangeLog open(EntryStore store, InstantSource clock, RandomGenerator random, Duration window)
            throws IOException {
        Optional<ByteString> known = store.value(SIGNATURE_KEY);
        int signature =
                known.isPresent() ? known.get().asReadOnlyByteBuffer().getInt() : random.nextInt(1, Integer.MAX_VALUE);
        if (known.isEmpty()) {
            ByteString value =
                    ByteString.copyFrom(ByteBuffer.allocate(Integer.BYTES).putInt(0, signature));
            StoreTransaction first = new StoreTransaction(new ReadSet(store, false));
            first.putValue(SIGNATURE_KEY, value);
            RetentionPolicy.initialize(store, first, window);
            store.apply(first.changes);
        }
        // Include the truncation point in case all events were dropped.
        long last = droppedUntilNanos(store);
        for (Journal journal : Journal.values()) last = Math.max(last, store.lastNumber(journal));
        // Start after the last event in case the clock went backwards. Add a margin, because events lost in a power
        // failure may have had later timestamps that subscribers have seen.
        long now = EpochNanos.now(clock);
        return new ChangeLog(store, clock, signature, last < now ? now : last + LOST_NANOS);
    }

    private static long droppedUntilNanos(EntryStore store) throws IOException {
        return store.value(DROPPED_UNTIL_KEY).map(ChangeLog::nanos).orElse(0L);
    }

    private static long nanos(ByteString decimal) {
        return Long.parseLong(decimal.toStringUtf8());
    }

    /**
     * Makes requests wait, and fail after a few seconds, until {@link #resume} is called.
     *
     * @param reason the error message for clients
     */
    public synchronized void suspend(String reason) {
        suspension = reason;
        if (resumed.isDone()) resumed = new CompletableFuture<>();
    }

    /** Lets requests proceed. */
    public synchronized void resume() {
        resumed.complete(null);
    }

    /** Returns why requests must wait, or empty if they need not. */
    public Optional<String> suspension() {
        return resumed.isDone() ? Optional.empty() : Optional.of(suspension);
    }

    /**
     * Makes the store a replica, while requests are running. They wait until {@link Replica#connect} is called. A
     * founder's store becomes the group's initial state; any other store must be replaced by a snapshot.
     */
    public Replica replicate(Replica.Identity identity) throws IOException {
        suspend("this filer is opening its Raft log");
        Replica created = new Replica(this, store, writer, identity, () -> EpochNanos.now(clock));
        signature = identity.signature();
        replica = created;
        return created;
    }

    /** Returns whether other filers replicate the store and may change it concurrently. */
    public boolean isReplicated() {
        return replica != null;
    }

    /**
     * Returns whether this filer should do the group's background work. During a leader change two filers may, so that
     * work must be safe to repeat.
     */
    public boolean isLeader() {
        Replica member = replica;
        return member == null ? resumed.isDone() : member.isLeader();
    }

    /** Returns whether the calling thread may read the store without {@link #awaitCurrent}. Never blocks. */
    public boolean isCurrent() {
        return (resumed.isDone() && replica == null) || current.isBound();
    }

    /**
     * Waits until the store has every change that any filer acknowledged before this call.
     *
     * @throws MetadataUnavailableException if there is no quorum
     */
    public void awaitCurrent() throws IOException {
        if (isCurrent()) return;
        Replica member = awaitResumed();
        if (member != null) await(member.quorum().readBarrier(), AVAILABILITY_TIMEOUT);
    }

    /** Work that reads or changes metadata. */
    @FunctionalInterface
    public interface Work<T, X extends Exception> {
        T run() throws X, IOException;
    }

    /**
     * Runs one request. It sees every change acknowledged before it began, also in the settings that {@link #watch}
     * keeps cached, and all its reads share one read barrier.
     *
     * @throws MetadataUnavailableException if there is no quorum
     */
    public <T, X extends Exception> T current(Work<T, X> work) throws X, IOException {
        if (isCurrent()) return work.run();
        awaitCurrent();
        await(watchers.scheduled(), AVAILABILITY_TIMEOUT);
        return assumingCurrent(work);
    }

    /**
     * Like the wait in {@link #current}, but without blocking.
     *
     * @return a future that fails within a few seconds if there is no quorum
     */
    public CompletableFuture<Void> whenCurrent() {
        return bounded(resumed).thenCompose(_ -> readBarrier()).thenCompose(_ -> bounded(watchers.scheduled()));
    }

    /** Adds a timeout to a shared step. Most have already completed, and a timer would cost more than a small read. */
    private static CompletableFuture<Void> bounded(CompletableFuture<Void> step) {
        return step.isDone() ? step : step.copy().orTimeout(AVAILABILITY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Void> readBarrier() {
        Replica member = replica;
        try {
            return member == null ? DONE : member.quorum().readBarrier();
        } catch (MetadataUnavailableException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Runs work without read barriers: either {@link #whenCurrent} has completed, or stale reads are acceptable. */
    @SuppressWarnings("unchecked") // the work throws only X, IOException and unchecked exceptions
    public <T, X extends Exception> T assumingCurrent(Work<T, X> work) throws X, IOException {
        try {
            return ScopedValue.where(current, true).call(work::run);
        } catch (Exception e) {
            throw (X) e;
        }
    }

    private @Nullable Replica awaitResumed() throws IOException {
        try {
            if (!resumed.isDone()) await(resumed, AVAILABILITY_TIMEOUT);
            return replica;
        } catch (MetadataUnavailableException e) {
            throw new MetadataUnavailableException(suspension);
        }
    }

    /** Waits for a step of replication, which other threads may be waiting for too. */
    static <T> T await(CompletableFuture<T> step, Duration timeout) throws IOException {
        try {
            return step.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof MetadataUnavailableException unavailable) throw unavailable;
            if (e.getCause() instanceof TimeoutException) throw lagging();
            throw new MetadataUnavailableException(
                    "no quorum: " + Objects.requireNonNullElse(e.getCause(), e).getMessage());
        } catch (TimeoutException e) {
            throw lagging();
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for the other filers");
        }
    }

    private static MetadataUnavailableException lagging() {
        return new MetadataUnavailableException("this filer has no quorum or is catching up");
    }

    /** Returns whether a key holds the filer's own state, so that clients must not set it. */
    public static boolean isReservedKey(ByteString key) {
        return key.startsWith(RESERVED_PREFIX) || key.equals(SIGNATURE_KEY);
    }

    /** Returns the store's permanent id. All replicas of a store share it. */
    public int signature() {
        return signature;
    }

    /** Returns the timestamp of the latest change. Subsequent reads include all events up to it. */
    public long latestNanos() {
        return writer.committedNanos();
    }

    /**
     * Waits for in-flight commits and returns the current log time. All events up to that time are readable, and future
     * events will have later timestamps.
     */
    public long settledNanos() throws IOException {
        // A replica's log time advances only with commits.
        if (isReplicated() && EpochNanos.now(clock) - latestNanos() > MAX_IDLE_NANOS) commit(begin());
        return writer.settledNanos();
    }

    /** Returns whether all future events will be later than the given time. */
    public boolean hasPassed(long nanos) throws IOException {
        if (latestNanos() >= nanos) return true;
        if (isReplicated() && EpochNanos.now(clock) > nanos) commit(begin());
        return writer.settledNanos() >= nanos;
    }

    /** Returns the directory renames whose per-entry events have not all been published yet. */
    public PendingRenames moves() {
        return moves;
    }

    /** Returns the collections of deleted buckets whose data has not been removed yet. */
    public DroppedCollections droppedCollections() {
        return dropped;
    }

    /**
     * Makes the outcome of earlier commits final. A write that timed out may still take effect in an external database,
     * but never after a later write. Call this after taking a transaction's locks and before its reads, because the
     * failed write may have held the same locks.
     */
    public void settle() throws IOException {
        if (!writer.isInDoubt() || isReplicated()) return;
        StoreTransaction barrier = begin();
        barrier.putValue(BARRIER_KEY, ByteString.copyFromUtf8("1"));
        commit(barrier);
    }

    /** Returns the retention policy in the local store. */
    public RetentionPolicy retention() throws IOException {
        return retention.policy(store, isReplicated());
    }

    /** Returns the retention policy, and makes the transaction fail if another filer changes it first. */
    public RetentionPolicy retention(StoreTransaction transaction) throws IOException {
        return retention.policy(transaction.stored(), transaction.isValidated());
    }

    /** Returns whether a batch should be committed now, because its commit may add many rows for snapshots. */
    public boolean mayPreserveMuch(StoreTransaction transaction) throws IOException {
        long snapshots = retention().maxCoveringSnapshots();
        return snapshots > 0 && transaction.events.size() * snapshots + transaction.pinnable >= MAX_SNAPSHOT_ROWS;
    }

    /** Starts a transaction. */
    public StoreTransaction begin() {
        return begin(1);
    }

    /**
     * Starts a transaction that may be a repetition.
     *
     * @param attempt starts at 1 and counts the {@link ConflictException}s so far
     */
    public StoreTransaction begin(int attempt) {
        StoreTransaction transaction = new StoreTransaction(new ReadSet(store, isReplicated()));
        transaction.attempt = attempt;
        return transaction;
    }

    /**
     * Commits all changes in a transaction.
     *
     * @return its events, with their timestamps
     * @throws ConflictException if another filer has changed what the transaction read
     * @throws IOException if the store failed; the outcome is then unknown, but the changes are never partially applied
     */
    public List<SubscribeMetadataResponse> commit(StoreTransaction transaction) throws IOException {
        Set<FileId> stored = uploads.end(transaction);
        OpenDrafts.record(transaction, clock);
        return retention.commit(transaction, () -> commit(transaction, stored));
    }

    /** Removes those of the {@link SharedRows} that no snapshot needs, or returns false while pins are being written. */
    public boolean removeGarbage(List<EntryPath> rows) throws IOException {
        return retention.removeGarbage(this, rows);
    }

    private List<SubscribeMetadataResponse> commit(StoreTransaction transaction, Set<FileId> stored)
            throws IOException {
        // Register dropped collections before the commit, because a bucket with the same name could be created right
        // after it.
        for (DataDeletion deletion : transaction.unneeded) {
            if (!deletion.getCollection().isEmpty()) dropped.add(deletion.getCollection(), EpochNanos.now(clock));
        }
        Replica member = awaitResumed();
        if (member == null) {
            try {
                List<SubscribeMetadataResponse> events = commits.commit(transaction);
                uploads.ended(stored);
                watchers.run(events);
                return events;
            } catch (ConflictException e) {
                // This filer became a replica while the transaction was queued.
                member = Objects.requireNonNull(awaitResumed());
            }
        }
        List<SubscribeMetadataResponse> events = member.commit(transaction);
        uploads.ended(stored);
        return events;
    }

    /** Called on every replica before a transaction is written. */
    void beforeWrite(StoreTransaction transaction) {
        for (StoreChange change : transaction.changes) {
            if (change instanceof StoreChange.PutValue(var key, var value) && key.equals(DROPPED_UNTIL_KEY))
                droppedUntilNanos = nanos(value);
        }
    }

    /** Called on every replica after a transaction is written. */
    void applied(PendingCommit commit, boolean isOwn) {
        // The committing thread may have given up waiting.
        if (isOwn) uploads.ended(uploads.named(commit.transaction));
        watchers.schedule(commit.events);
    }

    /** Called after the store's content was replaced. */
    void reloaded() throws IOException {
        droppedUntilNanos = droppedUntilNanos(store);
        watchers.scheduleAll();
    }

    /**
     * Registers file ids as pending uploads. An id is unregistered by the commit that adds its chunk to an entry or
     * queues the chunk for deletion, or by {@link #endUnused}.
     */
    public void beginUploads(Collection<FileId> ids) throws IOException {
        StoreTransaction change = begin();
        ids.forEach(change::beginUpload);
        commit(change);
    }

    /** Unregisters pending uploads whose file ids were never used. */
    public void endUnused(Collection<FileId> ids) throws IOException {
        StoreTransaction change = begin();
        uploads.endUnused(ids, change);
        commit(change);
    }

    /** Queues the data that this filer stored without an entry before it last started for deletion. */
    public void discardUploads() throws IOException {
        Replica member = replica;
        // Records without an owner are from the time when the founder was standalone.
        if (!hasOldUploads
                || !resumed.isDone()
                || (member != null && !member.identity().isFounder())) return;
        hasOldUploads =
                !discardUploads((number, owner) -> number <= openedNanos && (member == null || owner.isEmpty()));
    }

    /** Queues the data that members stored without an entry before they restarted or left for deletion. */
    public void discardAbandonedUploads() throws IOException {
        Replica member = replica;
        if (member == null) return;
        // A member may have joined since the list was read, so skip all later records.
        long listedNanos = latestNanos();
        Set<String> members = member.quorum().members();
        discardUploads((number, owner) -> number <= listedNanos && !owner.isEmpty() && member.hasEnded(owner, members));
    }

    @FunctionalInterface
    private interface UploadFilter {
        boolean isOrphaned(long number, String owner) throws IOException;
    }

    /** Returns whether all orphaned uploads were discarded. */
    private boolean discardUploads(UploadFilter filter) throws IOException {
        List<JournalRecord> records = new ArrayList<>();
        store.read(Journal.UPLOADS, 0, records::add);
        StoreTransaction change = begin();
        List<FileChunk> chunks = new ArrayList<>();
        for (JournalRecord record : records) {
            DataDeletion upload = OpenUploads.parse(record);
            if (chunks.size() >= MAX_DISCARDED_UPLOADS || !filter.isOrphaned(record.number(), upload.getOwner()))
                continue;
            // The commit fails if the upload is completed after all.
            if (change.isValidated()
                    && change.record(Journal.UPLOADS, record.number()).isEmpty()) continue;
            chunks.addAll(upload.getChunksList());
            change.addToJournal(new StoreChange.Remove(Journal.UPLOADS, record.number(), record.number()));
        }
        if (change.size() == 0) return true;
        LOG.info("deleting {} orphaned chunks that were stored without an entry before a shutdown", chunks.size());
        change.deleteData(chunks);
        commit(change);
        return chunks.size() < MAX_DISCARDED_UPLOADS;
    }

    /**
     * Returns the time up to which events may have been dropped, or 0 if none have been. Subscriptions cannot start
     * earlier.
     */
    public long droppedUntilNanos() {
        return droppedUntilNanos;
    }

    /** Drops events older than the given age. */
    public void dropOlderThan(Duration age) throws IOException {
        // Read the uploads journal to trigger cleanup: external databases prune empty journal segments on read, and
        // nothing else reads this journal.
        store.read(Journal.UPLOADS, 0, open -> true);
        // Likewise, the held journal is otherwise read from a cursor.
        store.read(Journal.HELD, 0, oldest -> false);
        long oldest = EpochNanos.of(clock.instant().minus(age));
        boolean[] isAny = new boolean[1];
        store.read(Journal.EVENTS, 0, first -> {
            isAny[0] = first.number() <= oldest;
            return false;
        });
        if (!isAny[0]) return;
        StoreTransaction change = begin();
        change.addToJournal(new StoreChange.Remove(Journal.EVENTS, 1, oldest));
        change.putValue(DROPPED_UNTIL_KEY, ByteString.copyFromUtf8(Long.toString(oldest)));
        // Advance the truncation point before deleting the events, so that no new subscription can start in the deleted
        // range.
        droppedUntilNanos = oldest;
        commit(change);
    }

    /**
     * Registers an action that runs after each entry change in a directory, before the change is acknowledged. On a
     * replica it runs in the background instead, before any later request that uses {@link #current}. Several servers
     * in one process may watch the same directory.
     */
    public void watch(EntryPath directory, Runnable action) {
        watchers.add(directory, action);
    }

    /** Syncs the store, so that everything committed before this call survives a power loss. */
    public void sync() throws IOException {
        // The consensus log is synced before a commit returns.
        if (isReplicated()) return;
        if (store.supportsConcurrentSync()) {
            store.sync();
            return;
        }
        StoreTransaction nothing = begin();
        nothing.syncOnCommit();
        commit(nothing);
    }

    /** Reads the events after the given time, oldest first, until the reader returns false. */
    public void read(long afterNanos, EventReader reader) throws IOException {
        Optional<List<SubscribeMetadataResponse>> recent = writer.recentAfter(afterNanos);
        if (recent.isPresent()) {
            for (SubscribeMetadataResponse event : recent.get()) {
                if (!reader.read(event)) return;
            }
            return;
        }
        IOException[] corruption = new IOException[1];
        store.read(Journal.EVENTS, afterNanos, record -> {
            try {
                return reader.read(SubscribeMetadataResponse.parseFrom(record.bytes()));
            } catch (IOException e) {
                corruption[0] = new IOException("change log event " + record.number() + " is corrupt", e);
                return false;
            }
        });
        if (corruption[0] != null) throw corruption[0];
    }

    /**
     * Waits for new events.
     *
     * @return true as soon as there are events after {@code nanos}, or false on timeout
     */
    public boolean awaitAfter(long nanos, Duration limit) throws InterruptedException {
        return writer.awaitAfter(nanos, limit);
    }

    /** Receives events. */
    @FunctionalInterface
    public interface EventReader {
        /**
         * Handles one event.
         *
         * @return false to stop
         */
        boolean read(SubscribeMetadataResponse event) throws IOException;
    }
}
