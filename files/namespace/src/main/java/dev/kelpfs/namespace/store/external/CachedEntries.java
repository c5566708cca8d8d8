package dev.kelpfs.namespace.store.external;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Keeps a few entries in memory, which is exact because only one filer uses a database. Thread-safe, except that writes must be serialized. */
final class CachedEntries {
    private static final int MAX_ENTRIES = 4096;

    /** Replaced rather than cleared, so that a load that is in flight cannot leave a stale entry. */
    private volatile ConcurrentMap<EntryPath, Optional<Entry>> entries = new ConcurrentHashMap<>();
    /** Whether the last write failed, and may still take effect. */
    private volatile boolean isInDoubt;

    Optional<Entry> find(EntryPath path, EntryReader store) throws IOException {
        if (entries.size() > MAX_ENTRIES) entries = new ConcurrentHashMap<>();
        ConcurrentMap<EntryPath, Optional<Entry>> known = entries;
        if (isInDoubt) return store.find(path);
        try {
            return known.computeIfAbsent(path, _ -> load(path, store));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Optional<Entry> load(EntryPath path, EntryReader store) {
        try {
            return store.find(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Forgets what a write may have changed. Must be called after it has ended. */
    void written(List<StoreChange> changes, boolean hasSucceeded) {
        if (!hasSucceeded) isInDoubt = true;
        else if (!changes.isEmpty()) isInDoubt = false;
        if (!hasSucceeded || changes.stream().anyMatch(StoreChange.Move.class::isInstance))
            entries = new ConcurrentHashMap<>();
        for (StoreChange change : changes) {
            if (change instanceof StoreChange.Put put) entries.remove(put.path());
            else if (change instanceof StoreChange.Delete delete) entries.remove(delete.path());
        }
    }
}
