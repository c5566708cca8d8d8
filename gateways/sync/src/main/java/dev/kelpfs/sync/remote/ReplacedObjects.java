package dev.kelpfs.sync.remote;

import dev.kelpfs.sync.follow.Change.Located;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * ETags of objects whose files were recently overwritten locally, by path. An overwritten file loses its reference to
 * the old object, so the ETag is needed to distinguish a local overwrite from a remote one by another client.
 * Thread-safe.
 */
final class ReplacedObjects {
    private static final int MAX_ENTRIES = 10_000;

    private final Map<String, String> etags = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > MAX_ENTRIES;
        }
    };

    /**
     * Records the ETag of a file's object.
     *
     * @param before the file before the change
     */
    synchronized void add(Located before) {
        String etag = before.entry().getRemoteEntry().getRemoteETag();
        if (!etag.isEmpty()) etags.put(before.path(), etag);
    }

    synchronized boolean contains(String path, String etag) {
        return etag.equals(etags.get(path));
    }
}
