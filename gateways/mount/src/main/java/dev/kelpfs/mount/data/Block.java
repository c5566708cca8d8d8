package dev.kelpfs.mount.data;

import dev.kelpfs.mount.data.BlockMemory.Space;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A part of a file in memory. It is filled once, and stays as it is while anybody holds it. Then its space is used for another block, which
 * is another object: who still has this one can neither hold nor read it. Safe for all threads.
 */
final class Block {
    private final BlockMemory memory;
    private final Space space;
    private final AtomicInteger holders = new AtomicInteger(1);
    private final CompletableFuture<Block> filled = new CompletableFuture<>();

    Block(BlockMemory memory, Space space) {
        this.memory = memory;
        this.space = space;
    }

    /** Writes the content. */
    @FunctionalInterface
    interface Filling {
        void fill(ByteBuffer to) throws IOException;
    }

    /** Counts one holder more. @throws IllegalStateException if there is none: the space may have other content */
    Block hold() {
        if (holders.getAndUpdate(now -> now == 0 ? 0 : now + 1) == 0) throw new IllegalStateException("block has already been released");
        return this;
    }

    /** Called once by each holder. */
    void release() {
        int left = holders.decrementAndGet();
        if (left < 0) throw new IllegalStateException("block released too many times");
        if (left == 0) memory.giveBack(space);
    }

    /** Called once, by a holder. @param length what is behind the content, are zeros */
    void fill(int length, Filling content) {
        try {
            content.fill(space.bytes().asSlice(0, length).asByteBuffer());
            space.bytes().asSlice(length).fill((byte) 0);
            filled.complete(this);
        } catch (IOException failed) {
            filled.completeExceptionally(new UncheckedIOException(failed));
        } catch (Throwable failed) {
            filled.completeExceptionally(failed);
        }
    }

    boolean isFilled() {
        return filled.isDone();
    }

    boolean hasFailed() {
        return filled.isCompletedExceptionally();
    }

    /** Waits for the content. @return a part of it, for as long as the caller holds the block */
    MemorySegment bytes(int from, int count) throws IOException {
        try {
            return filled.join().space.bytes().asSlice(from, count);
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof UncheckedIOException unread) throw unread.getCause();
            throw failed;
        }
    }
}
