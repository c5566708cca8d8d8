package dev.kelpfs.master.recovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Waits until one of several servers responds, and a moment longer for the others. One server is enough to write to, and servers
 * that refuse connections do so at once. Safe for all threads.
 */
final class FirstResponses {
    private final int expected;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed;
    /** Guarded by {@link #lock}. */
    @GuardedBy("lock")
    private final Set<String> responses = new HashSet<>();
    /** Guarded by {@link #lock}. */
    @GuardedBy("lock")
    private boolean hasReachable;

    FirstResponses(int expected, Ticker ticker) {
        this.expected = expected;
        this.changed = ticker.newCondition(lock);
    }

    /** Records the first result of a server; later ones are ignored. @param isReachable true if the server may be up */
    void add(String nodeId, boolean isReachable) {
        lock.lock();
        try {
            if (!responses.add(nodeId)) return;
            hasReachable |= isReachable;
            if (hasReachable || responses.size() == expected) changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits.
     *
     * @param longest limit for the first server that is up
     * @param others limit for the others after that
     */
    void await(Duration longest, Duration others) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = longest.toNanos();
            while (!hasReachable && responses.size() < expected && left > 0) left = changed.awaitNanos(left);
            left = Math.min(left, others.toNanos());
            while (responses.size() < expected && left > 0) left = changed.awaitNanos(left);
        } finally {
            lock.unlock();
        }
    }
}
