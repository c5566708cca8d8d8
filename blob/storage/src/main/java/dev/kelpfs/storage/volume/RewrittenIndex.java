package dev.kelpfs.storage.volume;

import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.index.VolumeCounters;

/**
 * The index and counters for a rewrite's new files. Not thread-safe, and not shared with other operations. The rewrite
 * closes the index unless the volume has taken ownership.
 */
public final class RewrittenIndex implements AutoCloseable {
    private final NeedleIndex index;
    private final VolumeCounters counters = new VolumeCounters();

    RewrittenIndex(NeedleIndex index) {
        this.index = index;
    }

    /** Adds a row that stores a needle. */
    public void put(long keyBits, long entry) {
        counters.put(keyBits, IndexEntry.bodyBytes(entry), index.put(keyBits, entry));
    }

    /** Adds a row that deletes a live needle. */
    public void delete(long keyBits) {
        long before = index.find(keyBits);
        index.put(keyBits, IndexEntry.deleted(before));
        counters.delete(keyBits, before);
    }

    /** See {@link NeedleIndex#find}. */
    public long find(long keyBits) {
        return index.find(keyBits);
    }

    NeedleIndex index() {
        return index;
    }

    VolumeCounters counters() {
        return counters;
    }

    /** Frees the memory. */
    @Override
    public void close() {
        index.close();
    }
}
