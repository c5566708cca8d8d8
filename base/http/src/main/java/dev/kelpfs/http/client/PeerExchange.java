package dev.kelpfs.http.client;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponse;

/**
 * A client exchange: the request and the consumer of its response. All methods are called on the connection's event
 * loop. Exactly one of {@link #end} and {@link #fail} is called, exactly once, after which the request's buffers are no
 * longer used.
 */
abstract class PeerExchange {
    private final PeerRequest request;
    /** True once the request has been retried because its pooled connection was stale. */
    private boolean retried;

    PeerExchange(PeerRequest request) {
        this.request = request;
    }

    final PeerRequest request() {
        return request;
    }

    /** Claims the single allowed retry; returns true only on the first call. */
    final boolean claimRetry() {
        boolean first = !retried;
        retried = true;
        return first;
    }

    abstract void started(PeerConnection connection);

    abstract void head(HttpResponse head);

    /**
     * Accepts a fragment of the response body and takes ownership of the buffer.
     *
     * @return the reason to abort the exchange, or the empty string to continue
     */
    abstract String content(ByteBuf piece);

    /**
     * Returns whether the reader is applying backpressure, in which case the peer's silence does not count toward the
     * timeout.
     */
    abstract boolean isReaderBehind();

    abstract void end();

    abstract void fail(PeerFailure kind, String reason);
}
