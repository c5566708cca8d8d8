package dev.kelpfs.storage.volume;

/** The result of deleting a needle. Disk errors are thrown as exceptions instead. */
public sealed interface DeleteResult {
    /** The needle was deleted. */
    record Deleted(int bodyBytes) implements DeleteResult {}

    /** The needle does not exist or was already deleted. */
    record NotFound() implements DeleteResult {
        static final NotFound INSTANCE = new NotFound();
    }

    /** The needle has a different cookie. */
    record WrongCookie() implements DeleteResult {}

    /** The volume does not accept deletions. The reason is human-readable. */
    record ReadOnly(String reason) implements DeleteResult {}

    /** The disk has no space for the delete marker; nothing was deleted. */
    record DiskFull(String detail) implements DeleteResult {}

    /** The caller should retry: another thread holds the write lock or, for a queued deletion, the queue is full. */
    record Busy() implements DeleteResult {
        static final Busy INSTANCE = new Busy();
    }

    /** The volume was unmounted concurrently. */
    record Unmounted() implements DeleteResult {
        static final Unmounted INSTANCE = new Unmounted();
    }
}
