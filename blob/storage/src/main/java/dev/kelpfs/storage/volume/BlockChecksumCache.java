package dev.kelpfs.storage.volume;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the block checksums of recently verified records in memory, so that a range read verifies only the blocks that
 * it touches.  Thread-safe.
 *
 * <p>An entry cannot become stale. It belongs to one offset in one open data file, where records are never modified, and
 * a vacuum, remount or restart opens a new file. Nothing is stored on disk, so changes that other software makes to an
 * unmounted volume have no effect either.
 */
public final class BlockChecksumCache {
    /** Approximate heap size of an entry, excluding its checksums. */
    private static final int ENTRY_BYTES = 160;

    private final Cache<Key, int[]> entries;

    /** Identifies a record. Includes the stored length and checksum, so that their corruption is detected too. */
    record Key(FoundNeedle.Location location, int dataBytes, int checksum) {}

    /**
     * Creates a cache.
     *
     * @param maxBytes the heap budget; each MiB covers about 4 GiB of large records
     */
    public BlockChecksumCache(long maxBytes) {
        this.entries = Caffeine.newBuilder()
                .maximumWeight(maxBytes)
                .weigher((Key _, int[] checksums) -> ENTRY_BYTES + checksums.length * Integer.BYTES)
                .executor(Runnable::run)
                .build();
    }

    int @Nullable [] get(Key key) {
        return entries.getIfPresent(key);
    }

    void put(Key key, int[] checksums) {
        entries.put(key, checksums);
    }

    void remove(Key key) {
        entries.invalidate(key);
    }
}
