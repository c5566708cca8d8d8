package dev.kelpfs.master.topology;

import dev.kelpfs.core.DiskFault;
import java.util.List;

/** A fault that a connected server has reported for one of its disks. */
public record FaultyDiskReport(NodeLocation server, DiskFault fault) {
    /** Returns all current faults, ordered by server id and disk. */
    public static List<FaultyDiskReport> of(LiveTopology live) {
        return live.query(topology -> topology.nodes().stream()
                .flatMap(node -> node.disks.faults().stream().map(fault -> new FaultyDiskReport(node.location, fault)))
                .toList());
    }
}
