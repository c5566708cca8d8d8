package dev.kelpfs.chunks;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Buffers the bytes of one chunk as they arrive. The buffer grows on demand, so a slow stream uses little memory; if no
 * memory is available, the chunk ends early and is smaller. Not thread-safe. Close the buffer once the chunk is stored.
 */
final class ChunkBuffer implements AutoCloseable {
    private static final int INITIAL_BYTES = 64 << 10;
    private static final int GROWTH_FACTOR = 8;

    private final int maxBytes;
    private final ChunkMemory.Reservation reservation;
    private byte[] bytes;
    private int length;

    /**
     * Creates a buffer, blocking until memory is available.
     *
     * @param maxBytes the maximum chunk size
     * @param expectedBytes the remaining stream length, or -1 if unknown
     */
    ChunkBuffer(ChunkMemory memory, int maxBytes, long expectedBytes) throws IOException {
        this.maxBytes = maxBytes;
        // Allocate one extra byte so that end of stream is detected without growing.
        long first = expectedBytes < 0 ? INITIAL_BYTES : Math.min(INITIAL_BYTES, expectedBytes + 1);
        int initialBytes = (int) Math.min(maxBytes, first);
        this.reservation = memory.acquire(initialBytes);
        this.bytes = new byte[initialBytes];
    }

    /**
     * Reads until the chunk is complete.
     *
     * @return true if the stream has ended
     */
    boolean fill(InputStream in) throws IOException {
        while (length < bytes.length || grow()) {
            int count = in.read(bytes, length, bytes.length - length);
            if (count < 0) return true;
            length += count;
        }
        return false;
    }

    int length() {
        return length;
    }

    /** Returns the bytes read so far, which must not be modified. */
    byte[] content() {
        if (length < bytes.length) bytes = Arrays.copyOf(bytes, length);
        return bytes;
    }

    @Override
    public void close() {
        reservation.close();
    }

    private boolean grow() {
        int larger = (int) Math.min(maxBytes, (long) bytes.length * GROWTH_FACTOR);
        if (larger == bytes.length || !reservation.tryGrow(larger)) return false;
        bytes = Arrays.copyOf(bytes, larger);
        return true;
    }
}
