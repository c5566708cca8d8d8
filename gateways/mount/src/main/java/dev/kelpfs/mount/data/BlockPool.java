package dev.kelpfs.mount.data;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A pool of read buffers shared by all files of a mount. The buffers are off-heap so that the kernel can copy from them
 * directly, and pooled because garbage collection would otherwise account for a quarter of the read time. Thread-safe.
 */
final class BlockPool {
    /** Block size. Matches the chunk size that mounts write, so a block can be fetched with a single request. */
    static final int BLOCK_BYTES = 2 << 20;
    /** Maximum number of idle blocks to pool; the excess is returned to the OS. */
    private static final int MAX_FREE = 8;

    private final int maxBlocks;
    private final Deque<Allocation> free = new ArrayDeque<>();
    /** Number of blocks in use. */
    private int used;

    /** Memory that is reused for successive blocks. */
    record Allocation(Arena arena, MemorySegment bytes) {}

    BlockPool(int maxBlocks) {
        this.maxBlocks = maxBlocks;
    }

    /** Allocates a block with one reference, owned by the caller, or returns null if all blocks are in use. */
    @SuppressWarnings("MustBeClosedChecker") // The arena outlives this call and is owned by the Allocation.
    synchronized @Nullable Block tryAllocate() {
        if (used == maxBlocks) return null;
        Allocation space = free.poll();
        if (space == null) {
            Arena arena = Arena.ofShared();
            space = new Allocation(arena, arena.allocate(BLOCK_BYTES, Long.BYTES));
        }
        used++;
        return new Block(this, space);
    }

    /** Returns a block's memory to the pool. Called once, when its reference count reaches zero. */
    void recycle(Allocation space) {
        synchronized (this) {
            used--;
            if (free.size() < MAX_FREE) {
                free.push(space);
                return;
            }
        }
        space.arena.close();
    }

    synchronized int used() {
        return used;
    }
}
