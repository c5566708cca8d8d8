package dev.kelpfs.testkit.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Holds the forwarding mode for one direction of a proxy. Each connection's forwarding thread checks it before passing
 * bytes on.
 */
final class Gate {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @GuardedBy("lock")
    private Flow flow = Flow.PASS;

    void set(Flow next) {
        lock.lock();
        try {
            flow = next;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Blocks while the direction is stalled.
     *
     * @return {@link Flow#PASS} or {@link Flow#DROP}
     */
    Flow awaitDecision() throws InterruptedException {
        lock.lock();
        try {
            while (flow == Flow.STALL) changed.await();
            return flow;
        } finally {
            lock.unlock();
        }
    }
}
