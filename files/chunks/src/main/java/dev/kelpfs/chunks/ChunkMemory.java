package dev.kelpfs.chunks;

import dev.kelpfs.core.Interrupts;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;

/**
 * Limits the memory that all uploads and downloads in a process use for buffering chunks. Requests are granted in FIFO
 * order. Thread-safe.
 *
 * <p>To prevent deadlocks, a thread must not wait for a reservation while holding another. {@link Reservation#tryGrow}
 * never waits.
 */
public final class ChunkMemory {
    private static final int UNIT_BYTES = 1 << 10;

    private final int units;
    private final Semaphore free;

    /**
     * Creates a memory limit.
     *
     * @param bytes the limit; at least the size of one chunk
     */
    public ChunkMemory(long bytes) {
        if (bytes < UNIT_BYTES) throw new IllegalArgumentException("chunk memory must be at least 1 KiB, got " + bytes);
        this.units = (int) Math.min(Integer.MAX_VALUE, bytes / UNIT_BYTES);
        this.free = new Semaphore(units, true);
    }

    /** A memory reservation. Not thread-safe. Closing is idempotent. */
    final class Reservation implements AutoCloseable {
        private int held;

        private Reservation(int held) {
            this.held = held;
        }

        /**
         * Grows the reservation to the given size if the memory is available and no other thread is waiting. Never
         * blocks.
         */
        boolean tryGrow(long bytes) {
            int extraUnits = unitsOf(bytes) - held;
            if (extraUnits <= 0) return true;
            if (free.hasQueuedThreads() || !free.tryAcquire(extraUnits)) return false;
            held += extraUnits;
            return true;
        }

        @Override
        public void close() {
            free.release(held);
            held = 0;
        }
    }

    /** Reserves memory, blocking until it is available. A request above the limit is granted all of the memory. */
    Reservation acquire(long bytes) throws InterruptedIOException {
        int requestedUnits = unitsOf(bytes);
        try {
            free.acquire(requestedUnits);
            return new Reservation(requestedUnits);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for memory");
        }
    }

    /** Returns an empty reservation that can be grown later. */
    Reservation emptyReservation() {
        return new Reservation(0);
    }

    private int unitsOf(long bytes) {
        return (int) Math.min(units, (bytes + UNIT_BYTES - 1) / UNIT_BYTES);
    }
}
