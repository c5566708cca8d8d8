package dev.kelpfs.storage.vacuum;

/** The result of committing compacted files. The volume is unchanged in every case except {@link Committed}. */
public sealed interface CommitResult {
    /**
     * The volume has durably switched to the new files.
     *
     * @param wasReadOnly whether the volume was read-only before the commit; the commit preserves this state
     * @param datBytes length of the data file
     * @param revision the compaction revision, modulo 65,536
     */
    record Committed(boolean wasReadOnly, long datBytes, int revision) implements CommitResult {}

    /** The compacted files are missing or incomplete. */
    record NothingCompacted(String detail) implements CommitResult {}

    /** The volume is still being compacted, or another call is committing it. */
    record StillRunning() implements CommitResult {}

    /** The volume entered a failed state after the compaction. The compacted files are kept until cleanup. */
    record Rejected(String reason) implements CommitResult {}

    /** New writes arrived faster than they could be copied. The compacted files are kept for a retry. */
    record Outpaced(String detail) implements CommitResult {}

    /** A needle written during the vacuum is unreadable. The compacted files were deleted. */
    record Unreadable(long keyBits, String detail) implements CommitResult {}

    /** There was no space for the data written during the vacuum. The compacted files were deleted. */
    record NoSpace(String detail) implements CommitResult {}
}
