package dev.kelpfs.fs;

import dev.kelpfs.fs.BlockPool.Allocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reference-counted block of file data in memory. It is filled once and stays unchanged while referenced. Its memory
 * is then reused by a new {@code Block} object, so a stale reference can neither retain nor read it. Thread-safe.
 */
final class Block {
    private final BlockPool pool;
    private final Allocation allocation;
    private final int length;
    private final AtomicInteger refCount = new AtomicInteger(1);
    private final CompletableFuture<Block> filled = new CompletableFuture<>();

    Block(BlockPool pool, Allocation allocation, int length) {
        this.pool = pool;
        this.allocation = allocation;
        this.length = length;
    }

    /** Returns the length of the content. */
    int length() {
        return length;
    }

    /** Writes the block's content. */
    @FunctionalInterface
    interface Filler {
        void fill(ByteBuffer to) throws IOException;
    }

    /**
     * Increments the reference count.
     *
     * @throws IllegalStateException if the count is zero, since the memory may have been reused
     */
    Block retain() {
        if (refCount.getAndUpdate(now -> now == 0 ? 0 : now + 1) == 0)
            throw new IllegalStateException("block has already been released");
        return this;
    }

    /** Decrements the reference count. Must be called once per reference. */
    void release() {
        int remaining = refCount.decrementAndGet();
        if (remaining < 0) throw new IllegalStateException("block released too many times");
        if (remaining == 0) pool.recycle(allocation);
    }

    /** Fills the block. Must be called once, while holding a reference. */
    void fill(Filler content) {
        try {
            content.fill(allocation.bytes().slice(0, length));
            filled.complete(this);
        } catch (IOException e) {
            filled.completeExceptionally(new UncheckedIOException(e));
        } catch (Throwable e) {
            filled.completeExceptionally(e);
        }
    }

    boolean isFilled() {
        return filled.isDone();
    }

    boolean hasFailed() {
        return filled.isCompletedExceptionally();
    }

    /**
     * Waits until the block is filled.
     *
     * @return a slice of the content, valid while the caller holds a reference
     */
    ByteBuffer bytes(int from, int count) throws IOException {
        return Uploads.await(filled).allocation.bytes().slice(from, count);
    }
}
