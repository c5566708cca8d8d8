package dev.kelpfs.client;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Tracks servers that timed out, so that not every request has to wait for them. Each is remembered for one minute, or
 * until it responds. Bounded and thread-safe.
 */
public final class UnresponsiveServers {
    private static final int MAX_SERVERS = 1000;
    private static final Duration TTL = Duration.ofMinutes(1);

    /** The set of unresponsive servers, keyed by {@code host:port}. */
    private final Cache<String, Boolean> unresponsive;

    public UnresponsiveServers(Ticker ticker) {
        this.unresponsive = Caches.expiring(MAX_SERVERS, TTL, ticker);
    }

    /**
     * Marks a server as unresponsive.
     *
     * @param server {@code host:port}
     */
    public void add(String server) {
        unresponsive.put(server, true);
    }

    /**
     * Clears the mark after a server has responded.
     *
     * @param server {@code host:port}
     */
    public void remove(String server) {
        if (contains(server)) unresponsive.invalidate(server);
    }

    /**
     * Returns whether a server is marked as unresponsive.
     *
     * @param server {@code host:port}
     */
    public boolean contains(String server) {
        return unresponsive.getIfPresent(server) != null;
    }

    /** Returns the servers with unresponsive ones moved to the end, otherwise preserving order. */
    public List<Location> deprioritize(List<Location> servers) {
        List<Location> order = new ArrayList<>(servers);
        order.sort(Comparator.comparing(server -> contains(server.url())));
        return order;
    }
}
