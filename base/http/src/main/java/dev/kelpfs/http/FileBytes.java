package dev.kelpfs.http;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A file region that the kernel can send to a socket without copying. Its methods run on an event loop, which must not
 * block on disk I/O, so the producer should first read the region into the page cache.
 */
public interface FileBytes {
    /** Returns the number of bytes, at least 1. */
    long count();

    /**
     * Transfers bytes to a non-blocking socket.
     *
     * @param socket the socket's file descriptor
     * @param from offset of the first byte to send, relative to this region
     * @return the number of bytes sent, 0 if the socket buffer is full, or a negative number if they must be copied
     *     with {@link #read}
     */
    long sendTo(int socket, long from) throws IOException;

    /**
     * Copies bytes into a buffer, starting at {@code from}.
     *
     * @return the number of bytes copied, at least 1
     */
    int read(ByteBuffer target, long from) throws IOException;

    /** Called exactly once, after the bytes have been sent or abandoned. */
    void release();
}
