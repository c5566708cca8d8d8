package dev.kelpfs.sync.broker;

import java.io.IOException;

/** A connection to a broker. Thread-safe. */
interface BrokerConnection extends AutoCloseable {
    /** Returns false once either side has closed the connection. */
    boolean isOpen();

    /**
     * Sends a message and returns once the broker has stored it.
     *
     * @throws IOException if it was not stored or the outcome is unknown; the message gives the reason
     */
    void send(byte[] message) throws IOException, InterruptedException;

    /** Closes the connection within a few seconds. In-flight sends fail. */
    @Override
    void close();

    /** Returns the message of the innermost cause, which is usually the most informative. */
    static String reasonOf(Throwable failure) {
        String message = failure.toString();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause.getMessage() != null) message = cause.getMessage();
        }
        return message;
    }
}
