package dev.kelpfs.sync.follow;

import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/** A destination for changes. Thread-safe; calls may block. */
public interface ChangeTarget {
    /** Returns whether a change in the source's log is relevant to this target. Other changes are skipped. */
    default boolean wants(Change change) {
        return true;
    }

    /** Returns whether the initial copy should list a directory. */
    default boolean wantsChildren(Entry directory) {
        return true;
    }

    /**
     * Applies a change. Must be idempotent: this change, and newer changes to the same path, may already have been
     * applied in whole or in part.
     *
     * @throws NotYetException if other changes must be applied first
     * @throws IOException if the change failed; it will be retried
     */
    void apply(Change change) throws IOException;

    /**
     * Copies an existing source entry as part of the initial copy. May be called again for the same entry if the
     * initial copy was interrupted.
     *
     * @throws IOException if the copy failed; it will be retried
     */
    void copy(Located entry) throws IOException;

    /**
     * Returns whether a failure suggests that the whole target is unavailable. If so, the follower waits indefinitely
     * instead of recording the path as failed, unless the target keeps accepting other changes.
     */
    boolean isOutage(IOException failure);

    /**
     * Called periodically with a low watermark, in nanoseconds since the epoch: all later changes are newer than this
     * time.
     */
    default void passed(long timeNanos) {}

    /** Releases the target's connections and threads once its follower has stopped. */
    default void close() {}

    /**
     * Signals that a change depends on others that have not arrived yet; for example, a directory deletion waits for the
     * deletion of its entries. The path is retried with its current state after a short delay. This is not reported as a
     * failure.
     */
    final class NotYetException extends IOException {
        private static final long serialVersionUID = 1L;

        public NotYetException() {
            super("waiting for other changes");
        }
    }
}
