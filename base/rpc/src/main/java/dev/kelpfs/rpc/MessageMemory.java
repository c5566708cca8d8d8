package dev.kelpfs.rpc;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for inbound messages, shared by all gRPC servers in a process so that no caller can starve the
 * others. The first 16 KiB of each message are exempt, so calls with small messages proceed even when large messages
 * have exhausted the budget. Thread-safe.
 */
final class MessageMemory {
    /** Bytes per message that are exempt from the budget. */
    static final int EXEMPT_BYTES = 16 << 10;

    private final long capacity;
    private final AtomicLong used = new AtomicLong();
    /** Calls that are still receiving a message larger than {@link #EXEMPT_BYTES}. */
    private final Set<ReceivedMessages> arriving = ConcurrentHashMap.newKeySet();

    /**
     * Creates a budget.
     *
     * @param capacity the limit in bytes
     */
    MessageMemory(long capacity) {
        this.capacity = capacity;
    }

    long capacity() {
        return capacity;
    }

    boolean tryAcquire(long bytes) {
        if (used.addAndGet(bytes) <= capacity) return true;
        used.addAndGet(-bytes);
        return false;
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    void startTracking(ReceivedMessages call) {
        arriving.add(call);
    }

    void stopTracking(ReceivedMessages call) {
        arriving.remove(call);
    }

    /**
     * Rejects calls whose message is arriving too slowly. Must run every {@link RpcLimits#SLOW_MESSAGE_CHECK_SECONDS}.
     */
    void checkSlow() {
        arriving.forEach(ReceivedMessages::checkSlow);
    }
}
