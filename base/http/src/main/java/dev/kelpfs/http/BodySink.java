package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * The destination of a {@link Writer}. Writes block while more than {@link HttpLimits#responseWindowBytes} are in
 * flight to the client. Confined to the writer's thread.
 */
public interface BodySink {
    /**
     * Sends a copy of the remaining bytes of {@code source}, so the buffer can be reused afterwards.
     *
     * @throws IOException if the client has disconnected or stalled for too long
     */
    void write(ByteBuffer source) throws IOException, InterruptedException;

    /** Sends the readable bytes of a buffer without copying. The sink releases the buffer, even on failure. */
    void write(ByteBuf source) throws IOException, InterruptedException;

    /** Returns whether {@link #write(FileBytes)} is supported. */
    default boolean acceptsFiles() {
        return false;
    }

    /**
     * Sends a file region using zero-copy I/O. The sink releases the region, even on failure. File regions occupy no
     * buffer memory, so they are subject to a larger flow-control window.
     */
    default void write(FileBytes source) throws IOException, InterruptedException {
        source.release();
        throw new IllegalStateException("this sink does not support file transfers");
    }

    /**
     * Returns the currently recommended write size. Written bytes stay in memory until the client reads them, so the
     * size shrinks while many clients are slow.
     */
    default int pieceBytes() {
        return 64 << 10;
    }

    /** Produces a response body on a virtual thread. */
    @FunctionalInterface
    interface Writer {
        /**
         * Writes the whole body. If this throws before the first byte is written, the client receives an error response;
         * after that, the connection is closed so that the client detects the truncation.
         */
        void writeTo(BodySink sink) throws IOException, InterruptedException;
    }

    /**
     * Writes the next {@code count} bytes of a stream.
     *
     * @param source names the stream in the error message
     * @throws EOFException if the stream ends earlier
     */
    default void copy(InputStream in, long count, String source) throws IOException, InterruptedException {
        byte[] buffer = new byte[(int) Math.min(count, pieceBytes())];
        for (long remaining = count; remaining > 0; ) {
            int bytesRead = in.readNBytes(buffer, 0, (int) Math.min(remaining, buffer.length));
            if (bytesRead == 0) throw new EOFException(source + " is truncated: " + remaining + " bytes missing");
            write(ByteBuffer.wrap(buffer, 0, bytesRead));
            remaining -= bytesRead;
        }
    }
}
