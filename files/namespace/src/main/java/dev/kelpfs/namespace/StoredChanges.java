package dev.kelpfs.namespace;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The changes of one transaction, applied to the entries as they are stored. */
final class StoredChanges implements RecoveryChanges {
    private final LockedTransaction change;
    private final Writes writes;
    private final Deletes deletes;
    private final MovedFiles moved;
    private final SnapshotView snapshots;
    /** Files that were deleted with their data kept, so that another entry can take over the chunks. */
    private final Map<EntryPath, Entry> released = new HashMap<>();

    private final List<FileChunk> copies = new ArrayList<>();

    private Entry reported = Entry.getDefaultInstance();

    StoredChanges(LockedTransaction change, Writes writes, Deletes deletes, MovedFiles moved, SnapshotView snapshots) {
        this.snapshots = snapshots;
        this.moved = moved;
        this.change = change;
        this.writes = writes;
        this.deletes = deletes;
    }

    @Override
    public void actFor(Origin origin) {
        change.actFor(origin);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        change.held.require(path);
        if (snapshots.covers(path)) return snapshots.find(path);
        // The lock keeps the entry from changing, so an external database is asked only once.
        if (!path.isRoot()) change.steps().readAhead(List.of(path));
        return change.entries.find(path);
    }

    @Override
    public void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException {
        change.held.require(directory);
        if (snapshots.covers(directory)) snapshots.list(directory, range, visitor);
        else EntryPages.list(change.entries, directory, range, visitor);
    }

    @Override
    public Entry create(EntryPath path, Entry entry, WriteOptions options) throws NamespaceException, IOException {
        Entry toWrite = adopted(path, entry);
        return writes.write(change, path, current -> toWrite, options, true);
    }

    /**
     * Applies the path rules for moves to a file that this transaction deleted and then recreated at another path.
     * Completing a multipart upload is not a move: the result has different attributes and keeps the TTL that its data
     * was stored with.
     */
    private Entry adopted(EntryPath path, Entry entry) throws IOException {

        for (Map.Entry<EntryPath, Entry> each : released.entrySet()) {
            if (!isSame(each.getValue(), entry) || each.getKey().equals(path)) continue;
            // Lock the path before copying any data, because a missing lock restarts the transaction.
            change.held.require(path);
            change.moveTargets.add(path);
            Entry adopted = moved.adopted(each.getKey(), path, entry);
            if (!adopted.getChunksList().equals(entry.getChunksList())) copies.addAll(adopted.getChunksList());

            return adopted;
        }
        return entry;
    }

    private static boolean isSame(Entry old, Entry entry) {
        return ids(old).equals(ids(entry))
                && old.getContent().equals(entry.getContent())
                && old.getExtendedMap().equals(entry.getExtendedMap())
                && old.getAttributes().getTtlSec() == entry.getAttributes().getTtlSec()
                && old.getAttributes().getMtime() == entry.getAttributes().getMtime();
    }

    /** Returns normalized chunk ids, since clients and the store represent them differently. */
    private static List<Optional<FileId>> ids(Entry entry) {
        return entry.getChunksList().stream().map(ChunkIds::of).toList();
    }

    /** Deletes the chunks that were copied for an aborted transaction. */
    void abort() {
        if (!copies.isEmpty()) moved.discard(copies);
    }

    @Override
    public Entry edit(EntryPath path, EntryEdit edit, WriteOptions options) throws NamespaceException, IOException {
        return writes.write(change, path, edit, options, false);
    }

    @Override
    public void delete(EntryPath path, DeleteOptions options) throws NamespaceException, IOException {
        if (!options.deletesData())
            find(path).filter(file -> !EntryMode.isDirectory(file)).ifPresent(file -> released.put(path, file));
        deletes.delete(change, path, options);
    }

    @Override
    public void deleteData(EntryPath path, List<FileChunk> chunks, Entry successor) {
        List<FileChunk> numeric = ChunkIds.toNumeric(
                        Entry.newBuilder().addAllChunks(chunks).build())
                .getChunksList();
        Entry kept = ChunkIds.toNumeric(successor);
        List<FileChunk> dropped = EntryRules.dropped(numeric, kept);
        change.steps().releaseData(path, false, dropped, EntryRules.keptBeside(dropped, kept));
    }

    @Override
    public void reinstate(EntryPath path, Entry entry) throws NamespaceException, IOException {
        change.moveTargets.add(path);
        writes.write(
                change,
                path,
                current -> {
                    // An earlier state must not lift a legal hold or shorten a retention period.
                    boolean changesLock = current.filter(
                                    old -> ObjectLockRules.protects(old, change.entries.nowSeconds(), false))
                            .filter(old -> LockAttributes.ALL.stream()
                                    .anyMatch(key -> !Objects.equals(
                                            old.getExtendedMap().get(key),
                                            entry.getExtendedMap().get(key))))
                            .isPresent();
                    if (changesLock) throw NamespaceException.locked(path);
                    return entry;
                },
                WriteOptions.DEFAULT.with(Parents.CREATED_UNLESS_FILE),
                true);
    }

    @Override
    public StoreTransaction steps() {
        return change.steps();
    }

    @Override
    public void commitIfLarge() throws IOException {
        change.commitIfLarge();
    }

    @Override
    public void report(Entry written) {
        reported = written;
    }

    Entry reported() {
        return reported;
    }
}
