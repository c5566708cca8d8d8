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
 * Commits changes to the store in groups (group commit): transactions that arrive while a group is written form the
 * next one, so that a slow store is written and synced once for all of them.
 *
 * <p>Every event has a unique, increasing time in nanoseconds since 1970. An event becomes visible together with its
 * change. Safe for all threads.
 */
public final class ChangeLog {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);
    /** Key of the store's signature, as in stores of SeaweedFS. Source: docs/protocol/filer.md, Events. */
    static final ByteString SIGNATURE_KEY = ByteString.copyFromUtf8("filer.store.id");
    /** Key of the time of the latest dropped event, in decimal. */
    private static final ByteString FORGOTTEN_KEY = ByteString.copyFromUtf8("kelp.events-forgotten");
    private static final long LOST_NANOS = 1_000_000_000;
    private static final int EVENTS_IN_PAGE = 1000;

    private final EntryStore store;
    private final InstantSource clock;
    private final int signature;
    private final GroupCommit commits;
    /** Events up to this time may have been dropped; 0 if none was. */
    private volatile long forgottenNanos;
    /** Actions to run after changes in a directory. */
    private final Map<String, List<Runnable>> watched = new ConcurrentHashMap<>();
    private final OpenUploads uploads = new OpenUploads();
    private final DroppedCollections dropped = new DroppedCollections();
    private final EntryVersions versions;
    private final RenamedData renamed;
    private final PendingRenames moves;
    private final LogEpochs starts;
    /** Whether there may be records of uploads from before that. */
    private volatile boolean hasOldUploads;
    private volatile boolean isShared;
    /** Why nothing can be changed; empty if it can. */
    private volatile String refusal = "";

    private ChangeLog(EntryStore store, InstantSource clock, int signature, LogEpochs starts) throws IOException {
        this.store = store;
        this.clock = clock;
        this.signature = signature;
        this.versions = EntryVersions.open(store, signature);
        this.renamed = new RenamedData(store);
        this.moves = new PendingRenames(store);
        this.starts = starts;
        this.commits = new GroupCommit(
                store, clock, signature, uploads, versions, renamed, moves, starts.openedNanos(), store.lastNumber(Journal.EVENTS));
        store.read(Journal.UPLOADS, 0, record -> hasOldUploads = uploads.restore(record));
    }

    /** Opens the log of a store. A new store gets a random signature. */
    public static ChangeLog open(EntryStore store, InstantSource clock, RandomGenerator random) throws IOException {
        Optional<ByteString> known = store.value(SIGNATURE_KEY);
        int signature = known.isPresent() ? known.get().asReadOnlyByteBuffer().getInt() : random.nextInt(1, Integer.MAX_VALUE);
        if (known.isEmpty()) {
            ByteString value = ByteString.copyFrom(ByteBuffer.allocate(Integer.BYTES).putInt(0, signature));
            store.apply(List.of(new StoreChange.PutValue(SIGNATURE_KEY, value)));
        }
        // Continues after the last event, in case the clock was set back. What a power loss has taken had later times, which other filers
        // may know: they must not be given again.
        long now = GroupCommit.nanos(clock.instant());
        long forgotten = store.value(FORGOTTEN_KEY).map(value -> Long.parseLong(value.toStringUtf8())).orElse(0L);
        // Also if all events were dropped. Earlier times would say to the other filers that they were away for too long.
        long last = Math.max(forgotten, LogEpochs.latestNanos(store));
        for (Journal journal : Journal.values()) last = Math.max(last, store.lastNumber(journal));
        long opened = LogEpochs.nextNanos(store, last < now ? now : last + LOST_NANOS);
        ChangeLog log = new ChangeLog(store, clock, signature, LogEpochs.open(store, random.nextLong(1, Long.MAX_VALUE), opened));
        if (log.recordsVersions()) {
            store.apply(List.of(log.starts.record()));
            store.sync();
        }
        log.forgottenNanos = forgotten;
        return log;
    }

    /** The permanent id of this store, by which replicated changes are recognised. */
    public int signature() {
        return signature;
    }

    /** The time of the latest change. Later reads include all events up to it. */
    public long latestNanos() {
        return commits.committedNanos();
    }

    /**
     * Waits for running commits and returns the current time: all events up to it can be read, and later ones have a
     * later time.
     */
    public long settledNanos() {
        return commits.settledNanos();
    }

    /** The same, if everything in renamed directories has its events. @return the highest number if something has not */
    public long settledMovesNanos() {
        return commits.settledMovesNanos();
    }

    /** Makes every later change of a path have a version, for other filers that follow this one. */
    public synchronized void recordVersions() throws IOException {
        if (versions.isRecording()) return;
        StoreTransaction change = begin();
        change.syncOnCommit();
        change.addToJournal(starts.record());
        change.addToJournal(versions.record());
        commit(change);
    }

    /** That time in the log here, for another filer to keep. */
    public LogPosition position(long nanos) {
        return new LogPosition(nanos, starts.current());
    }

    /**
     * The time of the latest event here that another filer has. It can be earlier than the time of the position, if this filer has lost
     * changes since then and made others.
     */
    public long validNanos(LogPosition position) {
        return starts.valid(position);
    }

    /** Whether other filers follow this one, or did; or its names were copied. */
    public boolean recordsVersions() {
        return versions.isRecording();
    }

    /** Notes that another filer has these names, too, and may change them at the same time. */
    public void share() {
        isShared = true;
    }

    /** Whether another filer has these names, too, or had. */
    public boolean isShared() {
        return isShared;
    }

    /**
     * The version of the latest change of a path; {@link EntryVersion#NONE} if it was not recorded. An entry belongs to it if the version
     * is the same after the entry was read.
     */
    public EntryVersion version(EntryPath path) throws IOException {
        if (!versions.isRecording()) return versions.of(path);
        // The pending renames are read first: when a rename is complete, the path has a version of its own.
        OptionalLong known = moves.nanosOf(path);
        long renamedNanos = known.isPresent() ? known.getAsLong() : commits.settledRenameNanos(path);
        EntryVersion own = versions.of(path);
        return own.nanos() >= renamedNanos ? own : new EntryVersion(renamedNanos, signature);
    }

    /** The version of the state that the names of a hard link share. */
    public EntryVersion linkVersion(ByteString linkId) throws IOException {
        return versions.ofLink(linkId);
    }

    /** The renamed directories whose contents still need their events. */
    public PendingRenames moves() {
        return moves;
    }

    /** The paths that had the data of renamed files. */
    public RenamedData renamedData() {
        return renamed;
    }

    /** The position when this process started: what other filers have of this one from before may be more than what is here. */
    public long openedNanos() {
        return starts.openedNanos();
    }

    /** Collections of deleted buckets whose data is still there. */
    public DroppedCollections droppedCollections() {
        return dropped;
    }

    /** Makes every commit fail. @param reason for the clients; empty to take changes again */
    public void refuseChanges(String reason) {
        refusal = reason;
    }

    /** Starts a transaction. */
    public StoreTransaction begin() {
        return new StoreTransaction(store);
    }

    /**
     * Commits all changes of a transaction.
     *
     * @return its events, with their times
     * @throws IOException if the store failed; whether the changes were made is then unknown, but never only some of them
     */
    public List<SubscribeMetadataResponse> commit(StoreTransaction transaction) throws IOException {
        requireChangeable();
        Set<FileId> stored = uploads.end(transaction);
        // Before the commit, because a bucket of that name could be made right after it.
        for (DataDeletion deletion : transaction.unneeded) {
            if (!deletion.getCollection().isEmpty()) dropped.add(deletion.getCollection(), GroupCommit.nanos(clock.instant()));
        }
        List<SubscribeMetadataResponse> events = commits.commit(transaction);
        uploads.ended(stored);
        if (!watched.isEmpty()) events.forEach(this::publish);
        return events;
    }

    private void requireChangeable() throws IOException {
        if (!refusal.isEmpty()) throw new IOException("this filer is rejecting writes: " + refusal);
    }

    /**
     * Records that data may be stored under some ids. The record of an id ends with the commit that writes an entry with this chunk, or
     * that notes it for deletion, or with {@link #endUnused}.
     */
    public void beginUploads(Collection<FileId> ids) throws IOException {
        StoreTransaction change = begin();
        ids.forEach(change::beginUpload);
        commit(change);
    }

    /** Ends the records of ids under which nothing was stored. */
    public void endUnused(Collection<FileId> ids) throws IOException {
        StoreTransaction change = begin();
        uploads.endUnused(ids, change);
        commit(change);
    }

    /**
     * Notes the data for deletion that was stored before the last start, and for which no entry was written any more. After a power loss
     * another filer may still have the entry, and send it.
     *
     * @param heardNanos everything has arrived that other filers did before they had the changes up to this position
     */
    public void discardUploads(long heardNanos) throws IOException {
        if (!hasOldUploads || heardNanos < openedNanos()) return;
        List<FileChunk> chunks = new ArrayList<>();
        store.read(Journal.UPLOADS, 0, record -> record.number() <= openedNanos() && chunks.addAll(OpenUploads.chunks(record)));
        if (!chunks.isEmpty()) {
            LOG.info("deleting {} orphaned chunks that were stored without an entry before the last shutdown", chunks.size());
        }
        StoreTransaction change = begin();
        change.deleteData(chunks);
        change.addToJournal(new StoreChange.Remove(Journal.UPLOADS, 1, openedNanos()));
        commit(change);
        hasOldUploads = false;
    }

    /** Events up to this time may have been dropped, so subscriptions cannot start earlier; 0 if none was. */
    public long droppedUntilNanos() {
        return forgottenNanos;
    }

    /** Drops events above this age. */
    public void forget(Duration age) throws IOException {
        // A database outside drops what is empty in a journal when it is read, and nothing else reads this one.
        store.read(Journal.UPLOADS, 0, open -> true);
        long oldest = GroupCommit.nanos(clock.instant().minus(age));
        boolean[] isAny = new boolean[1];
        store.read(Journal.EVENTS, 0, first -> {
            isAny[0] = first.number() <= oldest;
            return false;
        });
        if (!isAny[0]) return;
        // Another filer that had all of them may follow on, however long this one or both were off.
        long until = versions.isRecording() ? forgetVersions(oldest) : oldest;
        StoreTransaction change = begin();
        change.addToJournal(new StoreChange.Remove(Journal.EVENTS, 1, until));
        change.putValue(FORGOTTEN_KEY, ByteString.copyFromUtf8(Long.toString(until)));
        // Set before the events are deleted, so that no subscription starts in between.
        forgottenNanos = until;
        commit(change);
    }

    /** Removes the versions of paths that have not changed since. @return the time of the latest event up to that time */
    private long forgetVersions(long until) throws IOException {
        long[] position = new long[1];
        List<SubscribeMetadataResponse> page = new ArrayList<>();
        do {
            page.clear();
            read(position[0], event -> {
                if (event.getTsNs() > until) return false;
                position[0] = event.getTsNs();
                return page.add(event) && page.size() < EVENTS_IN_PAGE;
            });
            commits.applyAlone(() -> versions.outdated(page, until));
        } while (!page.isEmpty());
        return position[0];
    }

    /**
     * Registers an action that runs after each change of an entry in a directory, before the change is acknowledged. Several
     * servers of a process may watch the same directory.
     */
    public void watch(EntryPath directory, Runnable action) {
        watched.merge(directory.toString(), List.of(action), (before, more) -> Stream.concat(before.stream(), more.stream()).toList());
    }

    private void publish(SubscribeMetadataResponse event) {
        List<Runnable> old = watched.getOrDefault(event.getDirectory(), List.of());
        List<Runnable> now = watched.getOrDefault(event.getEventNotification().getNewParentPath(), List.of());
        old.forEach(Runnable::run);
        if (now != old) now.forEach(Runnable::run);
    }

    /** Syncs the store: everything committed before this call survives a power loss. */
    public void sync() throws IOException {
        if (store.syncsBesideChanges()) {
            requireChangeable();
            store.sync();
            return;
        }
        StoreTransaction nothing = begin();
        nothing.syncOnCommit();
        commit(nothing);
    }

    /** Reads the events after a time, oldest first, until the reader returns false. */
    public void read(long afterNanos, EventReader reader) throws IOException {
        Optional<List<SubscribeMetadataResponse>> recent = commits.recentAfter(afterNanos);
        if (recent.isPresent()) {
            for (SubscribeMetadataResponse event : recent.get()) {
                if (!reader.read(event)) return;
            }
            return;
        }
        IOException[] damaged = new IOException[1];
        store.read(Journal.EVENTS, afterNanos, record -> {
            try {
                return reader.read(SubscribeMetadataResponse.parseFrom(record.bytes()));
            } catch (IOException failed) {
                damaged[0] = new IOException("change log event " + record.number() + " is corrupt", failed);
                return false;
            }
        });
        if (damaged[0] != null) throw damaged[0];
    }

    /** Whether there are events after this time now. */
    public boolean isAnyAfter(long nanos) {
        return commits.isAnyAfter(nanos);
    }

    /** @return true as soon as there are events after {@code nanos}, false after the time limit */
    public boolean awaitAfter(long nanos, Duration limit) throws InterruptedException {
        return commits.awaitAfter(nanos, limit);
    }

    /** Receives events. */
    @FunctionalInterface
    public interface EventReader {
        /** @return false to stop */
        boolean read(SubscribeMetadataResponse event) throws IOException;
    }
}
