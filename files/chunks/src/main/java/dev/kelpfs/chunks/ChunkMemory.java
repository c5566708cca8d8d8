package dev.kelpfs.chunks;

import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;

/**
 * Limits the memory that all uploads and downloads of a process use for whole chunks. Requests are granted in their
 * order. Safe for all threads.
 *
 * <p>To prevent deadlocks, no thread may wait for a share while it holds another one: {@link Share#tryGrow} and
 * {@link #tryTake} never wait.
 */
public final class ChunkMemory {
    private static final int UNIT_BYTES = 1 << 10;

    private final int units;
    private final Semaphore free;

    /** @param bytes at least as much as one chunk */
    public ChunkMemory(long bytes) {
        if (bytes < UNIT_BYTES) throw new IllegalArgumentException("chunk memory must be at least 1 KiB, got " + bytes);
        this.units = (int) Math.min(Integer.MAX_VALUE, bytes / UNIT_BYTES);
        this.free = new Semaphore(units, true);
    }

    /** Reserved memory. For one thread at a time; closing it again does nothing. */
    final class Share implements AutoCloseable {
        private int held;

        private Share(int held) {
            this.held = held;
        }

        /** Grows the share to this size if the memory is free and no thread waits for some. Never blocks. */
        boolean tryGrow(long bytes) {
            int more = unitsOf(bytes) - held;
            if (more <= 0) return true;
            if (free.hasQueuedThreads() || !free.tryAcquire(more)) return false;
            held += more;
            return true;
        }

        @Override
        public void close() {
            free.release(held);
            held = 0;
        }
    }

    /** Waits for a share. A request above the limit gets the whole memory. */
    Share take(long bytes) throws InterruptedIOException {
        int wanted = unitsOf(bytes);
        try {
            free.acquire(wanted);
            return new Share(wanted);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory");
        }
    }

    /** An empty share, to grow. */
    Share none() {
        return new Share(0);
    }

    private int unitsOf(long bytes) {
        return (int) Math.min(units, (bytes + UNIT_BYTES - 1) / UNIT_BYTES);
    }
}
