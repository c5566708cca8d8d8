package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.PendingEntries;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.DirectoryMove;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An atomic group of entry changes, with their events and the data to delete afterwards. Built by a single thread, then
 * committed once.
 */
public final class StoreTransaction {
    private static final EntryPath EVENT_FILES = EntryPath.parse("/topics/.system/log");

    private final PendingEntries pending;
    private boolean durable;
    private int rows;

    /** How many chunks the events so far may make snapshots pin. */
    long pinnable;

    private @Nullable SharedRows shared;

    final List<StoreChange> changes = new ArrayList<>();
    final List<SubscribeMetadataResponse.Builder> events = new ArrayList<>();
    final List<DataDeletion> unneeded = new ArrayList<>();
    final List<FileId> uploads = new ArrayList<>();
    Optional<DirectoryMove> move = Optional.empty();
    OptionalLong announcedMove = OptionalLong.empty();

    final ReadSet reads;
    /** The number of this attempt, starting at 1, if earlier ones ended in a {@link ConflictException}. */
    int attempt = 1;

    StoreTransaction(ReadSet reads) {
        this.reads = reads;
        this.pending = new PendingEntries(reads);
    }

    /** Returns a view of the store without this transaction's changes. What is read through it is validated too. */
    public EntryReader stored() {
        return reads;
    }

    /** Returns whether the commit validates everything that was read, because other filers may have changed it. */
    public boolean isValidated() {
        return reads.isTracking();
    }

    /** Reads a journal record, or returns empty if there is none with that number. */
    public Optional<ByteString> record(Journal journal, long number) throws IOException {
        return reads.record(journal, number);
    }

    /**
     * Confirms the reads of a transaction that ends without a commit, so that its outcome is based on one state.
     *
     * @throws ConflictException if another filer has changed what it read
     */
    public void requireUnchanged() throws IOException {
        if (!reads.holds()) throw new ConflictException();
    }

    /** Returns a view of the store as it will be after the commit, excluding moves. */
    public EntryReader entries() {
        return pending;
    }

    /** Prefetches entries that the change will look up. The caller must hold their locks until the commit. */
    public void readAhead(List<EntryPath> paths) throws IOException {
        pending.prepare(paths);
    }

    /** Makes the commit sync the store before it returns. */
    public void syncOnCommit() {
        durable = true;
    }

    boolean isDurable() {
        return durable;
    }

    /** Writes a new entry and emits an event. */
    public void create(EntryPath path, Entry entry, Origin origin) {
        put(path, entry);
        announce(
                path,
                origin,
                EventNotification.newBuilder()
                        .setNewEntry(entry)
                        .setNewParentPath(path.parent().toString())
                        .setDeleteChunks(true));
    }

    /** Writes an implicitly created parent directory and emits an event. */
    public void createParent(EntryPath path, Entry entry, Origin origin) {
        put(path, entry);
        announce(
                path,
                origin.ofSideEffect(),
                EventNotification.newBuilder()
                        .setNewEntry(entry)
                        .setNewParentPath(path.parent().toString()));
    }

    /** Replaces an entry and emits an event with both the old and new entry. */
    public void replace(EntryPath path, Entry old, Entry entry, Origin origin) {
        put(path, entry);
        announce(
                path,
                origin,
                EventNotification.newBuilder()
                        .setOldEntry(old)
                        .setNewEntry(entry)
                        .setNewParentPath(path.parent().toString())
                        .setDeleteChunks(true));
    }

    private void put(EntryPath path, Entry entry) {
        changes.add(new StoreChange.Put(path, entry));
        pending.set(path, Optional.of(entry));
    }

    /** Returns this transaction's changes to the rows that snapshots share. */
    public SharedRows shared() {
        if (shared == null) shared = new SharedRows(this);
        return shared;
    }

    boolean hasSharedRows() {
        return shared != null;
    }

    /** Writes a hidden row. It precedes the other changes, because a move must be the last. */
    void putRow(EntryPath path, Entry row) {
        changes.add(rows++, new StoreChange.Put(path, row));
        pending.set(path, Optional.of(row));
    }

    /** Removes a hidden row. */
    void deleteRow(EntryPath path) {
        changes.add(rows++, new StoreChange.Delete(path));
        pending.set(path, Optional.empty());
    }

    /** Removes an entry and emits an event. */
    public void delete(EntryPath path, Entry old, boolean deletesData, Origin origin) {
        deleteQuietly(path);
        announce(path, origin, EventNotification.newBuilder().setOldEntry(old).setDeleteChunks(deletesData));
    }

