package dev.kelpfs.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file with positional reads and writes; there is no cursor. Threads may read and write concurrently as long as
 * their written ranges do not overlap. {@link #truncate} and {@link #close} must not run concurrently with other calls.
 *
 * <p>Calls after {@link #close} throw {@link java.nio.channels.ClosedChannelException}; a call in progress either
 * completes normally or throws that exception. Modifying a file opened with {@link Disk.Open#READ} throws
 * {@link java.nio.channels.NonWritableChannelException}, and a negative offset throws {@link IllegalArgumentException}.
 * Interrupting a thread neither aborts a call nor closes the file.
 */
public interface DiskFile extends Closeable {
    /**
     * Returned by {@link #readNow} if the bytes are not cached in memory, or if the file system cannot determine that.
     */
    int WOULD_BLOCK = -2;

    /** Returned by the read methods at or past the end of the file. */
    int END_OF_FILE = -1;

    /**
     * Returned by {@link #send} if zero-copy is unavailable for this file or socket, so the caller must copy the bytes.
     */
    int CANNOT_SEND = -3;

    /**
     * Reads into the remaining space of {@code target}, starting at {@code offset}, and advances its position. May
     * block.
     *
     * @return the number of bytes read, possibly fewer than requested, or {@link #END_OF_FILE}
     */
    int read(ByteBuffer target, long offset) throws IOException;

    /**
     * Like {@link #read}, but continues until {@code target} is full.
     *
     * @return false if the file ended first; the bytes up to its end have then been read
     */
    default boolean fill(ByteBuffer target, long offset) throws IOException {
        long base = offset - target.position();
        while (target.hasRemaining()) {
            if (read(target, base + target.position()) < 0) return false;
        }
        return true;
    }

    /**
     * Like {@link #read}, but reads only data that is already in memory, for threads that must not block. Requires a
     * direct buffer.
     *
     * @return the number of bytes read (a short read means that the rest would block or the file has ended),
     *     {@link #END_OF_FILE}, or {@link #WOULD_BLOCK}
     */
    int readNow(ByteBuffer target, long offset) throws IOException;

    /** Returns whether {@link #send} may work for this file. */
    default boolean canSend() {
        return false;
    }

    /**
     * Sends bytes to a non-blocking socket using a zero-copy kernel transfer. Blocks on the disk if the bytes are not
     * in memory.
     *
     * @param socket the socket's file descriptor
     * @return the number of bytes sent, possibly fewer than requested; 0 if the socket buffer is full or the file has
     *     ended; or {@link #CANNOT_SEND}
     */
    default long send(int socket, long offset, long bytes) throws IOException {
        return CANNOT_SEND;
    }

    /**
     * Writes all remaining bytes of the buffers in order, starting at {@code offset}, and advances their positions. On
     * failure, any part of the data may have been written.
     *
     * @throws DiskFullException if there is no space left
     */
    void write(ByteBuffer[] sources, long offset) throws IOException;

    default void write(ByteBuffer source, long offset) throws IOException {
        write(new ByteBuffer[] {source}, offset);
    }

    /** Returns the length in bytes. */
    long size() throws IOException;

    /**
     * Preallocates the first {@code bytes} bytes without changing the file length. Does nothing if the disk does not
     * support it.
     *
     * @throws DiskFullException if there is not enough space
     */
    default void reserve(long bytes) throws IOException {}

    /** Truncates the file to {@code size} bytes; a size beyond the current length is an error. */
    void truncate(long size) throws IOException;

    /**
     * Flushes the file's content and length to stable storage. After a failure the on-disk state is unknown. Do not
     * retry a failed sync: the second call may succeed even though the data was lost.
     */
    void sync() throws IOException;

    /** Closes the file without syncing it. Idempotent. */
    @Override
    void close() throws IOException;
}
