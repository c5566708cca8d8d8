package dev.kelpfs.http;

/**
 * Handles requests on the connection's event loop, as soon as the request head is complete. It must not block: it
 * either responds immediately, requests the body ({@link Exchange#collect}), or hands off the exchange
 * ({@link Exchange#offload}).
 */
@FunctionalInterface
public interface EventLoopHandler {
    /** Handles one request. The server's {@link ErrorResponses} converts any exception to a response. */
    void handle(Exchange exchange) throws Exception;

    /** Returns a handler that runs {@code handler} on a virtual thread for every request. */
    static EventLoopHandler blocking(BlockingHandler handler) {
        return exchange -> exchange.offload(handler);
    }
}
