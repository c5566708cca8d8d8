package dev.kelpfs.sync.notify;

import java.io.IOException;

/** A receiver of change notifications. Thread-safe; calls may block. */
public interface NotificationQueue extends AutoCloseable {
    /**
     * Returns the queue type, which is its section name in {@code notification.toml} and part of the key of its stored
     * offset.
     */
    String name();

    /** Returns the number of changes that are sent concurrently. */
    int parallel();

    /** Returns whether this queue should be notified of the change. */
    default boolean wants(Notification change) {
        return true;
    }

    /**
     * Sends a change and blocks until the receiver acknowledges it.
     *
     * @throws RejectedException if the receiver rejects this change; others can still be sent
     * @throws IOException if the receiver is unreachable or unavailable; the change is resent
     */
    void send(Notification change) throws IOException;

    @Override
    void close();

    /** Signals that the receiver is reachable but rejected one change. */
    final class RejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        public RejectedException(String message) {
            super(message);
        }
    }
}
