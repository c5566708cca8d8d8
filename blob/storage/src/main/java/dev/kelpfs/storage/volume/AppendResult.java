package dev.kelpfs.storage.volume;

/** The result of storing a needle. Disk errors are thrown as exceptions instead. */
public sealed interface AppendResult {
    /**
     * The needle was stored, durably if requested.
     *
     * @param dataBytes length of the data
     * @param checksum CRC-32C of the data, used as the ETag
     * @param appendEpochNanos the record's append time
     */
    record Stored(int dataBytes, int checksum, long appendEpochNanos) implements AppendResult {}

    /** An identical record, with the same cookie and data, already exists, so nothing was written. */
    record Unchanged(int dataBytes, int checksum) implements AppendResult {}

    /** The key exists with a different cookie. */
    record WrongCookie() implements AppendResult {}

    /** The volume is read-only. The reason is human-readable. */
    record ReadOnly(String reason) implements AppendResult {}

    /** The volume has reached the maximum size that its index can address. */
    record VolumeFull(String detail) implements AppendResult {}

    /** The disk is full; nothing was stored. */
    record DiskFull(String detail) implements AppendResult {}

    /** The caller should retry: another thread holds the write lock or, for a queued append, the queue is full. */
    record Busy() implements AppendResult {
        static final Busy INSTANCE = new Busy();
    }

    /** The volume was unmounted concurrently. */
    record Unmounted() implements AppendResult {
        static final Unmounted INSTANCE = new Unmounted();
    }
}
