package dev.kelpfs.storage.volume;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the block checksums of recently verified records in memory, so that a range read verifies only the blocks that
 * it touches. Evicts the least recently used records. Thread-safe.
 *
 * <p>An entry cannot become stale. It belongs to one offset in one open data file, where records are never modified, and
 * a vacuum, remount or restart opens a new file. Nothing is stored on disk, so changes that other software makes to an
 * unmounted volume have no effect either.
 */
public final class BlockChecksumCache {
    /** Approximate heap size of an entry, excluding its checksums. */
    private static final int ENTRY_BYTES = 160;

    private final long maxBytes;

    @GuardedBy("this")
    private final LinkedHashMap<Key, int[]> entries = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("this")
    private long bytes;

    /** Identifies a record. Includes the stored length and checksum, so that their corruption is detected too. */
    record Key(FoundNeedle.Location location, int dataBytes, int checksum) {}

    /**
     * Creates a cache.
     *
     * @param maxBytes the heap budget; each MiB covers about 4 GiB of large records
     */
    public BlockChecksumCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized int @Nullable [] get(Key key) {
        return entries.get(key);
    }

    synchronized void put(Key key, int[] checksums) {
        remove(key);
        entries.put(key, checksums);
        bytes += weight(checksums);
        while (bytes > maxBytes) remove(entries.firstEntry().getKey());
    }

    synchronized void remove(Key key) {
        int[] removed = entries.remove(key);
        if (removed != null) bytes -= weight(removed);
    }

    private static long weight(int[] checksums) {
        return ENTRY_BYTES + (long) checksums.length * Integer.BYTES;
    }
}
