package dev.kelpfs.fs;

import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored content of one open file. Clients request small ranges. For sequential readers, larger blocks
 * are prefetched and served without copying; for other readers, only the requested ranges are fetched. Thread-safe.
 */
final class ReadAhead {
    /** Maximum number of blocks to prefetch. The window starts at one and doubles while reads stay sequential. */
    private static final int MAX_WINDOW_BLOCKS = 8;

    private static final int NEAR_BLOCKS = 2;

    private final Source remote;
    private final Executor threads;
    private final BlockPool memory;
    private final int blockBytes;
    private final Runnable beforeBlocking;
    /** Cached blocks by index. The map holds one reference to each block. */
    private final Map<Long, Block> blocks = new HashMap<>();

    private @Nullable ChunkRangeIndex source;
    private long next;
    private long current;
    private int windowBlocks = 1;

    /** The source of stored content. */
    @FunctionalInterface
    interface Source {
        /** Fills a buffer with a file's bytes, starting at an offset. */
        void read(Entry stored, long offset, ByteBuffer to) throws IOException;
    }

    /**
     * Creates a reader.
     *
     * @param beforeBlocking see {@link FileApi#beforeBlocking}
     */
    ReadAhead(Source remote, Runnable beforeBlocking, Executor threads, BlockPool memory) {
        this.remote = remote;
        this.beforeBlocking = beforeBlocking;
        this.threads = threads;
        this.memory = memory;
        this.blockBytes = memory.blockBytes();
    }

    /**
     * Reads a range of the file.
     *
     * @param stored the file as currently stored; bytes past its data read as zeros
     * @param size the file size, past which nothing is read
     */
    void read(Entry stored, long size, long offset, int count, ReadSink to) throws IOException {
        long end = offset + count;
        ChunkRangeIndex content = content(stored);
        for (long at = offset; at < end; ) {
            Block block = block(content, size, at, end);
            if (block == null) {
                beforeBlocking.run();
                remote.read(content.between(at, end), at, to.reserve((int) (end - at)));
                return;
            }
            int from = (int) (at % blockBytes);
            int part = (int) Math.min(end - at, blockBytes - from);
            ByteBuffer bytes;
            try {
                if (!block.isFilled()) beforeBlocking.run();
                bytes = block.bytes(from, part);
            } catch (Throwable e) {
                block.release();
                throw e;
            }
            // The response now owns the reference and releases it, even on failure.
            to.putInPlace(bytes, block::release);
            at += part;
        }
    }

    private synchronized ChunkRangeIndex content(Entry stored) {
        ChunkRangeIndex known = source;
        return known != null && known.file() == stored ? known : ChunkRangeIndex.of(stored);
    }

    /**
     * Returns the block that contains an offset, or null if the read should bypass the block cache. The caller must
     * release the block.
     */
    private synchronized @Nullable Block block(ChunkRangeIndex content, long size, long at, long end) {
        if (source != content) {
            clear();
            source = content;
        }
        long index = at / blockBytes;
        boolean isSequential = at == 0 || blocks.containsKey(index) || Math.abs(at - next) < blockBytes;
        next = Math.max(end, at);
        if (!isSequential) return null;
        // Grow the window gradually, since many readers need only the start of a file. Treat nearby blocks as
        // sequential, since requests can arrive out of order.
        boolean isNear = Math.abs(index - current) <= NEAR_BLOCKS;
        if (!isNear) windowBlocks = 1;
        else if (index > current) windowBlocks = Math.min(MAX_WINDOW_BLOCKS, windowBlocks * 2);
        current = isNear ? Math.max(index, current) : index;
        blocks.entrySet().removeIf(old -> {
            boolean isFar = old.getKey() < current - NEAR_BLOCKS || old.getKey() > current + MAX_WINDOW_BLOCKS;
            if (isFar) old.getValue().release();
            return isFar;
        });
        Block block = start(content, size, index);
        if (block == null) return null;
        block.retain();
        if (at > 0) {
            for (long more = index + 1; more <= index + windowBlocks && more * blockBytes < size; more++)
                start(content, size, more);
        }
        return block;
    }

    private @Nullable Block start(ChunkRangeIndex content, long size, long index) {
        long from = index * blockBytes;
        int length = (int) Math.min(blockBytes, size - from);
        Block known = blocks.get(index);
        // The last block is too short once the file has grown.
        if (known != null && !known.hasFailed() && known.length() >= length) return known;
        if (known != null) {
            blocks.remove(index);
            known.release();
        }
        Block started = memory.tryAllocate(length);
        if (started == null) return null;
        started.retain();
        try {
            threads.execute(() -> {
                try {
                    started.fill(to -> remote.read(content.between(from, from + length), from, to));
                } finally {
                    started.release();
                }
            });
        } catch (RejectedExecutionException e) {
            started.release();
            started.release();
            throw e;
        }
        blocks.put(index, started);
        return started;
    }

    /** Frees all blocks, except those still being fetched or sent. */
    synchronized void clear() {
        blocks.values().forEach(Block::release);
        blocks.clear();
    }
}
