package dev.kelpfs.chunks;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the memory that all uploads and downloads in a process use for buffering chunks. An eighth is set aside for
 * the small buffers with which uploads begin, and another for those of slow uploads, so that many slow clients delay
 * only each other.
 * Downloads get half as much again, separately, because a copy reads while it holds the buffer of its upload.
 * Requests are granted in FIFO order. Thread-safe.
 *
 * <p>To prevent deadlocks, a thread must not wait without a timeout for a reservation while holding another.
 */
public final class ChunkMemory {
    private static final int UNIT_BYTES = 1 << 10;
    private static final int SMALL_DIVISOR = 8;

    /** The threads and requests that store a chunk use memory too, however small the chunk is. */
    private static final int BYTES_PER_WRITE = 128 << 10;

    private static final int MIN_WRITES = 16;

    private final Pool reads;
    private final Pool writes;
    private final Pool small;
    private final Pool slow;

    private final Pool large;
    private final Ticker ticker;

    /** Arrays of stored chunks, most recent first. The collector takes those that are not reused. */
    private final Deque<WeakReference<byte[]>> spare = new ConcurrentLinkedDeque<>();

    /** Like {@link #ChunkMemory(long, Ticker)}, with the system ticker. */
    public ChunkMemory(long bytes) {
        this(bytes, Ticker.system());
    }

    /**
     * Creates a memory limit.
     *
     * @param bytes the limit for uploads; a chunk that is larger is buffered alone
     * @param ticker measures how long an upload has held its buffer
     */
    public ChunkMemory(long bytes, Ticker ticker) {
        if (bytes < UNIT_BYTES) throw new IllegalArgumentException("chunk memory must be at least 1 KiB, got " + bytes);
        this.small = new Pool(bytes / SMALL_DIVISOR);
        this.slow = new Pool(bytes / SMALL_DIVISOR);
        this.large = new Pool(bytes - 2 * (bytes / SMALL_DIVISOR));
        this.writes = new Pool(Math.max(MIN_WRITES, bytes / BYTES_PER_WRITE) * UNIT_BYTES);
        this.reads = new Pool(bytes / 2);
        this.ticker = ticker;
    }

    private static final class Pool {
        private final int units;
        private final Semaphore free;

        /** Set if a wait has timed out and nothing has been released since, so that waiting again is pointless. */
        private volatile boolean isStalled;

        Pool(long bytes) {
            this.units = (int) Math.max(1, Math.min(Integer.MAX_VALUE, bytes / UNIT_BYTES));
            this.free = new Semaphore(units, true);
        }

        Reservation acquire(int requestedUnits) throws InterruptedIOException {
            try {
                // The semaphore would queue even a request for nothing behind the waiting threads.
                if (requestedUnits > 0) free.acquire(requestedUnits);
                return new Reservation(this, requestedUnits);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        int unitsOf(long bytes) {
            return (int) Math.min(units, (bytes + UNIT_BYTES - 1) / UNIT_BYTES);
        }
    }

    /** A memory reservation. Not thread-safe. Closing is idempotent. */
    static final class Reservation implements AutoCloseable {
        private final Pool pool;
        private int held;

        private Reservation(Pool pool, int held) {
            this.pool = pool;
            this.held = held;
        }

        /**
         * Grows the reservation to the given size if the memory is available and no other thread is waiting. Never
         * blocks.
         */
        boolean tryGrow(long bytes) {
            int extraUnits = pool.unitsOf(bytes) - held;
            if (extraUnits <= 0) return true;
            if (isContended() || !pool.free.tryAcquire(extraUnits)) return false;
            held += extraUnits;
            return true;
        }

        /** Like {@link #tryGrow(long)}, but waits for up to the given time. */
        boolean tryGrow(long bytes, Duration maxWait) throws InterruptedIOException {
            if (tryGrow(bytes)) return true;
            if (maxWait.isZero() || pool.isStalled) return false;
            int extraUnits = pool.unitsOf(bytes) - held;
            try {
                boolean isGranted = pool.free.tryAcquire(extraUnits, maxWait.toNanos(), TimeUnit.NANOSECONDS);
                if (isGranted) held += extraUnits;
                else pool.isStalled = true;
                return isGranted;
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        /** Returns whether other threads are waiting for this kind of memory. */
        boolean isContended() {
            return pool.free.hasQueuedThreads();
        }

        @Override
        public void close() {
            if (held == 0) return;
            pool.isStalled = false;
            pool.free.release(held);
            held = 0;
        }
    }

    /**
     * Reserves memory for a download, blocking until it is available. A request above the limit gets all of it.
     *
     * @throws IOException if the wait times out, or an earlier one has and nothing has been released since
     */
    Reservation acquireRead(long bytes, Duration maxWait) throws IOException {
        Reservation reservation = emptyReadReservation();
        if (!reservation.tryGrow(bytes, maxWait))
            throw new IOException("timed out waiting for memory to decrypt a chunk, because other downloads hold it");
        return reservation;
    }

    /** Returns an empty reservation for a download. */
    Reservation emptyReadReservation() {
        return new Reservation(reads, 0);
    }

    /**
     * Blocks until another chunk may be stored. The caller may hold buffers, because running writes wait for no memory.
     * A large chunk never waits: its buffer already limits how many there are, and would sit idle behind the small chunks
     * of slow clients.
     */
    Reservation acquireWrite(int chunkBytes) throws InterruptedIOException {
        return writes.acquire(chunkBytes >= BYTES_PER_WRITE ? 0 : 1);
    }

    /** Returns an empty reservation for a whole chunk of an upload. */
    Reservation emptyReservation() {
        return new Reservation(large, 0);
    }

    /** Returns an empty reservation for the first bytes of an upload. */
    Reservation emptySmallReservation() {
        return new Reservation(small, 0);
    }

    /** Returns an empty reservation for a small chunk of an upload that has proved to be slow. */
    Reservation emptySlowReservation() {
        return new Reservation(slow, 0);
    }

    /** Returns an array with arbitrary content, for which the caller has a reservation. */
    byte[] allocate(int bytes) {
        for (WeakReference<byte[]> next = spare.poll(); next != null; next = spare.poll()) {
            byte[] array = next.get();
            if (array != null && array.length == bytes) return array;
        }
        return new byte[bytes];
    }

    /** Offers an array from {@link #allocate} for reuse. Nothing may access it afterwards. */
    void recycle(byte[] array) {
        spare.push(new WeakReference<>(array));
    }

    Ticker ticker() {
        return ticker;
    }

    private static InterruptedIOException interrupted() {
        return Interrupts.asIoException("interrupted while waiting for memory");
    }
}