    /** Removes an entry without emitting an event. */
    public void deleteQuietly(EntryPath path) {
        changes.add(new StoreChange.Delete(path));
        pending.set(path, Optional.empty());
    }

    /**
     * Moves an entry with everything below it, and emits an event for the entry itself. Must be the last change in its
     * transaction.
     *
     * @param moved the entry at its new path
     */
    public void move(EntryPath from, EntryPath to, Entry entry, Entry moved, Origin origin) {
        changes.add(new StoreChange.Move(from, to));
        changes.add(new StoreChange.Put(to, moved));
        announceMove(from, to, entry, moved, origin);
    }

    /** Adds the event for an entry that was moved along with an ancestor directory. */
    public void announceMove(EntryPath from, EntryPath to, Entry entry, Origin origin) {
        announceMove(from, to, entry, entry, origin);
    }

    private void announceMove(EntryPath from, EntryPath to, Entry entry, Entry moved, Origin origin) {
        announce(
                from,
                origin,
                EventNotification.newBuilder()
                        .setOldEntry(entry.toBuilder().setName(from.name()))
                        .setNewEntry(moved.toBuilder().setName(to.name()))
                        .setNewParentPath(to.parent().toString()));
    }

    /**
     * Records that the events for a moved directory's contents are still pending. The journal record's number is the
     * timestamp of the move event.
     */
    public void announceLater(DirectoryMove contents) {
        move = Optional.of(contents);
    }

    /**
     * Removes a pending-move record. Called on the transaction that publishes the last events for the directory's
     * contents.
     */
    public void announced(long number) {
        announcedMove = OptionalLong.of(number);
        changes.add(new StoreChange.Remove(Journal.MOVES, number, number));
    }

    /** Sets the value of a key. An empty value removes the key. */
    public void putValue(ByteString key, ByteString value) {
        changes.add(new StoreChange.PutValue(key, value));
        pending.set(key, value);
    }

    /** Adds a change to a journal. */
    public void addToJournal(StoreChange change) {
        changes.add(change);
    }

    /**
     * Releases data that an entry no longer references. The {@link RetentionPolicy} decides when it is deleted.
     *
     * @param isStaged whether the entry belongs to an incomplete upload
     * @param chunks the chunks that are no longer used
     * @param kept chunks to keep even if a deleted manifest lists them, and manifests whose chunks must be kept
     */
    public void releaseData(
            EntryPath path, boolean isStaged, Collection<FileChunk> chunks, Collection<FileChunk> kept) {
        if (chunks.isEmpty()) return;
        unneeded.add(DataDeletion.newBuilder()
                .setPath(path.toString())
                .setStaged(isStaged)
                .addAllChunks(chunks)
                .addAllKept(kept)
                .build());
    }

    /** Schedules the deletion of data that no entry ever referenced. */
    public void deleteData(Collection<FileChunk> chunks) {
        if (!chunks.isEmpty())
            unneeded.add(DataDeletion.newBuilder().addAllChunks(chunks).build());
    }

    /** Registers a file id as a pending upload. */
    void beginUpload(FileId id) {
        uploads.add(id);
    }

    /** Schedules the deletion of a collection after the commit. */
    public void deleteCollection(String name) {
        unneeded.add(DataDeletion.newBuilder().setCollection(name).build());
    }

    /** Schedules the deletion of a collection's empty volumes, after the data deletions that were scheduled earlier. */
    public void pruneCollection(String name) {
        unneeded.add(DataDeletion.newBuilder().setEmptiedCollection(name).build());
    }

    /** Like {@link #pruneCollection}, once the data that a deleted bucket's window holds has been released. */
    public void pruneCollectionLater(EntryPath bucket) {
        unneeded.add(DataDeletion.newBuilder()
                .setPath(bucket.toString())
                .setEmptiedCollection(bucket.name())
                .build());
    }

    /** Returns the number of changes so far, which is used to commit large changes in batches. */
    public int size() {
        return changes.size();
    }

    /**
     * Adds an event. Changes to the filer's own event log files are skipped, since each event would otherwise trigger
     * another.
     */
    private void announce(EntryPath path, Origin origin, EventNotification.Builder event) {
        if (path.isBelow(EVENT_FILES) || path.equals(EVENT_FILES)) return;
        pinnable += event.getOldEntry().getChunksCount();
        event.addAllSignatures(origin.signatures()).setIsFromOtherCluster(origin.fromOtherCluster());
        events.add(SubscribeMetadataResponse.newBuilder()
                .setDirectory(path.parent().toString())
                .setEventNotification(event));
    }
}
