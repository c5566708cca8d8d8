package dev.kelpfs.storage.vacuum;

/** Receives the progress of a compaction. Called on the compacting thread; must not block. */
@FunctionalInterface
public interface CompactObserver {
    /**
     * Reports progress, about once per MiB.
     *
     * @param sourceBytes total length of the records read from the old data file so far
     */
    void processed(long sourceBytes);

    /**
     * Called when an unreadable live record is dropped, or when a conflict between the index and the data file is
     * resolved in favor of the index. Both happen only if {@code dropUnreadable} is set.
     *
     * @param detail the file, the offset and the problem
     */
    default void dropped(long keyBits, String detail) {}

    /** Polled before every record; returning true cancels the compaction. */
    default boolean isCancelled() {
        return false;
    }
}
