package dev.kelpfs.mount.data;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the written bytes not yet uploaded to the volume servers, across all files of a mount. Thread-safe. */
final class WriteMemory {
    private final long maxBytes;
    private final AtomicLong used = new AtomicLong();

    WriteMemory(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }

    boolean isFull() {
        return used.get() >= maxBytes;
    }
}
