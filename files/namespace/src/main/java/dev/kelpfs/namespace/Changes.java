package dev.kelpfs.namespace;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A set of changes that become visible atomically. Reads through this object see the pending changes. Confined to the
 * thread that runs {@link Namespace#change}.
 */
public final class Changes {
    private final LockedTransaction change;
    private final Writes writes;
    private final Deletes deletes;
    private final MovedFiles moved;
    /** Files that were deleted with their data kept, so that another entry can take over the chunks. */
    private final Map<EntryPath, Entry> released = new HashMap<>();

    private final List<FileChunk> copies = new ArrayList<>();

    Changes(LockedTransaction change, Writes writes, Deletes deletes, MovedFiles moved) {
        this.moved = moved;
        this.change = change;
        this.writes = writes;
        this.deletes = deletes;
    }

    /** Attributes the whole transaction to the client's change that the origin identifies. Call this first. */
    public void actFor(Origin origin) {
        change.actFor(origin);
    }

    /** Looks up an entry and locks it until the transaction ends. */
    public Optional<Entry> find(EntryPath path) throws IOException {
        change.held.require(path);
        return change.entries.find(path);
    }

    /** Lists a directory and locks it until the transaction ends. Stops when the visitor returns false. */
    public void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException {
        change.held.require(directory);
        EntryPages.list(change.entries, directory, range, visitor);
    }

    /**
     * Creates or replaces an entry; see {@link Namespace#create}.
     *
     * @return the resulting entry
     */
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

    /**
     * Modifies an entry; see {@link Namespace#edit}.
     *
     * @return the resulting entry
     */
    public Entry edit(EntryPath path, EntryEdit edit, WriteOptions options) throws NamespaceException, IOException {
        return writes.write(change, path, edit, options, false);
    }

    /**
     * Deletes an entry; see {@link Namespace#delete}. A very large directory is deleted in batches, and the first batch
     * also commits any earlier changes.
     */
    public void delete(EntryPath path, DeleteOptions options) throws NamespaceException, IOException {
        if (!options.deletesData())
            find(path).filter(file -> !EntryMode.isDirectory(file)).ifPresent(file -> released.put(path, file));
        deletes.delete(change, path, options);
    }
}
