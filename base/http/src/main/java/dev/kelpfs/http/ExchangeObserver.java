package dev.kelpfs.http;

/**
 * Observes every exchange on a server, to record metrics or add common response headers. Called on event loops; must
 * not block or throw.
 */
public interface ExchangeObserver {
    /** A no-op observer. */
    ExchangeObserver NONE = new ExchangeObserver() {};

    /** Called just before a response head is written, including for errors. May add headers to the response. */
    default void responding(Request request, Response response) {}

    /**
     * Called when the response has been handed to the connection, or the client has disconnected first.
     *
     * @param status the status sent, or 0 if the client disconnected before the response
     * @param nanos time elapsed since the request head was complete
     */
    default void completed(Request request, int status, long nanos) {}
}
