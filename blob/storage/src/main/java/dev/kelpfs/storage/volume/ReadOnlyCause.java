package dev.kelpfs.storage.volume;

/** A reason for a volume being read-only. */
public enum ReadOnlyCause {
    /** Marked read-only by an operator or the master. The mark is optionally persisted in the volume info file. */
    MARKED(false),
    /** Like {@link #MARKED}, but deletions are still allowed. */
    MARKED_CAN_DELETE(true),
    /** The source of a move. Held under a lease, and never persisted. */
    FROZEN(false),
    /** Corruption was found when the volume was opened. Readable data is still served. */
    CORRUPT(false),
    /** This process lacks write permission on the data file. */
    UNWRITABLE(false),
    /** A sync failed, so it is unknown which recent writes reached the disk. */
    SYNC_FAILED(false),
    /** The data file was unlinked, so new writes would be lost when the process exits. */
    VANISHED(false),
    /** The device reported several consecutive errors. */
    DEVICE_ERRORS(false),
    /** Writes to the whole disk fail, for example because its file system has become read-only. */
    DISK_FAILED(false),
    /**
     * A change was interrupted between writing the files and updating the index, for example by an out-of-memory error.
     */
    CHANGE_ABORTED(false),
    /** A failed append left bytes that could not be truncated. */
    STUCK_TAIL(false),
    /** A vacuum installed only some of its files; the next server start installs the rest. */
    HALF_VACUUMED(false),
    /** A replacement copy is being received, so new writes would be lost. */
    BEING_REPLACED(false),
    /** The data file is in a remote tier. Deletions change only the index. */
    TIERED(true),
    /** The disk's free space is below the configured minimum. */
    DISK_LOW(true);

    private final boolean deletesAllowed;

    ReadOnlyCause(boolean deletesAllowed) {
        this.deletesAllowed = deletesAllowed;
    }

    public boolean deletesAllowed() {
        return deletesAllowed;
    }

    /**
     * Returns whether a corrupt record may still be replaced. That appends a record but leaves the content as it was, so
     * only causes that make appending unsafe prevent it.
     */
    public boolean repairsAllowed() {
        return this == MARKED || this == FROZEN || this == MARKED_CAN_DELETE || this == CORRUPT || this == DISK_LOW;
    }
}
