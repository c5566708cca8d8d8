package dev.kelpfs.master.topology;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Lets threads wait for a change of the topology that may matter to writers. Safe for all threads. */
public final class ChangeSignal {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced;
    /** Guarded by {@link #lock}. */
    @GuardedBy("lock")
    private long version;

    ChangeSignal(Ticker ticker) {
        this.advanced = ticker.newCondition(lock);
    }

    /** The current version. Read it, look at the topology, then {@link #await} the next version. */
    public long version() {
        lock.lock();
        try {
            return version;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the version differs from {@code seenVersion}, at most this many nanoseconds. */
    public void await(long seenVersion, long nanos) throws InterruptedException {
        long left = nanos;
        lock.lock();
        try {
            while (version == seenVersion && left > 0) left = advanced.awaitNanos(left);
        } finally {
            lock.unlock();
        }
    }

    /** Increases the version and wakes all waiting threads. */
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
