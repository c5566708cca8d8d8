package dev.kelpfs.master.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Waits until one of several servers is reachable, then briefly for the remaining responses. One live server is enough
 * to accept writes, and refused connections are reported immediately. Thread-safe.
 */
final class FirstResponses {
    private final int expected;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed;

    @GuardedBy("lock")
    private final Set<String> responses = new HashSet<>();

    @GuardedBy("lock")
    private boolean hasReachable;

    FirstResponses(int expected, Ticker ticker) {
        this.expected = expected;
        this.changed = ticker.newCondition(lock);
    }

    /**
     * Records a server's first result and ignores later ones.
     *
     * @param isReachable true if the server may be up
     */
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
     * Waits for responses.
     *
     * @param timeout maximum wait for the first reachable server
     * @param gracePeriod maximum additional wait for the remaining servers
     */
    void await(Duration timeout, Duration gracePeriod) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long remainingNanos = timeout.toNanos();
            while (!hasReachable && responses.size() < expected && remainingNanos > 0)
                remainingNanos = changed.awaitNanos(remainingNanos);
            remainingNanos = Math.min(remainingNanos, gracePeriod.toNanos());
            while (responses.size() < expected && remainingNanos > 0)
                remainingNanos = changed.awaitNanos(remainingNanos);
        } finally {
            lock.unlock();
        }
    }
}
