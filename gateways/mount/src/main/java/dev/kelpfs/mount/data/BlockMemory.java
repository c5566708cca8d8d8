package dev.kelpfs.mount.data;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Memory for blocks of files that are read, for all files of a mount. It is outside the heap, from where the kernel takes it, and is used
 * again and again: as garbage, it would cost a quarter of the time of a read. Safe for all threads.
 */
final class BlockMemory {
    /** Chunks that mounts write are as long, so each block is one request. */
    static final int BLOCK_BYTES = 2 << 20;
    /** What more is free goes back to the system. */
    private static final int MOST_FREE = 8;

    private final int mostBlocks;
    private final Deque<Space> free = new ArrayDeque<>();
    /** Blocks that somebody holds. */
    private int used;

    /** Space for one block after the other. */
    record Space(Arena arena, MemorySegment bytes) {}

    BlockMemory(int mostBlocks) {
        this.mostBlocks = mostBlocks;
    }

    /** @return a block that the caller holds; null if all are in use */
    @SuppressWarnings("MustBeClosedChecker") // The arena outlives this call: its Space owns it.
    synchronized @Nullable Block tryTake() {
        if (used == mostBlocks) return null;
        Space space = free.poll();
        if (space == null) {
            Arena arena = Arena.ofShared();
            space = new Space(arena, arena.allocate(BLOCK_BYTES, Long.BYTES));
        }
        used++;
        return new Block(this, space);
    }

    /** Called once for each block, when nobody holds it any more. */
    void giveBack(Space space) {
        synchronized (this) {
            used--;
            if (free.size() < MOST_FREE) {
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
