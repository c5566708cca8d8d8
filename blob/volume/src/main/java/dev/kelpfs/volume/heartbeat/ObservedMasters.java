package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.LeaderView;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the cluster id and name that each watched master reports for itself. Second-hand information from other
 * masters is ignored because it may be stale. Not thread-safe.
 */
final class ObservedMasters {
    private static final int MAX_NAMES = 1000;

    /** Cluster ids by HTTP address. An empty string denotes a Kelp master that has no cluster yet. */
    private final Map<String, String> clusters = new HashMap<>();
    /** Each master's self-reported name, keyed by the address used to call it. */
    private final Map<String, String> names = new HashMap<>();

    private final Set<String> seaweed = new HashSet<>();
    private final Set<String> configured = new HashSet<>();

    /**
     * Creates an empty tracker.
     *
     * @param configured the masters from the command line
     */
    ObservedMasters(Collection<ServerAddress> configured) {
        configured.forEach(master -> this.configured.add(master.http()));
    }

    /**
     * Records a response from a master.
     *
     * @param self the master's self-reported address, or empty if it sent none
     */
    void responded(ServerAddress master, LeaderView view, Optional<ServerAddress> self) {
        if (clusters.size() >= MAX_NAMES) clusters.clear();
        seaweed.remove(master.http());
        clusters.put(master.http(), view.getClusterId());
        self.ifPresent(name -> {
            clusters.put(name.http(), view.getClusterId());
            names.put(master.http(), name.http());
            if (configured.contains(master.http()) && configured.size() < MAX_NAMES) configured.add(name.http());
        });
    }

    /** Marks a master as running SeaweedFS because it does not support the WatchLeader RPC. */
    void markSeaweed(ServerAddress master) {
        lost(master);
        seaweed.add(master.http());
    }

    /** Drops the state of an unresponsive master, because a different master may start at the same address. */
    void lost(ServerAddress master) {
        clusters.remove(master.http());
        String name = names.remove(master.http());
        if (name != null) clusters.remove(name);
    }

    /**
     * Returns the cluster id that a master reports: an empty string if it has no cluster, or {@code Optional.empty()}
     * if unknown.
     */
    Optional<String> clusterOf(ServerAddress master) {
        return Optional.ofNullable(clusters.get(master.http()));
    }

    boolean isSeaweed(ServerAddress master) {
        return seaweed.contains(master.http());
    }

    /** Returns whether the master was configured on the command line, also matching its self-reported name. */
    boolean isConfigured(ServerAddress master) {
        return configured.contains(master.http());
    }
}
