package dev.kelpfs.http.client;

import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.client.PeerClient.PeerException;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A response with a streamed body. At most one flow-control window of the body is buffered. Closing the response before
 * the end of the body also closes the connection. Not thread-safe.
 */
public final class PeerResponse implements AutoCloseable {
    /** Returned by {@link #contentLength} for a chunked body. */
    public static final long UNKNOWN_LENGTH = -1;

    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;
    private static final int PIECE_BYTES = 64 << 10;

    private final int status;
    private final HttpHeaders headers;
    private final long contentLength;
    private final BodyReader body;
    private final Runnable onClose;

    PeerResponse(int status, HttpHeaders headers, long contentLength, BodyReader body, Runnable onClose) {
        this.status = status;
        this.headers = headers;
        this.contentLength = contentLength;
        this.body = body;
        this.onClose = onClose;
    }

    public int status() {
        return status;
    }

    /** Returns the headers. Names are case-insensitive, and values are ISO-8859-1 (one char per byte). */
    public HttpHeaders headers() {
        return headers;
    }

    /** Returns the body length in bytes, or {@link #UNKNOWN_LENGTH}. */
    public long contentLength() {
        return contentLength;
    }

    /**
     * Returns the body. If the body is truncated, reads throw {@link PeerException} instead of reporting a normal end
     * of stream.
     */
    public BodyReader body() {
        return body;
    }

    /**
     * Creates a server response that streams this peer response to a client and then closes it.
     *
     * @param request the client's request; the body is dropped for HEAD
     * @param headerFilter selects the headers to forward, by name
     */
    public Response relay(Request request, Predicate<CharSequence> headerFilter) {
        boolean transferred = false;
        try {
            Response response = Response.of(status);
            for (var all = headers.iteratorCharSequence(); all.hasNext(); ) {
                Map.Entry<CharSequence, CharSequence> header = all.next();
                if (headerFilter.test(header.getKey())) response.addHeader(header.getKey(), header.getValue());
            }
            boolean hasLength = contentLength != UNKNOWN_LENGTH;
            if (HttpMethod.HEAD.equals(request.method()))
                return hasLength ? response.headLength(contentLength) : response;
            if (contentLength == 0 || status == NO_CONTENT || status == NOT_MODIFIED) return response;
            transferred = true;
            return hasLength ? response.stream(contentLength, this::writeTo) : response.stream(this::writeTo);
        } finally {
            if (!transferred) close();
        }
    }

    private void writeTo(BodySink sink) throws IOException, InterruptedException {
        try (this) {
            ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
            while (body.read(piece) != BodyReader.END) {
                sink.write(piece.flip());
                piece.clear();
            }
        }
    }

    @Override
    public void close() {
        onClose.run();
    }
}
