package dev.kelpfs.storage.index;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Off-heap 16-byte slots (scrambled key, entry), allocated in chunks of 64. Memory is obtained in blocks that grow with
 * the total size, so a small index stays small and a large one wastes at most a few percent. Guarded by the index's
 * lock.
 */
final class SlotStore implements AutoCloseable {
    static final int CHUNK_SLOTS = 64;

    private static final int SLOT_BYTES = 16;
    private static final int CHUNK_BYTES = CHUNK_SLOTS * SLOT_BYTES;
    private static final int BLOCK_BITS = 9;
    private static final int BLOCK_CHUNKS = 1 << BLOCK_BITS;
    private static final int GROWTH_DIVISOR = 16;
    /**
     * Up to this many chunks, memory is left to the garbage collector, because closing a shared arena briefly pauses
     * all threads.
     */
    private static final int SMALL_CHUNKS = 64;

    /** Optional caller-supplied allocator for all blocks. */
    private final @Nullable SegmentAllocator allocator;
    /** The arena for all blocks beyond {@link #SMALL_CHUNKS}; created lazily. */
    private @Nullable Arena arena;

    /**
     * The memory blocks, which start small and grow. A chunk number is its block number times BLOCK_CHUNKS plus its
     * position in the block.
     */
    private MemorySegment[] blocks = new MemorySegment[1];

    private int blockCount;
    private int nextInBlock;
    private int chunksInBlock;
    private long chunks;
    private int[] freed = {};
    private int freedCount;

    SlotStore() {
        allocator = null;
    }

    /**
     * Creates a store with a custom allocator.
     *
     * @param memory allocates the blocks; must outlive this object
     */
    SlotStore(SegmentAllocator memory) {
        allocator = memory;
    }

    /**
     * Allocates empty chunks and stores their numbers in the array, starting at the given index. All-or-nothing: on
     * failure, no chunks remain allocated.
     */
    void allocate(int[] into, int from) {
        ensureFreeListCapacity(into.length - from - 1);
        int at = from;
        try {
            while (at < into.length) into[at++] = allocate();
        } catch (RuntimeException | Error e) {
            for (int i = from; i < at - 1; i++) free(into[i]);
            throw e;
        }
    }

    private int allocate() {
        if (freedCount > 0) return freed[--freedCount];
        if (nextInBlock == chunksInBlock) {
            int more = Math.clamp(chunks / GROWTH_DIVISOR, 1, BLOCK_CHUNKS);
            if (blockCount == blocks.length) blocks = Arrays.copyOf(blocks, blockCount + 1 + blockCount / 8);
            // Allocate before updating any state, so that a failure leaves the store unchanged.
            blocks[blockCount] = memory(chunks + more).allocate((long) more * CHUNK_BYTES, Long.BYTES);
            blockCount++;
            chunksInBlock = more;
            chunks += more;
            nextInBlock = 0;
        }
        return ((blockCount - 1) << BLOCK_BITS) + nextInBlock++;
    }

    @SuppressWarnings("MustBeClosedChecker") // The store owns the arena and closes it.
    private SegmentAllocator memory(long totalChunks) {
        if (allocator != null) return allocator;
        if (totalChunks <= SMALL_CHUNKS) return Arena.ofAuto();
        if (arena == null) arena = Arena.ofShared();
        return arena;
    }

    /** Ensures that {@link #free} can accept this many chunks without allocating. */
    void ensureFreeListCapacity(int more) {
        if (more > freed.length - freedCount)
            freed = Arrays.copyOf(freed, Math.max(8 + 2 * freedCount, freedCount + more));
    }

    /**
     * Returns a chunk to the free list. Its slots must be empty, and {@link #ensureFreeListCapacity} must have been
     * called first.
     */
    void free(int chunk) {
        freed[freedCount++] = chunk;
    }

    long order(int chunk, int slot) {
        return blocks[chunk >>> BLOCK_BITS].get(ValueLayout.JAVA_LONG, at(chunk, slot));
    }

    long entry(int chunk, int slot) {
        return blocks[chunk >>> BLOCK_BITS].get(ValueLayout.JAVA_LONG, at(chunk, slot) + Long.BYTES);
    }

    void set(int chunk, int slot, long order, long entry) {
        MemorySegment block = blocks[chunk >>> BLOCK_BITS];
        block.set(ValueLayout.JAVA_LONG, at(chunk, slot), order);
        block.set(ValueLayout.JAVA_LONG, at(chunk, slot) + Long.BYTES, entry);
    }

    void setEntry(int chunk, int slot, long entry) {
        blocks[chunk >>> BLOCK_BITS].set(ValueLayout.JAVA_LONG, at(chunk, slot) + Long.BYTES, entry);
    }

    /** Moves a slot's contents to another slot, leaving the source empty. */
    void move(int fromChunk, int fromSlot, int toChunk, int toSlot) {
        MemorySegment from = blocks[fromChunk >>> BLOCK_BITS];
        long source = at(fromChunk, fromSlot);
        long order = from.get(ValueLayout.JAVA_LONG, source);
        long entry = from.get(ValueLayout.JAVA_LONG, source + Long.BYTES);
        from.set(ValueLayout.JAVA_LONG, source + Long.BYTES, IndexEntry.ABSENT);
        set(toChunk, toSlot, order, entry);
    }

    /** Shifts a range of slots within a chunk up by one. The slot after the range must be free. */
    void shiftUp(int chunk, int from, int count) {
        MemorySegment block = blocks[chunk >>> BLOCK_BITS];
        MemorySegment.copy(block, at(chunk, from), block, at(chunk, from + 1), (long) count * SLOT_BYTES);
    }

    /** Copies a chunk's slots to an array as alternating scrambled keys and entries. */
    void read(int chunk, long[] to, int at) {
        MemorySegment.copy(blocks[chunk >>> BLOCK_BITS], ValueLayout.JAVA_LONG, at(chunk, 0), to, at, 2 * CHUNK_SLOTS);
    }

    private static long at(int chunk, int slot) {
        return (long) (chunk & BLOCK_CHUNKS - 1) * CHUNK_BYTES + (long) slot * SLOT_BYTES;
    }

    /** Returns the allocated bytes, including heap bookkeeping such as the int that segments hold for each chunk. */
    long bytes() {
        return chunks * (CHUNK_BYTES + Integer.BYTES) + 64L * blockCount + 8L * blocks.length + 4L * freed.length;
    }

    @Override
    public void close() {
        if (arena != null) arena.close();
    }
}
