package dev.kelpfs.http;

import dev.kelpfs.core.MemoryBudget;

/**
 * Per-server limits on clients.
 *
 * @param maxUriBytes maximum request line length; 414 if exceeded
 * @param maxHeaderBytes maximum total size of a request's headers; 431 if exceeded
 * @param maxHeaders maximum number of request headers; 431 if exceeded
 * @param maxBodyBytes maximum request body size; 413 if exceeded
 * @param maxConnections maximum number of open connections, at most three quarters of them from one address; excess
 *     connections receive 503 and are closed
 * @param requestWindowBytes body bytes buffered per request while waiting for the handler
 * @param responseWindowBytes body bytes buffered per response while waiting for the client
 * @param drainBytes maximum amount of unread request body that is discarded to keep the connection alive; a longer
 *     remainder closes it
 */
public record HttpLimits(
        int maxUriBytes,
        int maxHeaderBytes,
        int maxHeaders,
        long maxBodyBytes,
        int maxConnections,
        int requestWindowBytes,
        int responseWindowBytes,
        int drainBytes) {

    /** The heap that a connection uses while a handler waits for its request body. */
    private static final int CONNECTION_BYTES = 12 << 10;

    private static final int MAX_CONNECTIONS =
            (int) Math.min(MemoryBudget.CONNECTIONS.bytes() / CONNECTION_BYTES, 1_000_000);

    private static final HttpLimits DEFAULTS =
            new HttpLimits(64 << 10, 64 << 10, 256, Long.MAX_VALUE, MAX_CONNECTIONS, 512 << 10, 256 << 10, 256 << 10);

    public HttpLimits {
        positive(maxUriBytes, "maxUriBytes");
        positive(maxHeaderBytes, "maxHeaderBytes");
        positive(maxHeaders, "maxHeaders");
        positive(maxBodyBytes, "maxBodyBytes");
        positive(maxConnections, "maxConnections");
        positive(requestWindowBytes, "requestWindowBytes");
        positive(responseWindowBytes, "responseWindowBytes");
        if (drainBytes < 0) throw new IllegalArgumentException("drainBytes must not be negative, got " + drainBytes);
    }

    /**
     * Returns the defaults: 64 KiB each for the request line and headers, 256 headers, unlimited body size, as many
     * connections as {@link MemoryBudget#CONNECTIONS} allows, 512 KiB request and 256 KiB response windows, and a 256 KiB drain limit.
     */
    public static HttpLimits defaults() {
        return DEFAULTS;
    }

    public HttpLimits withMaxUriBytes(int bytes) {
        return new HttpLimits(
                bytes,
                maxHeaderBytes,
                maxHeaders,
                maxBodyBytes,
                maxConnections,
                requestWindowBytes,
                responseWindowBytes,
                drainBytes);
    }

    public HttpLimits withMaxHeaders(int bytes, int count) {
        return new HttpLimits(
                maxUriBytes,
                bytes,
                count,
                maxBodyBytes,
                maxConnections,
                requestWindowBytes,
                responseWindowBytes,
                drainBytes);
    }

    public HttpLimits withMaxBodyBytes(long bytes) {
        return new HttpLimits(
                maxUriBytes,
                maxHeaderBytes,
                maxHeaders,
                bytes,
                maxConnections,
                requestWindowBytes,
                responseWindowBytes,
                drainBytes);
    }

    public HttpLimits withMaxConnections(int connections) {
        return new HttpLimits(
                maxUriBytes,
                maxHeaderBytes,
                maxHeaders,
                maxBodyBytes,
                connections,
                requestWindowBytes,
                responseWindowBytes,
                drainBytes);
    }

    public HttpLimits withWindows(int requestBytes, int replyBytes) {
        return new HttpLimits(
                maxUriBytes,
                maxHeaderBytes,
                maxHeaders,
                maxBodyBytes,
                maxConnections,
                requestBytes,
                replyBytes,
                drainBytes);
    }

    private static void positive(long value, String name) {
        if (value <= 0) throw new IllegalArgumentException(name + " must be positive, got " + value);
    }
}
