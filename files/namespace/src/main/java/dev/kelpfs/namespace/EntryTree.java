package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/** The operations that the {@link Namespace} offers on entries as they are stored, and that a view of it offers on the files that it shows. Thread-safe. */
public interface EntryTree {
    /** See {@link Namespace#find}. */
    Optional<Entry> find(EntryPath path) throws IOException;

    /** See {@link Namespace#findNow}. */
    Optional<Entry> findNow(EntryPath path) throws IOException;

    /** See {@link Namespace#list}. */
    void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException;

    /** See {@link Namespace#delete}. */
    Optional<SubscribeMetadataResponse> delete(EntryPath path, DeleteOptions options)
            throws NamespaceException, IOException;

    /** See {@link Namespace#rename(EntryPath, EntryPath, RenameOptions)}. */
    Optional<SubscribeMetadataResponse> rename(EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException;

    /** See {@link Namespace#change}. */
    <T> T change(Collection<EntryPath> paths, Namespace.Transactional<T> body) throws NamespaceException, IOException;
}
