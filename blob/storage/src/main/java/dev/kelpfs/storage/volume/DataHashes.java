package dev.kelpfs.storage.volume;

import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.storage.index.IndexEntry;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Hashes over the checksums of a volume's live files, one per file group. The hashes cover the records that start
 * before a given data file offset. A new volume is fully covered; for an existing volume, {@link DataHashScan} must
 * first read the uncovered records. Once the volume is fully covered, every write updates the hashes incrementally.
 *
 * <p>Modified under the write lock; readable by any thread. Results may be briefly inconsistent during an update.
 */
final class DataHashes {
    private final AtomicLongArray groups = new AtomicLongArray(VolumeDigest.GROUPS);
    private volatile long end;

    /**
     * Creates empty hashes.
     *
     * @param end the end of the covered range, which contains no live files
     */
    DataHashes(long end) {
        this.end = end;
    }

    /** Returns a copy of the hashes for rewritten volume files that contain the same needles. */
    DataHashes movedTo(long newEnd) {
        DataHashes moved = new DataHashes(newEnd);
        for (int i = 0; i < VolumeDigest.GROUPS; i++) moved.groups.set(i, groups.get(i));
        return moved;
    }

    /** Returns the offset before which all records are covered. */
    long end() {
        return end;
    }

    /** Returns the hash over all files, or empty if not all of them are covered. */
    OptionalLong all(long datEnd) {
        if (end != datEnd) return OptionalLong.empty();
        long all = 0;
        for (int i = 0; i < VolumeDigest.GROUPS; i++) all ^= groups.get(i);
        return OptionalLong.of(all);
    }

    long ofGroup(int group) {
        return groups.get(group);
    }

    /** Updates the hashes for a newly appended file. */
    void stored(long keyBits, long entry, int checksum, long recordEnd) {
        if (end != IndexEntry.offset(entry)) return;
        toggle(keyBits, entry, checksum);
        end = recordEnd;
    }

    /** Extends the covered range past a newly appended delete marker. */
    void marked(long offset, long recordEnd) {
        if (end == offset) end = recordEnd;
    }

    /** Removes an overwritten or deleted file from the hashes. Call before {@link #stored} or {@link #marked}. */
    void removed(long keyBits, long entry, int checksum) {
        if (IndexEntry.isLive(entry) && IndexEntry.offset(entry) < end) toggle(keyBits, entry, checksum);
    }

    /** Adds a file that was not yet covered. */
    void found(long keyBits, long entry, int checksum) {
        toggle(keyBits, entry, checksum);
    }

    /** Extends the covered range to the given offset. */
    void cover(long newEnd) {
        end = newEnd;
    }

    // Empty files use a checksum of 0, because their stored checksum is never read.
    private void toggle(long keyBits, long entry, int checksum) {
        int group = VolumeDigest.group(keyBits);
        groups.set(
                group,
                groups.get(group) ^ VolumeDigest.ofFile(keyBits, IndexEntry.bodyBytes(entry) == 0 ? 0 : checksum));
    }
}
