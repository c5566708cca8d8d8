package dev.kelpfs.namespace;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * The operations on file data that metadata changes depend on. Thread-safe; methods that throw {@link IOException}
 * block for a bounded time.
 */
public interface StoredData {
    /** An implementation for a namespace without data. */
    StoredData NONE = new StoredData() {
        @Override
        public boolean isDefaultCollection(String collection) {
            return false;
        }

        @Override
        public boolean isSoleNamespace() {
            return true;
        }

        @Override
        public long files(String collection) {
            return 0;
        }

        @Override
        public List<FileChunk> copy(EntryPath path, List<FileChunk> chunks, Ttl ttl) {
            return chunks;
        }

        @Override
        public void discard(Collection<FileChunk> chunks) {}
    };

    /** Returns whether this is the default collection for files outside buckets. */
    boolean isDefaultCollection(String collection);

    /**
     * Returns whether all filers in the cluster, running or stopped, share this namespace. Otherwise another
     * namespace's buckets could use the same collections. Returns false if this cannot be determined.
     */
    boolean isSoleNamespace();

    /** Returns the current number of files in a collection, according to the masters. */
    long files(String collection) throws IOException;

    /**
     * Copies chunks using the placement rules of the given path.
     *
     * @param ttl the TTL of the copy
     * @return chunks with the same content at the same offsets, which no entry references yet
     */
    List<FileChunk> copy(EntryPath path, List<FileChunk> chunks, Ttl ttl) throws IOException;

    /** Deletes chunks that no entry references. */
    void discard(Collection<FileChunk> chunks);
}
