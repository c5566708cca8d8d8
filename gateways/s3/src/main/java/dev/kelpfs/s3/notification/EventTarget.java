package dev.kelpfs.s3.notification;

import java.io.IOException;

/** An application or queue that receives events. Thread-safe; calls may block for a bounded time. */
public interface EventTarget extends AutoCloseable {
    /**
     * Sends a message and returns once the target has accepted it.
     *
     * @param key the bucket and object key; messages with the same key are delivered in order
     * @throws RejectedException if the target rejects this particular message; others may still be sent
     * @throws GoneException if the target no longer accepts any messages
     * @throws IOException if the target is unreachable or temporarily unavailable; the message will be retried
     */
    void send(String key, String json) throws IOException;

    @Override
    void close();

    /** Thrown when the target is reachable but rejects a message. */
    final class RejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        public RejectedException(String message) {
            super(message);
        }
    }

    /** Thrown when the target reports that it is permanently gone. */
    final class GoneException extends IOException {
        private static final long serialVersionUID = 1L;

        public GoneException(String message) {
            super(message);
        }
    }

    /** A factory for all supported types of event target. Thread-safe. */
    @FunctionalInterface
    interface Factory {
        /** A factory that always fails, for processes that do not deliver events. */
        Factory NONE = definition -> {
            throw new IOException("event delivery is not available in this process");
        };

        /**
         * Opens a target without sending anything. Each send must time out within a minute, so that the lease cannot expire
         * during a send.
         *
         * @throws IOException if a setting is invalid or the address is not allowed
         */
        EventTarget open(TargetDefinition definition) throws IOException;
    }
}
