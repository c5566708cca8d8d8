package dev.kelpfs.http;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total memory used by body buffers across all connections. While the limit is exceeded, each connection may
 * buffer only {@link #SMALL_BYTES}, so that many slow clients cannot exhaust the process's memory. Thread-safe.
 */
final class BufferBudget {
    /** Per-connection buffer size while the limit is exceeded. */
    static final int SMALL_BYTES = 16 << 10;

    /** Per-connection buffer size while twice the limit is exceeded, which takes thousands of connections. */
    private static final int TINY_BYTES = 2 << 10;

    private final long limitBytes;
    private final AtomicLong heldBytes = new AtomicLong();

    BufferBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void acquired(long bytes) {
        heldBytes.addAndGet(bytes);
    }

    void released(long bytes) {
        heldBytes.addAndGet(-bytes);
    }

    /** Returns how much a connection may buffer beyond what its reader is waiting for. */
    int allowance() {
        long held = heldBytes.get();
        if (held <= limitBytes) return Integer.MAX_VALUE;
        return held / 2 <= limitBytes ? SMALL_BYTES : TINY_BYTES;
    }

    boolean isExceeded() {
        return heldBytes.get() > limitBytes;
    }
}
