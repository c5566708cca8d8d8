package dev.kelpfs.disk.real;

import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Native memory that a system call needs besides the caller's buffer: errno, the iovec, and a staging area for heap
 * buffers. Owned by one caller between {@link #acquire} and {@link #release}. Instances are pooled in slots rather than
 * thread locals, because callers may be short-lived virtual threads.
 */
final class ScratchMemory {
    /** Maximum number of ranges in a gathering write. */
    static final int MAX_RANGES = 64;

    /** Size of the staging buffer, and thus the maximum number of heap bytes copied per call. */
    static final int STAGING_BYTES = 64 * 1024;

    private static final int RANGE_BYTES = 2 * Long.BYTES;
    private static final int SLOTS = 64;

    /** Number of slots to probe, so that threads hashing to the same slot do not allocate on every call. */
    private static final int PROBES = 4;

    private static final AtomicReferenceArray<@Nullable ScratchMemory> FREE = new AtomicReferenceArray<>(SLOTS);

    final MemorySegment errno;
    private final MemorySegment vector;
    private final long vectorAddress;
    private @Nullable ByteBuffer stagingBuffer;

    private ScratchMemory() {
        MemorySegment block =
                Arena.ofAuto().allocate(MemoryLayout.sequenceLayout(2 + 2 * MAX_RANGES, ValueLayout.JAVA_LONG));
        errno = block.asSlice(0, 2 * Long.BYTES);
        vector = block.asSlice(2 * Long.BYTES);
        vectorAddress = vector.address();
    }

    static ScratchMemory acquire() {
        int slot = slot();
        for (int i = 0; i < PROBES; i++) {
            ScratchMemory pooled = FREE.getAndSet(slot + i & (SLOTS - 1), null);
            if (pooled != null) return pooled;
        }
        return new ScratchMemory();
    }

    void release() {
        int slot = slot();
        for (int i = 0; i < PROBES; i++) {
            if (FREE.compareAndSet(slot + i & (SLOTS - 1), null, this)) return;
        }
        // All slots are full; leave this instance to the garbage collector.
    }

    /** Returns the errno of the last failed call. */
    int error() {
        return errno.get(ValueLayout.JAVA_INT, 0);
    }

    void vector(int index, long address, long bytes) {
        vector.set(ValueLayout.JAVA_LONG, (long) index * RANGE_BYTES, address);
        vector.set(ValueLayout.JAVA_LONG, (long) index * RANGE_BYTES + Long.BYTES, bytes);
    }

    long vectorAddress() {
        return vectorAddress;
    }

    /** Returns the direct staging buffer, cleared and ready for use. */
    ByteBuffer stagingBuffer() {
        ByteBuffer buffer = stagingBuffer;
        if (buffer == null) {
            buffer = ByteBuffer.allocateDirect(STAGING_BYTES);
            stagingBuffer = buffer;
        }
        return buffer.clear();
    }

    private static int slot() {
        return (int) Thread.currentThread().threadId() & (SLOTS - 1);
    }
}
