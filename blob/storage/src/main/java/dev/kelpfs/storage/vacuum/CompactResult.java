package dev.kelpfs.storage.vacuum;

/**
 * The result of compacting a volume. The volume itself is always unchanged, and new files remain only for
 * {@link Compacted}.
 */
public sealed interface CompactResult {
    /**
     * The new files are ready for {@link Vacuum#commit}.
     *
     * @param copied number of needles copied
     * @param expired number of needles skipped because they expired
     * @param dropped number of unreadable needles dropped, if the options allow it
     * @param datBytes length of the new data file
     */
    record Compacted(long copied, long expired, long dropped, long datBytes) implements CompactResult {}

    /** The volume is already being compacted or committed; this call did nothing. */
    record AlreadyRunning() implements CompactResult {}

    /** The volume's state does not allow compaction. The reason is human-readable. */
    record Rejected(String reason) implements CompactResult {}

    /** The disk does not have enough free space. The detail is human-readable. */
    record NoSpace(String detail) implements CompactResult {}

    /**
     * A live record is unreadable, or an unindexed record may still be live. The record is left in place, to be
     * repaired from another replica or by an index rebuild.
     *
     * @param keyBits the record's key
     * @param detail the file, the offset, the problem and a remedy
     */
    record Unreadable(long keyBits, String detail) implements CompactResult {}

    /** The compaction was cancelled by the observer or by {@link Vacuum#cleanup}. */
    record Cancelled() implements CompactResult {}

    /** The volume was unmounted before or during the compaction. */
    record Unmounted() implements CompactResult {}
}
