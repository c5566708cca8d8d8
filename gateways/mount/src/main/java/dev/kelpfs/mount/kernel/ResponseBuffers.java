package dev.kelpfs.mount.kernel;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A pool of response buffers that retains a limited number of large buffers for reuse. Each in-flight kernel request
 * uses one buffer.
 */
final class ResponseBuffers {
    /**
     * Maximum number of zero-copy buffers in a response: the number of blocks that a maximum-size read can span, plus
     * one.
     */
    static final int MAX_PARTS = 4;

    private static final int SMALL_BYTES = 8 << 10;
    private static final int MAX_POOLED_LARGE = 8;

    private final ConcurrentLinkedQueue<Buffer> small = new ConcurrentLinkedQueue<>();
    private final Queue<Buffer> large = new ArrayBlockingQueue<>(MAX_POOLED_LARGE);
    private final int largeBytes;

    ResponseBuffers(int largeBytes) {
        this.largeBytes = largeBytes;
    }

    /** An off-heap buffer, with space for a system call's errno. Not thread-safe. */
    static final class Buffer {
        final MemorySegment memory;
        final ByteBuffer bytes;
        final MemorySegment state;
        /** The {@code iovec} array for a gathering write. */
        final MemorySegment iovecs;

        Buffer(int size) {
            Arena arena = Arena.ofAuto();
            this.memory = arena.allocate(size, Long.BYTES);
            this.bytes = memory.asByteBuffer();
            this.state = SystemCalls.state(arena);
            this.iovecs = arena.allocate((1L + MAX_PARTS) * SystemCalls.IOVEC_BYTES, Long.BYTES);
        }

        void setIovec(int index, long address, long bytes) {
            iovecs.set(ValueLayout.JAVA_LONG, (long) index * SystemCalls.IOVEC_BYTES, address);
            iovecs.set(ValueLayout.JAVA_LONG, (long) index * SystemCalls.IOVEC_BYTES + Long.BYTES, bytes);
        }
    }

    Buffer acquire(int bytes) {
        boolean isSmall = bytes <= SMALL_BYTES;
        Buffer free = (isSmall ? small : large).poll();
        return free != null ? free : new Buffer(isSmall ? SMALL_BYTES : largeBytes);
    }

    void release(Buffer buffer) {
        (buffer.memory.byteSize() == SMALL_BYTES ? small : large).offer(buffer);
    }
}
