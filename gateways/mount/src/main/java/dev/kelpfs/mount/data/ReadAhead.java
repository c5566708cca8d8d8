package dev.kelpfs.mount.data;

import static dev.kelpfs.mount.data.BlockMemory.BLOCK_BYTES;

import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.kernel.ReadAnswer;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored content of one open file. The kernel asks for small parts. For a program that reads in order, larger blocks are fetched
 * before it needs them, and sent from where they are. For other programs, only the requested parts are fetched. Safe for all threads.
 */
final class ReadAhead {
    /** Most blocks that are fetched behind the one that is read. It begins with one, and doubles while the program reads on. */
    private static final int MOST_AHEAD = 8;
    private static final int NEAR_BLOCKS = 2;

    private final StoredBytes remote;
    private final Executor threads;
    private final BlockMemory memory;
    /** Each is held until it is taken out. */
    private final Map<Long, Block> blocks = new HashMap<>();
    private @Nullable ChunksByPlace source;
    private long next;
    private long current;
    private int ahead = 1;

    /** Where the content is. */
    @FunctionalInterface
    interface StoredBytes {
        /** Fills a buffer with the bytes of a file from an offset on. */
        void read(Entry stored, long offset, ByteBuffer to) throws IOException;
    }

    /** @param memory for blocks of all files of the mount */
    ReadAhead(StoredBytes remote, Executor threads, BlockMemory memory) {
        this.remote = remote;
        this.threads = threads;
        this.memory = memory;
    }

    /**
     * Reads a part of the file.
     *
     * @param stored the file as it is stored now; bytes behind its data are zeros
     * @param size of the file, behind which nothing is read
     */
    void read(Entry stored, long size, long offset, int count, ReadAnswer to) throws IOException {
        long end = offset + count;
        ChunksByPlace content = content(stored);
        for (long at = offset; at < end; ) {
            Block block = block(content, size, at, end);
            if (block == null) {
                MustWaitException.check();
                remote.read(content.between(at, end), at, to.reserve((int) (end - at)));
                return;
            }
            int from = (int) (at % BLOCK_BYTES);
            int part = (int) Math.min(end - at, BLOCK_BYTES - from);
            MemorySegment bytes;
            try {
                if (!block.isFilled()) MustWaitException.check();
                bytes = block.bytes(from, part);
            } catch (Throwable unread) {
                block.release();
                throw unread;
            }
            // The answer releases it from here on, also if it cannot take it.
            to.putInPlace(bytes, block::release);
            at += part;
        }
    }

    private synchronized ChunksByPlace content(Entry stored) {
        ChunksByPlace known = source;
        return known != null && known.file() == stored ? known : ChunksByPlace.of(stored);
    }

    /** @return the block that holds an offset, which the caller releases; null to read without one */
    private synchronized @Nullable Block block(ChunksByPlace content, long size, long at, long end) {
        if (source != content) {
            clear();
            source = content;
        }
        long index = at / BLOCK_BYTES;
        boolean goesOn = at == 0 || blocks.containsKey(index) || Math.abs(at - next) < BLOCK_BYTES;
        next = Math.max(end, at);
        if (!goesOn) return null;
        Block block = start(content, size, index);
        if (block != null) block.hold();
        // The first bytes of a large file are often all that is wanted.
        // The kernel has several requests under way, which come in any order.
        boolean isNear = Math.abs(index - current) <= NEAR_BLOCKS;
        if (!isNear) ahead = 1;
        else if (index > current) ahead = Math.min(MOST_AHEAD, ahead * 2);
        current = isNear ? Math.max(index, current) : index;
        if (at > 0) {
            for (long more = index + 1; more <= index + ahead && more * BLOCK_BYTES < size; more++) start(content, size, more);
        }
        blocks.entrySet().removeIf(old -> {
            boolean isRead = old.getKey() < current - NEAR_BLOCKS;
            if (isRead) old.getValue().release();
            return isRead;
        });
        return block;
    }

    private @Nullable Block start(ChunksByPlace content, long size, long index) {
        Block known = blocks.get(index);
        if (known != null && !known.hasFailed()) return known;
        if (known != null) {
            blocks.remove(index);
            known.release();
        }
        Block started = memory.tryTake();
        if (started == null) return null;
        long from = index * BLOCK_BYTES;
        int length = (int) Math.min(BLOCK_BYTES, size - from);
        started.hold();
        try {
            threads.execute(() -> {
                try {
                    started.fill(length, to -> remote.read(content.between(from, from + length), from, to));
                } finally {
                    started.release();
                }
            });
        } catch (RejectedExecutionException unmounted) {
            started.release();
            started.release();
            throw unmounted;
        }
        blocks.put(index, started);
        return started;
    }

    /** Frees the memory, apart from what is being fetched or sent. */
    synchronized void clear() {
        blocks.values().forEach(Block::release);
        blocks.clear();
    }
}
