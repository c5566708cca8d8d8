package dev.kelpfs.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * The places of a server for connections. One address gets at most three quarters of them, so that no machine keeps all others out. Safe
 * for all threads.
 */
public final class ConnectionPlaces {
    private final int most;
    // Both are guarded by this.
    @GuardedBy("this")
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();
    @GuardedBy("this")
    private int taken;

    /** @param most connections at the same time */
    public ConnectionPlaces(int most) {
        this.most = most;
    }

    /** Takes a place for a connection from this address. @return false if there is none */
    public synchronized boolean take(InetAddress from) {
        int before = byAddress.getOrDefault(from, 0);
        if (taken >= most || before >= Math.max(1, most - most / 4)) return false;
        taken++;
        byAddress.put(from, before + 1);
        return true;
    }

    /** Gives back a place that was taken. */
    public synchronized void give(InetAddress from) {
        taken--;
        byAddress.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1);
    }
}
