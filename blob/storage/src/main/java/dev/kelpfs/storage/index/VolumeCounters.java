package dev.kelpfs.storage.index;

import dev.kelpfs.core.VolumeDigest;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A volume's counters, accumulated over its index rows (docs/protocol/disk-format.md, Counters). There is a single
 * writer, which holds the write lock or is opening the volume; any thread may read individual values.
 */
public final class VolumeCounters {
    private final AtomicLong puts = new AtomicLong();
    private final AtomicLong putBytes = new AtomicLong();
    private final AtomicLong deletions = new AtomicLong();
    private final AtomicLong deletedBytes = new AtomicLong();
    private final AtomicLong maxKey = new AtomicLong();
    /** The number of live files and the XOR of their hashes, which together form the digest. */
    private final AtomicLong live = new AtomicLong();

    private final AtomicLong hash = new AtomicLong();

    /** Updates the counters for an index row that stores a needle, given the key's previous entry. */
    public void put(long keyBits, int bodyBytes, long before) {
        observeKey(keyBits);
        add(puts, 1);
        add(putBytes, bodyBytes);
        updateDigest(keyBits, bodyBytes, 1);
        if (!IndexEntry.isLive(before)) return;
        countDeletion(IndexEntry.bodyBytes(before));
        updateDigest(keyBits, IndexEntry.bodyBytes(before), -1);
    }

    /** Updates the counters for a tombstone row, given the key's previous entry. */
    public void delete(long keyBits, long before) {
        observeKey(keyBits);
        countDeletion(IndexEntry.isLive(before) ? IndexEntry.bodyBytes(before) : 0);
        if (IndexEntry.isLive(before)) updateDigest(keyBits, IndexEntry.bodyBytes(before), -1);
    }

    /** Updates the digest when a file is added or removed. */
    private void updateDigest(long keyBits, int bodyBytes, int files) {
        add(live, files);
        hash.setRelease(hash.getPlain() ^ VolumeDigest.ofFile(keyBits, bodyBytes));
    }

    private void countDeletion(int bodyBytes) {
        add(deletions, 1);
        add(deletedBytes, bodyBytes);
    }

    /** Updates the largest key. */
    public void observeKey(long keyBits) {
        if (Long.compareUnsigned(keyBits, maxKey.getPlain()) > 0) maxKey.setRelease(keyBits);
    }

    // There is a single writer, so avoid an atomic add: opening a volume counts millions of rows.
    private static void add(AtomicLong counter, long delta) {
        counter.setRelease(counter.getPlain() + delta);
    }

    public long puts() {
        return puts.get();
    }

    public long putBytes() {
        return putBytes.get();
    }

    public long deletions() {
        return deletions.get();
    }

    public long deletedBytes() {
        return deletedBytes.get();
    }

    /** Returns the number of live files. */
    public long live() {
        return live.get();
    }

    /** Returns the XOR of {@link VolumeDigest#ofFile} over all live files. */
    public long hash() {
        return hash.get();
    }

    public long maxKey() {
        return maxKey.get();
    }
}
