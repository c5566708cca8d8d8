package dev.kelpfs.master.growth;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.placement.PlacementResult;
import dev.kelpfs.master.placement.PlacementRule;
import dev.kelpfs.master.topology.LayoutCapacity;
import dev.kelpfs.master.topology.LayoutCapacity.Area;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Plans volume growth ahead of demand. A layout should have the most recently requested number of writable volumes,
 * including a volume with free space on every rack (or in every data center, if replicas already span racks). A layout
 * with several volumes should not depend on a single server, so that writes survive a server failure. Stateless.
 * Source: docs/protocol/master.md, Volume growth; the last rule is ours.
 */
final class GrowthPlan {
    /** Number of volumes to create when a layout is running low. */
    private static final int TOP_UP_VOLUMES = 2;
    /** Safety factor: a step runs only if the free slots are at least this multiple of the slots that it needs. */
    private static final int HEADROOM_FACTOR = 2;

    /** A group of volumes to create with the same constraints. */
    record Step(PlacementConstraints constraints, int volumes) {}

    private GrowthPlan() {}

    /**
     * Plans the growth of one layout.
     *
     * @param candidates the servers with disks of the layout's type
     * @param random only used to check that a placement exists, so it does not affect the plan
     */
    static List<Step> steps(
            LayoutCapacity layout, List<CandidateNode> candidates, GrowthSettings settings, RandomGenerator random) {
        List<Step> steps = new ArrayList<>();
        ReplicaPlacement replication = layout.key().replication();
        int missing = missing(layout, settings.threshold());
        if (missing > 0 && free(candidates) >= (long) missing * replication.replicaCount()) {
            steps.add(
                    new Step(new PlacementConstraints(replication, layout.key().diskType(), "", "", ""), missing));
        }
        boolean byCenter = replication.otherRacks() > 0;
        Set<Area> areas = candidates.stream()
                .map(candidate -> area(candidate, byCenter))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Set<Area> areasWithSpace = layout.areasWithSpace().stream()
                .map(area -> byCenter ? new Area(area.dataCenter(), "") : area)
                .collect(Collectors.toSet());
        int volumesPerArea = layout.requested() > 0
                ? Math.ceilDiv(layout.requested(), Math.max(1, areas.size()))
                : Math.min(TOP_UP_VOLUMES, settings.volumesFor(replication.replicaCount()));
        for (Area area : areas) {
            PlacementConstraints constraints =
                    new PlacementConstraints(replication, layout.key().diskType(), area.dataCenter(), area.rack(), "");
            boolean possible = !areasWithSpace.contains(area)
                    && PlacementRule.choose(candidates, constraints, random) instanceof PlacementResult.Chosen;
            if (possible) steps.add(new Step(constraints, volumesPerArea));
        }
        return steps.isEmpty()
                ? stepsForCriticalServers(layout, candidates, random)
                : withinHeadroom(steps, candidates);
    }

    /**
     * Drops steps that would use more than half of the free slots, to leave headroom for layouts with waiting clients.
     */
    private static List<Step> withinHeadroom(List<Step> steps, List<CandidateNode> candidates) {
        long free = free(candidates);
        return steps.stream()
                .filter(step -> (long) HEADROOM_FACTOR
                                * step.volumes()
                                * step.constraints().replication().replicaCount()
                        <= free)
                .toList();
    }

    private static long free(List<CandidateNode> candidates) {
        return candidates.stream()
                .mapToLong(CandidateNode::availableSlots)
                .filter(slots -> slots > 0)
                .sum();
    }

    /**
     * Plans one extra volume per critical server (a single point of failure), placed elsewhere so that writes continue
     * if that server goes down. Single-volume layouts are skipped, because thousands of small collections would
     * otherwise use twice as many slots.
     */
    static List<Step> stepsForCriticalServers(
            LayoutCapacity layout, List<CandidateNode> candidates, RandomGenerator random) {
        if (layout.writable() < 2) return List.of();
        return withinHeadroom(
                layout.criticalServers().stream()
                        .sorted()
                        .map(server -> PlacementConstraints.without(
                                server, layout.key().replication(), layout.key().diskType()))
                        .filter(constraints ->
                                PlacementRule.choose(candidates, constraints, random) instanceof PlacementResult.Chosen)
                        .map(constraints -> new Step(constraints, 1))
                        .toList(),
                candidates);
    }

    /**
     * Returns how many volumes to add so that the layout keeps the requested number of writable volumes, allowing for
     * those that are nearly full.
     */
    private static int missing(LayoutCapacity layout, double threshold) {
        int requested = layout.requested();
        if (requested > layout.writable()) return requested - layout.writable();
        boolean soonTooFew = requested > 0
                && layout.writable() < 2 * requested
                && layout.crowded() + TOP_UP_VOLUMES > threshold * layout.writable();
        return soonTooFew ? TOP_UP_VOLUMES : 0;
    }

    private static Area area(CandidateNode candidate, boolean byCenter) {
        return new Area(candidate.dataCenter(), byCenter ? "" : candidate.rack());
    }
}
