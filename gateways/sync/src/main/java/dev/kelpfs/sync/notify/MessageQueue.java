package dev.kelpfs.sync.notify;

import java.io.IOException;

/** A sink for arbitrary keyed messages. Thread-safe; calls may block. */
public interface MessageQueue extends AutoCloseable {
    /**
     * Sends a message and blocks until the receiver acknowledges it.
     *
     * @param key ordering key; messages with the same key stay in order if they are sent sequentially
     * @throws NotificationQueue.RejectedException if the receiver rejects this message; others can still be sent
     * @throws GoneException if the receiver no longer accepts messages
     * @throws IOException if the receiver is unreachable or unavailable
     */
    void send(String key, String json) throws IOException;

    @Override
    void close();

    /** Signals that the receiver has reported itself permanently gone. */
    final class GoneException extends IOException {
        private static final long serialVersionUID = 1L;

        GoneException(String message) {
            super(message);
        }
    }
}
