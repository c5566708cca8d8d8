package dev.kelpfs.storage.volume;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;

/** The lock that guards all changes to a volume's files. Thread-safe. */
final class WriteLock {
    /**
     * Spin limit, about one microsecond in total. A thread that holds the lock longer has probably been descheduled, so
     * further spinning is pointless.
     */
    private static final int MAX_SPINS = 20;

    private final ReentrantLock lock = new ReentrantLock();

    /**
     * True while a thread waits in {@link #call}, for example to finish a rewrite. {@link #tryLock} then fails, to give
     * that thread priority.
     */
    private volatile boolean reserved;

    /**
     * Acquires the lock if it is free or becomes free after a brief spin. Spinning longer could starve the holder of
     * CPU; the caller may retry after other work.
     */
    boolean tryLock() {
        if (reserved) return false;
        for (int spins = 0; !lock.tryLock(); spins++) {
            if (spins == MAX_SPINS) return false;
            Thread.onSpinWait();
        }
        return true;
    }

    void lock() {
        lock.lock();
    }

    void unlock() {
        lock.unlock();
    }

    boolean hasWaiters() {
        return lock.hasQueuedThreads();
    }

    boolean isHeldByCurrentThread() {
        return lock.isHeldByCurrentThread();
    }

    /** Runs the work under the lock, ahead of all tasks in the {@link AppendQueue}. */
    <T> T call(DiskWork<T> work) throws IOException {
        reserved = true;
        lock.lock();
        try {
            return work.run();
        } finally {
            reserved = false;
            lock.unlock();
        }
    }
}
