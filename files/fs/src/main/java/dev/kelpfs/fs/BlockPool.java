package dev.kelpfs.fs;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Bounds the memory for read-ahead, of one file or of several. Thread-safe. */
public final class BlockPool {
    private static final int HEAP_BLOCK_BYTES = 1 << 20;
    private static final int HEAP_BLOCKS = 6;

    /**
     * The memory of one block.
     *
     * @param bytes a buffer that is only ever sliced
     * @param free releases the memory
     */
    public record Allocation(ByteBuffer bytes, Runnable free) {}

    private final int blockBytes;
    private final int maxBlocks;
    private final int maxFree;
    private final IntFunction<Allocation> allocator;
    private final Deque<Allocation> free = new ArrayDeque<>();

    /** Number of blocks in use. */
    private int used;

    /**
     * Creates a pool.
     *
     * @param maxFree how many idle blocks to keep for reuse
     * @param allocator allocates at least the given number of bytes, and a whole block if blocks are reused
     */
    public BlockPool(int blockBytes, int maxBlocks, int maxFree, IntFunction<Allocation> allocator) {
        this.blockBytes = blockBytes;
        this.maxBlocks = maxBlocks;
        this.maxFree = maxFree;
        this.allocator = allocator;
    }

    /** Returns a pool for one file, of up to 6 MiB on the heap. */
    public static BlockPool forOneFile() {
        return new BlockPool(HEAP_BLOCK_BYTES, HEAP_BLOCKS, 0, BlockPool::onHeap);
    }

    /** Returns a pool without memory, for a file that is read only where it is asked to. */
    public static BlockPool none() {
        return new BlockPool(HEAP_BLOCK_BYTES, 0, 0, BlockPool::onHeap);
    }

    private static Allocation onHeap(int bytes) {
        return new Allocation(ByteBuffer.allocate(bytes), () -> {});
    }

    int blockBytes() {
        return blockBytes;
    }

    /** Allocates a block with one reference, owned by the caller, or returns null if all blocks are in use. */
    synchronized @Nullable Block tryAllocate(int length) {
        if (used == maxBlocks) return null;
        Allocation space = free.isEmpty() ? allocator.apply(length) : free.pop();
        used++;
        return new Block(this, space, length);
    }

    /** Returns a block's memory to the pool. Called once, when its reference count reaches zero. */
    void recycle(Allocation space) {
        synchronized (this) {
            used--;
            if (free.size() < maxFree) {
                free.push(space);
                return;
            }
        }
        space.free.run();
    }

    synchronized int used() {
        return used;
    }
}
