package dev.kelpfs.http;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A streamed request body. At most one window ({@link HttpLimits#requestWindowBytes}) is buffered; a slow reader
 * applies backpressure to the client. Not thread-safe, and must never be used on an event loop.
 */
public interface BodyReader {
    /** Returned by {@link #read} at the end of the body. */
    int END = -1;

    /**
     * Blocks until at least one byte is available, then copies the available bytes into {@code target}.
     *
     * @return the number of bytes read; {@link #END} after the last byte of a complete body; 0 only if the target is
     *     full
     * @throws RequestBodyException if the body is truncated, malformed, too large or too slow; it is never silently cut
     *     short
     */
    int read(ByteBuffer target) throws IOException;

    /** Returns an empty body. */
    static BodyReader empty() {
        return target -> target.hasRemaining() ? END : 0;
    }
}
