package dev.kelpfs.master.topology;

import java.util.List;

/**
 * A server that is degraded or unconfirmed: its volumes are not writable, or not yet verified by a heartbeat.
 *
 * @param problem a description of the server's condition
 */
public record DegradedNode(NodeLocation location, String problem) {
    static List<DegradedNode> of(Topology topology) {
        return topology.nodes().stream()
                .map(node -> new DegradedNode(node.location, problem(node)))
                .filter(node -> !node.problem.isEmpty())
                .sorted((one, other) -> NodeLocation.BY_PLACE.compare(one.location, other.location))
                .toList();
    }

    /** Returns the node's problem, or an empty string if it has none. */
    static String problem(Node node) {
        return switch (node.liveness) {
            case PRESUMED -> "presumed up: last seen by the previous leader";
            case REACHABLE -> "reachable, but no heartbeat stream yet";
            case CONFIRMED, SUSPECT ->
                node.silent ? "silent" : node.inMaintenance ? "in maintenance" : node.unassignableReason;
        };
    }
}
