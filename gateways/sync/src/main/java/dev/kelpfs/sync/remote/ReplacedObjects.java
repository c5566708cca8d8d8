package dev.kelpfs.sync.remote;

import dev.kelpfs.sync.follow.Change.Located;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Cache of the remote ETags of recently overwritten files, by path. Overwriting a file drops its reference to the old
 * remote object; the cached ETag identifies that object, so it is not mistaken for another client's write. Thread-safe.
 */
final class ReplacedObjects {
    private static final int MAX_ENTRIES = 10_000;

    /** Evicted in insertion order; unlike in a cache, the most recent entries must all be present. */
    private final SequencedMap<String, String> etags = new LinkedHashMap<>();

    /**
     * Records the ETag of a file's object.
     *
     * @param before the file before the change
     */
    synchronized void add(Located before) {
        String etag = before.entry().getRemoteEntry().getRemoteETag();
        if (!etag.isEmpty()) etags.put(before.path(), etag);
        if (etags.size() > MAX_ENTRIES) etags.pollFirstEntry();
    }

    synchronized boolean contains(String path, String etag) {
        return etag.equals(etags.get(path));
    }
}
