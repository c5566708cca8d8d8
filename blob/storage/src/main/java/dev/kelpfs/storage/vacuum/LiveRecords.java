package dev.kelpfs.storage.vacuum;

import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.volume.RewrittenIndex;

/**
 * Counts the records that a vacuum must copy. The index may change concurrently; records that are deleted or
 * overwritten during the count may or may not be included.
 */
final class LiveRecords {
    private LiveRecords() {}

    /** The number and total length of a set of records. */
    record Sum(long records, long bytes) {}

    /** Returns whether the entry is a live record that starts before {@code datEnd}. */
    static boolean isLiveBefore(long entry, long datEnd) {
        return IndexEntry.isLive(entry) && IndexEntry.offset(entry) < datEnd;
    }

    /** Sums the live records that start before {@code datEnd}. */
    static Sum sum(NeedleIndex index, long datEnd, RecordVersion version) {
        long[] sum = new long[2];
        index.forEach((_, entry) -> {
            if (!isLiveBefore(entry, datEnd)) return;
            sum[0]++;
            sum[1] += version.recordBytes(IndexEntry.bodyBytes(entry));
        });
        return new Sum(sum[0], sum[1]);
    }

    /** Returns the number of live records missing from a copy; see {@link #isCopied}. */
    static long missing(NeedleIndex index, RewrittenIndex copy, long datEnd, RecordVersion version) {
        long[] missing = new long[1];
        index.forEach((keyBits, entry) -> {
            if (isLiveBefore(entry, datEnd) && !isCopied(copy, keyBits, entry, version)) missing[0]++;
        });
        return missing[0];
    }

    /**
     * Returns whether the new index has a record of the same size for the key. Body lengths are not compared, because
     * copying may have corrected them.
     */
    static boolean isCopied(RewrittenIndex copy, long keyBits, long entry, RecordVersion version) {
        long copied = copy.find(keyBits);
        return IndexEntry.isLive(copied)
                && version.recordBytes(IndexEntry.bodyBytes(copied))
                        == version.recordBytes(IndexEntry.bodyBytes(entry));
    }
}
