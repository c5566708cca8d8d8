package dev.kelpfs.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of concurrent connections to a server. A single client address may hold at most three quarters of
 * the slots, so that one host cannot starve all others. Thread-safe.
 */
public final class ConnectionSlots {
    private final int maxConnections;

    @GuardedBy("this")
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();

    @GuardedBy("this")
    private int taken;

    /**
     * Creates a connection limiter.
     *
     * @param maxConnections maximum number of concurrent connections
     */
    public ConnectionSlots(int maxConnections) {
        this.maxConnections = maxConnections;
    }

    /**
     * Acquires a slot for a connection from the given address.
     *
     * @return false if no slot is available
     */
    public synchronized boolean tryAcquire(InetAddress from) {
        int before = byAddress.getOrDefault(from, 0);
        if (taken >= maxConnections || before >= Math.max(1, maxConnections - maxConnections / 4)) return false;
        taken++;
        byAddress.put(from, before + 1);
        return true;
    }

    /** Releases a previously acquired slot. */
    public synchronized void release(InetAddress from) {
        taken--;
        byAddress.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1);
    }
}
