package dev.kelpfs.master.growth;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.master.placement.PlacementResult;
import dev.kelpfs.master.placement.PlacementRule;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.topology.LayoutCapacity;
import dev.kelpfs.master.topology.LayoutCapacity.Area;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Plans volumes before they are needed: as many writable volumes as a client last asked for; one with room on every rack (in
 * every data center, if copies go to other racks anyway); and, for layouts with several volumes, not all of them on the same
 * server, so that writes continue while it is down. Pure. Source: docs/protocol/master.md, Volume growth; the last rule is ours.
 */
final class GrowthPlan {
    /** Number of volumes to make where there is one too few. */
    private static final int A_FEW = 2;
    /** A step is made only if there is room for so many like it. */
    private static final int LEFT_FREE = 2;

    /** Volumes to make with the same constraints. */
    record Step(PlacementConstraints constraints, int volumes) {}

    private GrowthPlan() {}

    /**
     * @param candidates the servers with disks of the layout's type
     * @param random used only to check that a placement exists, so it does not change the plan
     */
    static List<Step> steps(LayoutCapacity layout, List<CandidateNode> candidates, GrowthSettings settings, RandomGenerator random) {
        List<Step> steps = new ArrayList<>();
        ReplicaPlacement replication = layout.key().replication();
        int missing = missing(layout, settings.threshold());
        if (missing > 0 && free(candidates) >= (long) missing * replication.copies()) {
            steps.add(new Step(new PlacementConstraints(replication, layout.key().diskType(), "", "", ""), missing));
        }
        boolean byCenter = replication.otherRacks() > 0;
        Set<Area> areas = candidates.stream().map(candidate -> area(candidate, byCenter))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Set<Area> areasWithRoom = layout.areasWithRoom().stream()
                .map(area -> byCenter ? new Area(area.dataCenter(), "") : area).collect(Collectors.toSet());
        int each = layout.requested() > 0 ? Math.ceilDiv(layout.requested(), Math.max(1, areas.size()))
                : Math.min(A_FEW, settings.volumesFor(replication.copies()));
        for (Area area : areas) {
            PlacementConstraints constraints = new PlacementConstraints(replication, layout.key().diskType(), area.dataCenter(),
                    area.rack(), "");
            boolean possible = !areasWithRoom.contains(area)
                    && PlacementRule.choose(candidates, constraints, random) instanceof PlacementResult.Chosen;
            if (possible) steps.add(new Step(constraints, each));
        }
        return steps.isEmpty() ? stepsForCriticalServers(layout, candidates, random) : leavingRoom(steps, candidates);
    }

    /** The steps without those that take more than half of the room: that is reserved for layouts with waiting clients. */
    private static List<Step> leavingRoom(List<Step> steps, List<CandidateNode> candidates) {
        long free = free(candidates);
        return steps.stream()
                .filter(step -> (long) LEFT_FREE * step.volumes() * step.constraints().replication().copies() <= free)
                .toList();
    }

    private static long free(List<CandidateNode> candidates) {
        return candidates.stream().mapToLong(CandidateNode::availableSlots).filter(slots -> slots > 0).sum();
    }

    /**
     * Plans one volume without each critical server, so that writes continue while that server is down. Layouts with a single
     * volume are left as they are, because thousands of small collections would take twice the slots.
     */
    static List<Step> stepsForCriticalServers(LayoutCapacity layout, List<CandidateNode> candidates, RandomGenerator random) {
        if (layout.writable() < 2) return List.of();
        return leavingRoom(layout.criticalServers().stream().sorted()
                .map(server -> PlacementConstraints.without(server, layout.key().replication(), layout.key().diskType()))
                .filter(constraints -> PlacementRule.choose(candidates, constraints, random) instanceof PlacementResult.Chosen)
                .map(constraints -> new Step(constraints, 1)).toList(), candidates);
    }

    /** The number of writable volumes that are missing, or will be soon, at the number that was asked for. */
    private static int missing(LayoutCapacity layout, double threshold) {
        int wanted = layout.requested();
        if (wanted > layout.writable()) return wanted - layout.writable();
        boolean soonTooFew = wanted > 0 && layout.writable() < 2 * wanted && layout.crowded() + A_FEW > threshold * layout.writable();
        return soonTooFew ? A_FEW : 0;
    }

    private static Area area(CandidateNode candidate, boolean byCenter) {
        return new Area(candidate.dataCenter(), byCenter ? "" : candidate.rack());
    }
}
