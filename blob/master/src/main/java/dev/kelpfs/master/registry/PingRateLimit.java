package dev.kelpfs.master.registry;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Rate limiter for pings. Allows one in-flight ping per server, enforces a minimum interval between pings to the same
 * server, and caps the total in flight. Uses no clock or threads. Not thread-safe.
 */
final class PingRateLimit {
    private final int maxConcurrent;
    private final long minIntervalNanos;
    private final Set<String> active = new HashSet<>();
    private final Map<String, Long> startTimes = new HashMap<>();

    PingRateLimit(int maxConcurrent, Duration minInterval) {
        this.maxConcurrent = maxConcurrent;
        this.minIntervalNanos = minInterval.toNanos();
    }

    /**
     * Records the start of a ping.
     *
     * @return false if the server must not be pinged now
     */
    boolean tryStart(String nodeId, long nowNanos) {
        startTimes.values().removeIf(then -> nowNanos - then >= minIntervalNanos);
        if (active.size() >= maxConcurrent || active.contains(nodeId) || startTimes.containsKey(nodeId)) return false;
        active.add(nodeId);
        startTimes.put(nodeId, nowNanos);
        return true;
    }

    void finished(String nodeId) {
        active.remove(nodeId);
    }
}
