package dev.kelpfs.chunks;

import java.util.Arrays;

/**
 * The bytes of one chunk, and the memory that is reserved for them. {@link ChunkSplitter} fills it; afterwards it may be
 * read by several threads. Close it once the chunk is stored and hashed.
 */
final class ChunkBuffer implements AutoCloseable {
    final ChunkMemory.Reservation small;
    final ChunkMemory.Reservation slow;
    final ChunkMemory.Reservation large;
    private final ChunkMemory memory;
    private final int chunkBytes;

    byte[] bytes = new byte[0];
    int length;

    private volatile boolean isReusable;

    ChunkBuffer(ChunkMemory memory, int chunkBytes) {
        this.memory = memory;
        this.chunkBytes = chunkBytes;
        this.small = memory.emptySmallReservation();
        this.slow = memory.emptySlowReservation();
        this.large = memory.emptyReservation();
    }

    /** Moves the bytes to an array of another size, which is at least their length. */
    void resize(int capacity) {
        if (capacity == bytes.length) return;
        byte[] old = bytes;
        if (capacity == chunkBytes) {
            bytes = memory.allocate(capacity);
            System.arraycopy(old, 0, bytes, 0, length);
        } else {
            bytes = Arrays.copyOf(old, capacity);
        }
        if (old.length == chunkBytes) memory.recycle(old);
    }

    /** Records that no write will read the bytes again, not even an abandoned one. */
    void markReusable() {
        isReusable = true;
    }

    @Override
    public void close() {
        if (isReusable && bytes.length == chunkBytes) memory.recycle(bytes);
        isReusable = false;
        small.close();
        slow.close();

        large.close();
    }
}
