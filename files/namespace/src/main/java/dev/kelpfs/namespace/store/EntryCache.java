package dev.kelpfs.namespace.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches recently read entries and negative lookups. Rows being written bypass the cache until the write finishes,
 * which keeps reads monotonic. Thread-safe, except that writes must be serialized.
 */
final class EntryCache {
    private static final long MAX_BYTES = MemoryBudget.ENTRY_CACHE.bytes();
    /** Maximum size of a cached entry. Larger entries, which have many chunks, would evict too many others. */
    private static final int MAX_ENTRY_BYTES = 16 << 10;
    /** Estimated fixed heap overhead of a cached entry and its key. Each serialized byte adds about four more bytes. */
    private static final int BYTES_PER_ENTRY = 600;
    /** Sentinel for a row whose state must be read from the store. */
    static final Entry UNKNOWN = Entry.newBuilder().setName("unknown").build();
    /** Sentinel for a row that is being written. Compared by identity. */
    private static final Entry CHANGING = Entry.newBuilder().setName("changing").build();
    /** Sentinel for a row that does not exist. */
    private static final Entry ABSENT = Entry.newBuilder().setName("absent").build();

    /** The cache. Rows being written have weight 0, so they are never evicted. */
    private final Cache<DirectoryIds.Row, Entry> entries = Caffeine.newBuilder()
            .maximumWeight(MAX_BYTES)
            .weigher((DirectoryIds.Row row, Entry entry) ->
                    isChanging(entry) ? 0 : BYTES_PER_ENTRY + 4 * entry.getSerializedSize())
            .executor(Runnable::run)
            .build();

    /** Returns the cached entry, or null if it does not exist or is not cached. */
    @Nullable
    Entry findNow(DirectoryIds.Row row) {
        Entry known = entries.getIfPresent(row);
        return known == null || isChanging(known) ? null : orNull(known);
    }

    /** Reads a row from the store. */
    @FunctionalInterface
    interface Reader {
        /** Returns the row's entry, or null if it does not exist. */
        @Nullable
        Entry read(DirectoryIds.Row row) throws IOException;
    }

    /** Returns an entry, loading it if necessary, or null if it does not exist. */
    @Nullable
    Entry find(DirectoryIds.Row row, Reader store) throws IOException {
        Entry known = entries.getIfPresent(row);
        if (known != null) return isChanging(known) ? store.read(row) : orNull(known);
        try {
            return load(row, store);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private @Nullable Entry load(DirectoryIds.Row row, Reader store) throws IOException {
        // Load under the key's lock, which writes also take, so that a stale entry cannot be left in the cache.
        Entry[] loaded = new Entry[1];
        Entry cached = entries.asMap().computeIfAbsent(row, missing -> {
            try {
                loaded[0] = store.read(missing);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (loaded[0] == null) return ABSENT;
            return loaded[0].getSerializedSize() <= MAX_ENTRY_BYTES ? loaded[0] : null;
        });
        if (cached == null) return loaded[0];
        return isChanging(cached) ? store.read(row) : orNull(cached);
    }

    void beginWrite(Collection<DirectoryIds.Row> rows) {
        for (DirectoryIds.Row row : rows) entries.put(row, CHANGING);
    }

    /**
     * Finishes a write.
     *
     * @param rows the rows with their new state, or {@link #UNKNOWN} if it must be read
     */
    void endWrite(Map<DirectoryIds.Row, Entry> rows) {
        rows.forEach((row, now) -> {
            if (now == UNKNOWN || now.getSerializedSize() > MAX_ENTRY_BYTES)
                entries.asMap().remove(row);
            else entries.put(row, now);
        });
    }

    private static @Nullable Entry orNull(Entry cached) {
        return cached == ABSENT ? null : cached;
    }

    private static boolean isChanging(Entry entry) {
        return entry == CHANGING;
    }
}
