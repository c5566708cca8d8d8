package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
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
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits changes to the store using group commit: transactions that arrive while a batch is being written go into the
 * next batch, so they share one write and one sync.
 *
 * <p>Every event has a unique, increasing timestamp in nanoseconds since the epoch, and becomes visible atomically with
 * its change. Thread-safe.
 */
public final class ChangeLog {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);
    /** Key of the store's signature, as in SeaweedFS stores. Source: docs/protocol/filer.md, Events. */
    static final ByteString SIGNATURE_KEY = ByteString.copyFromUtf8("filer.store.id");
    /** Key of the latest dropped event's timestamp, stored in decimal. */
    private static final ByteString DROPPED_UNTIL_KEY = ByteString.copyFromUtf8("kelp.events-forgotten");

    private static final long LOST_NANOS = 1_000_000_000;
    private static final int EVENTS_PER_PAGE = 1000;

    private final EntryStore store;
    private final InstantSource clock;
    private final int signature;
    private final GroupCommit commits;
    /** Events up to this time may have been dropped; 0 if none have been. */
    private volatile long droppedUntilNanos;
    /** Change listeners, keyed by directory path. */
    private final Map<String, List<Runnable>> listeners = new ConcurrentHashMap<>();

    private final OpenUploads uploads = new OpenUploads();
    private final DroppedCollections dropped = new DroppedCollections();
    private final EntryVersions versions;
    private final RenamedData renamed;
    private final PendingRenames moves;
    private final LogEpochs epochs;
    /** Whether the journal may still contain pending uploads from before the last restart. */
    private volatile boolean hasOldUploads;

    private volatile boolean isShared;
    /** The reason changes are rejected, or empty if they are accepted. */
    private volatile String rejection = "";

    private ChangeLog(EntryStore store, InstantSource clock, int signature, LogEpochs epochs) throws IOException {
        this.store = store;
        this.clock = clock;
        this.signature = signature;
        this.versions = EntryVersions.open(store, signature);
        this.renamed = new RenamedData(store);
        this.moves = new PendingRenames(store);
        this.epochs = epochs;
        this.commits = new GroupCommit(
                store,
                clock,
                signature,
                uploads,
                versions,
                renamed,
                moves,
                epochs.openedNanos(),
                store.lastNumber(Journal.EVENTS));
        store.read(Journal.UPLOADS, 0, record -> hasOldUploads = uploads.restore(record));
    }

    /** Opens the log of a store. A new store gets a random signature. */
    public static ChangeLog open(EntryStore store, InstantSource clock, RandomGenerator random) throws IOException {
        Optional<ByteString> known = store.value(SIGNATURE_KEY);
        int signature =
                known.isPresent() ? known.get().asReadOnlyByteBuffer().getInt() : random.nextInt(1, Integer.MAX_VALUE);
        if (known.isEmpty()) {
            ByteString value =
                    ByteString.copyFrom(ByteBuffer.allocate(Integer.BYTES).putInt(0, signature));
            store.apply(List.of(new StoreChange.PutValue(SIGNATURE_KEY, value)));
        }
        // Start after the last event in case the clock went backwards. Add a margin, because events lost in a power
        // failure may have had later timestamps that peers have seen and that must not be reused.
        long now = GroupCommit.nanos(clock.instant());
        long droppedUntil = store.value(DROPPED_UNTIL_KEY)
                .map(value -> Long.parseLong(value.toStringUtf8()))
                .orElse(0L);
        // Include the truncation point in case all events were dropped. Timestamps before it would make peers appear to
        // have been offline too long.
        long last = Math.max(droppedUntil, LogEpochs.latestNanos(store));
        for (Journal journal : Journal.values()) last = Math.max(last, store.lastNumber(journal));
        long opened = LogEpochs.nextNanos(store, last < now ? now : last + LOST_NANOS);
        ChangeLog log = new ChangeLog(
                store, clock, signature, LogEpochs.open(store, random.nextLong(1, Long.MAX_VALUE), opened));
        if (log.recordsVersions()) {
            store.apply(List.of(log.epochs.record()));
            store.sync();
        }
        log.droppedUntilNanos = droppedUntil;
        return log;
    }

    /** Returns this store's permanent id, which identifies replicated changes. */
    public int signature() {
        return signature;
    }

    /** Returns the timestamp of the latest change. Subsequent reads include all events up to it. */
    public long latestNanos() {
        return commits.committedNanos();
    }

    /**
     * Waits for in-flight commits and returns the current log time. All events up to that time are readable, and future
     * events will have later timestamps.
     */
    public long settledNanos() {
        return commits.settledNanos();
    }

    /**
     * Like {@link #settledNanos}, but also requires that all events for renamed directories have been published.
     *
     * @return the settled time, or {@code Long.MAX_VALUE} if some of those events are still pending
     */
    public long settledMovesNanos() {
        return commits.settledMovesNanos();
    }

    /** Starts recording a version for every path change, which replication to other filers requires. */
    public synchronized void recordVersions() throws IOException {
        if (versions.isRecording()) return;
        StoreTransaction change = begin();
        change.syncOnCommit();
        change.addToJournal(epochs.record());
        change.addToJournal(versions.record());
        commit(change);
    }

    /** Converts a timestamp in this log into a position for another filer to store. */
    public LogPosition position(long nanos) {
        return new LogPosition(nanos, epochs.current());
    }

    /**
     * Returns the timestamp of the latest local event that a peer at the given position has received. This can be
     * earlier than the position's timestamp if this filer has since lost events in a crash.
     */
    public long validNanos(LogPosition position) {
        return epochs.valid(position);
    }

    /**
     * Returns whether path versions are recorded, which is the case once another filer has followed this one or copied
     * its metadata.
     */
    public boolean recordsVersions() {
        return versions.isRecording();
    }

    /** Records that another filer shares this namespace and may modify it concurrently. */
    public void markShared() {
        isShared = true;
    }

    /** Returns whether another filer shares, or has shared, this namespace. */
    public boolean isShared() {
        return isShared;
    }

    /**
     * Returns the version of a path's latest change, or {@link EntryVersion#NONE} if none was recorded. To get a
     * consistent entry and version, read the version again after reading the entry and retry if it changed.
     */
    public EntryVersion version(EntryPath path) throws IOException {
        if (!versions.isRecording()) return versions.of(path);
        // Read the pending renames first, because once a rename completes the path has its own version.
        OptionalLong known = moves.nanosOf(path);
        long renamedNanos = known.isPresent() ? known.getAsLong() : commits.settledRenameNanos(path);
        EntryVersion own = versions.of(path);
        return own.nanos() >= renamedNanos ? own : new EntryVersion(renamedNanos, signature);
    }

    /** Returns the version of a hard link's shared state. */
    public EntryVersion linkVersion(ByteString linkId) throws IOException {
        return versions.ofLink(linkId);
    }

    /** Returns the directory renames whose per-entry events have not all been published yet. */
    public PendingRenames moves() {
        return moves;
    }

    /** Returns the index from chunks to the current and former paths of their renamed files. */
    public RenamedData renamedData() {
        return renamed;
    }

    /**
     * Returns the log time at which this process started. Peers may hold changes from before that time that this filer
     * has lost in a crash.
     */
    public long openedNanos() {
        return epochs.openedNanos();
    }

    /** Returns the collections of deleted buckets whose data has not been removed yet. */
    public DroppedCollections droppedCollections() {
        return dropped;
    }

    /**
     * Makes all subsequent commits fail.
     *
     * @param reason the error message for clients, or an empty string to accept changes again
     */
    public void rejectChanges(String reason) {
        rejection = reason;
    }

    /** Starts a transaction. */
    public StoreTransaction begin() {
        return new StoreTransaction(store);
    }

    /**
     * Commits all changes in a transaction.
     *
     * @return its events, with their timestamps
     * @throws IOException if the store failed; the outcome is then unknown, but the changes are never partially applied
     */
    public List<SubscribeMetadataResponse> commit(StoreTransaction transaction) throws IOException {
        requireWritable();
        Set<FileId> stored = uploads.end(transaction);
        // Register dropped collections before the commit, because a bucket with the same name could be created right
        // after it.
        for (DataDeletion deletion : transaction.unneeded) {
            if (!deletion.getCollection().isEmpty())
                dropped.add(deletion.getCollection(), GroupCommit.nanos(clock.instant()));
        }
        List<SubscribeMetadataResponse> events = commits.commit(transaction);
        uploads.ended(stored);
        if (!listeners.isEmpty()) events.forEach(this::publish);
        return events;
    }

    private void requireWritable() throws IOException {
        if (!rejection.isEmpty()) throw new IOException("this filer is rejecting writes: " + rejection);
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

    /**
     * Queues orphaned uploads from before the last startup for deletion. Does nothing until all peers have caught up,
     * because after a power loss a peer may still have the entry and send it back.
     *
     * @param appliedNanos the position that all peers have applied, with all their earlier changes having arrived here
     */
    public void discardUploads(long appliedNanos) throws IOException {
        if (!hasOldUploads || appliedNanos < openedNanos()) return;
        List<FileChunk> chunks = new ArrayList<>();
        store.read(
                Journal.UPLOADS,
                0,
                record -> record.number() <= openedNanos() && chunks.addAll(OpenUploads.chunks(record)));
        if (!chunks.isEmpty()) {
            LOG.info(
                    "deleting {} orphaned chunks that were stored without an entry before the last shutdown",
                    chunks.size());
        }
        StoreTransaction change = begin();
        change.deleteData(chunks);
        change.addToJournal(new StoreChange.Remove(Journal.UPLOADS, 1, openedNanos()));
        commit(change);
        hasOldUploads = false;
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
        long oldest = GroupCommit.nanos(clock.instant().minus(age));
        boolean[] isAny = new boolean[1];
        store.read(Journal.EVENTS, 0, first -> {
            isAny[0] = first.number() <= oldest;
            return false;
        });
        if (!isAny[0]) return;
        // Truncate at the last dropped event rather than at the cutoff time, so that a caught-up peer can resume
        // however long either filer was down.
        long until = versions.isRecording() ? dropVersions(oldest) : oldest;
        StoreTransaction change = begin();
        change.addToJournal(new StoreChange.Remove(Journal.EVENTS, 1, until));
        change.putValue(DROPPED_UNTIL_KEY, ByteString.copyFromUtf8(Long.toString(until)));
        // Advance the truncation point before deleting the events, so that no new subscription can start in the deleted
        // range.
        droppedUntilNanos = until;
        commit(change);
    }

    /**
     * Removes the versions of paths that have not changed since the given time.
     *
     * @return the timestamp of the latest event up to that time
     */
    private long dropVersions(long until) throws IOException {
        long[] position = new long[1];
        List<SubscribeMetadataResponse> page = new ArrayList<>();
        do {
            page.clear();
            read(position[0], event -> {
                if (event.getTsNs() > until) return false;
                position[0] = event.getTsNs();
                return page.add(event) && page.size() < EVENTS_PER_PAGE;
            });
            commits.applyExclusively(() -> versions.outdated(page, until));
        } while (!page.isEmpty());
        return position[0];
    }

    /**
     * Registers an action that runs after each entry change in a directory, before the change is acknowledged. Several
     * servers in one process may watch the same directory.
     */
    public void watch(EntryPath directory, Runnable action) {
        listeners.merge(
                directory.toString(),
                List.of(action),
                (before, more) -> Stream.concat(before.stream(), more.stream()).toList());
    }

    private void publish(SubscribeMetadataResponse event) {
        List<Runnable> old = listeners.getOrDefault(event.getDirectory(), List.of());
        List<Runnable> now = listeners.getOrDefault(event.getEventNotification().getNewParentPath(), List.of());
        old.forEach(Runnable::run);
        if (now != old) now.forEach(Runnable::run);
    }

    /** Syncs the store, so that everything committed before this call survives a power loss. */
    public void sync() throws IOException {
        if (store.supportsConcurrentSync()) {
            requireWritable();
            store.sync();
            return;
        }
        StoreTransaction nothing = begin();
        nothing.syncOnCommit();
        commit(nothing);
    }

    /** Reads the events after the given time, oldest first, until the reader returns false. */
    public void read(long afterNanos, EventReader reader) throws IOException {
        Optional<List<SubscribeMetadataResponse>> recent = commits.recentAfter(afterNanos);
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

    /** Returns whether there are currently any events after the given time. */
    public boolean isAnyAfter(long nanos) {
        return commits.isAnyAfter(nanos);
    }

    /**
     * Waits for new events.
     *
     * @return true as soon as there are events after {@code nanos}, or false on timeout
     */
    public boolean awaitAfter(long nanos, Duration limit) throws InterruptedException {
        return commits.awaitAfter(nanos, limit);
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
