package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/**
 * Handles short messages on a connection that has been upgraded from HTTP ({@link Exchange#upgradeToMessages}). Called
 * on event loops and must not block. Responses may be sent in any order.
 */
@FunctionalInterface
public interface MessageHandler {
    /**
     * Handles one message. Throwing closes the connection.
     *
     * @param content only valid until this method returns; copy it to keep it longer
     */
    void handle(ByteBuf content, Sender sender);

    /** The sender of a message, awaiting the response. */
    interface Sender {
        /**
         * Sends the response. Must be called once, from any thread.
         *
         * @param content appends the response to the buffer; called on the event loop
         */
        void respond(Consumer<ByteBuf> content);

        /**
         * Returns whether the connection is closed. If so, the response would be discarded, and the sender may have
         * retried on another server. Thread-safe.
         */
        boolean isClosed();

        /** Schedules {@code work} on the event loop, after pending tasks. Callers must bound the number of calls. */
        void later(Runnable work);

        /** Runs {@code work} on a virtual thread, where it may block. */
        void offload(Runnable work);
    }
}
