package dev.kelpfs.master.topology;

import dev.kelpfs.core.DiskType;

/**
 * Marks servers that are late in responding to a ping. Such a server may only be busy, so its volumes stay writable,
 * but they are assigned only if no others are. The next heartbeat ends a suspicion. Thread-safe.
 */
public final class Suspicions {
    private final LiveTopology live;

    public Suspicions(LiveTopology live) {
        this.live = live;
    }

    /**
     * Starts or ends the suspicion of a server.
     *
     * @return whether that changed anything
     */
    public boolean set(String nodeId, boolean suspected) {
        return live.update(effects -> live.query(topology -> topology.node(nodeId)
                .filter(node -> set(topology, node, suspected, effects))
                .isPresent()));
    }

    /** Returns whether a server is in the topology and suspected. */
    public boolean contains(String nodeId) {
        return live.query(
                topology -> topology.node(nodeId).filter(node -> node.suspected).isPresent());
    }

    /** Returns whether some server with this disk type is neither suspected nor has stalled disks. */
    public boolean sparesAnyServer(DiskType type) {
        return live.query(topology -> sparesAnyServer(topology, type));
    }

    static boolean sparesAnyServer(Topology topology, DiskType type) {
        return topology.nodes().stream().anyMatch(node -> node.disks.maxVolumes(type) > 0 && !node.isSlow(type));
    }

    static boolean set(Topology topology, Node node, boolean suspected, TopologyEffects effects) {
        if (node.suspected == suspected) return false;
        node.suspected = suspected;
        reprioritize(topology, node, effects);
        return true;
    }

    /** Updates the priority of a server's volumes, after a change to its suspicion or its disks' faults. */
    static void reprioritize(Topology topology, Node node, TopologyEffects effects) {
        for (Replica replica : node.replicas.values()) topology.livenessChanged(replica.volume);
        effects.signalChange();
    }
}
