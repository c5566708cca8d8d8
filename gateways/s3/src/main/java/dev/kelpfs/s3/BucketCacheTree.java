package dev.kelpfs.s3;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Caches a bucket's entry for the duration of a request. Authorization, encryption and quota checks all read the entry,
 * and on a standalone gateway each read would be a call to the filer.
 *
 * <p>A transaction rereads the entry once, after locking the bucket. Settings that govern the change itself, such as
 * versioning, are therefore never stale.
 */
final class BucketCacheTree extends ForwardingFileTree {
    /** The entries cached for the current request or transaction. */
    private static final ScopedValue<Map<EntryPath, Optional<Entry>>> CACHE = ScopedValue.newInstance();

    BucketCacheTree(FileTree files) {
        super(files);
    }

    /** Handles a request. */
    @FunctionalInterface
    interface Handling<T> {
        T run() throws Exception;
    }

    /** Runs a request handler with a fresh bucket cache. */
    static <T> T during(Handling<T> handling) throws Exception {
        return ScopedValue.where(CACHE, new HashMap<>(2)).call(handling::run);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        if (!CACHE.isBound() || !isBucket(path)) return super.find(path);
        Map<EntryPath, Optional<Entry>> cache = CACHE.get();
        Optional<Entry> found = cache.get(path);
        if (found != null) return found;
        Optional<Entry> read = super.find(path);
        cache.put(path, read);
        return read;
    }

    private boolean isBucket(EntryPath path) {
        return path.isIn(buckets());
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
        if (!CACHE.isBound()) return super.change(paths, step);
        try {
            return super.change(
                    paths,
                    changes ->
                            ScopedValue.where(CACHE, new HashMap<>(2)).<T, IOException>call(() -> step.run(changes)));
        } finally {
            // The bucket itself may have changed.
            if (paths.stream().anyMatch(this::isBucket)) CACHE.get().clear();
        }
    }
}
