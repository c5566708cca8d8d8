package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A set of changes that become visible atomically. Reads through this object see the pending changes. Confined to the
 * thread that runs {@link Namespace#change}.
 */
public interface Changes {
    /** Attributes the whole transaction to the client's change that the origin identifies. Call this first. */
    void actFor(Origin origin);

    /** Looks up an entry and locks it until the transaction ends. */
    Optional<Entry> find(EntryPath path) throws IOException;

    /** Lists a directory and locks it until the transaction ends. Stops when the visitor returns false. */
    void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException;

    /**
     * Creates or replaces an entry; see {@link Namespace#create}.
     *
     * @return the resulting entry
     */
    Entry create(EntryPath path, Entry entry, WriteOptions options) throws NamespaceException, IOException;

    /**
     * Modifies an entry; see {@link Namespace#edit}.
     *
     * @return the resulting entry
     */
    Entry edit(EntryPath path, EntryEdit edit, WriteOptions options) throws NamespaceException, IOException;

    /**
     * Deletes an entry; see {@link Namespace#delete}. A very large directory is deleted in batches, and the first batch
     * also commits any earlier changes.
     */
    void delete(EntryPath path, DeleteOptions options) throws NamespaceException, IOException;

    /**
     * Deletes data of the file at a path, after the commit and the retention window.
     *
     * @param successor an entry whose data is kept, even if it is among the chunks
     */
    void deleteData(EntryPath path, List<FileChunk> chunks, Entry successor);

    /** Commits the changes so far if there are very many. Only for work that need not be atomic. */
    void commitIfLarge() throws IOException;

    /** Names the entry from which the receipt of a {@linkplain #actFor client's change} is built. */
    void report(Entry written);
}
