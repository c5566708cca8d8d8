package dev.kelpfs.content.gzip;

import java.util.concurrent.Semaphore;

/** Limits the memory used to decompress files for clients. Never blocks. Thread-safe. */
public final class InflateMemory {
    /** Per-file memory overhead, in addition to the compressed data. */
    public static final long BYTES_PER_FILE = 128 << 10;

    private static final int UNIT_BYTES = 1024;

    private final int units;
    private final Semaphore free;

    public InflateMemory(long bytes) {
        units = unitsFor(bytes);
        free = new Semaphore(units, true);
    }

    /** Reserves memory if it is available immediately. */
    public boolean tryAcquire(long bytes) {
        return free.tryAcquire(capped(bytes));
    }

    /**
     * Releases reserved memory.
     *
     * @param bytes the value passed to {@link #tryAcquire}
     */
    public void release(long bytes) {
        free.release(capped(bytes));
    }

    private int capped(long bytes) {
        return Math.min(units, unitsFor(bytes));
    }

    private static int unitsFor(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, (bytes + UNIT_BYTES - 1) / UNIT_BYTES);
    }
}
