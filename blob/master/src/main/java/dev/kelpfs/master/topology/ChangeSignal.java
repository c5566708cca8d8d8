package dev.kelpfs.master.topology;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Lets threads wait for topology changes that may affect writers. Thread-safe. */
public final class ChangeSignal {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced;

    @GuardedBy("lock")
    private long version;

    ChangeSignal(Ticker ticker) {
        this.advanced = ticker.newCondition(lock);
    }

    /**
     * Returns the current version. To avoid missed wakeups, read the version before inspecting the topology, then pass
     * it to {@link #await}.
     */
    public long version() {
        lock.lock();
        try {
            return version;
        } finally {
            lock.unlock();
        }
    }

    /** Waits up to {@code nanos} nanoseconds for the version to differ from {@code seenVersion}. */
    public void await(long seenVersion, long nanos) throws InterruptedException {
        long remainingNanos = nanos;
        lock.lock();
        try {
            while (version == seenVersion && remainingNanos > 0) remainingNanos = advanced.awaitNanos(remainingNanos);
        } finally {
            lock.unlock();
        }
    }

    /** Increments the version and wakes all waiting threads. */
    public void advance() {
        lock.lock();
        try {
            version++;
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
