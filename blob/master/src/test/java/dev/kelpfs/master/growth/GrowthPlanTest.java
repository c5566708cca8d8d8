package dev.kelpfs.master.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.placement.PlacementResult;
import dev.kelpfs.master.placement.PlacementRule;
import dev.kelpfs.master.topology.LayoutCapacity;
import dev.kelpfs.master.topology.LayoutCapacity.Area;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.testkit.Seed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GrowthPlanTest {
    private static final GrowthSettings SETTINGS = GrowthSettings.DEFAULT;
    private static final List<CandidateNode> TWO_RACKS =
            List.of(new CandidateNode("a", "dc", "r1", "h1", 10), new CandidateNode("b", "dc", "r2", "h2", 10));

    @Test
    void maintainsRequestedWritableCount() {
        assertThat(plan(layout("000", 3, 0, 5, "r1", "r2"))).containsExactly(anywhere("000", 2));
        assertThat(plan(layout("000", 5, 0, 5, "r1", "r2"))).isEmpty();
        assertThat(plan(layout("000", 0, 0, 21, "r1", "r2")))
                .as("not enough free slots")
                .isEmpty();
        assertThat(plan(layout("000", 3, 1, 0, "r1", "r2")))
                .as("no volumes requested")
                .isEmpty();
    }

    @Test
    void addsTwoVolumesWhenTooManyAreCrowded() {
        // The threshold is 0.9 * 4 = 3.6. Two crowded volumes plus the two that will soon be crowded exceed it.
        assertThat(plan(layout("000", 4, 2, 4, "r1", "r2"))).containsExactly(anywhere("000", 2));
        assertThat(plan(layout("000", 4, 1, 4, "r1", "r2"))).isEmpty();
        assertThat(plan(layout("000", 8, 8, 4, "r1", "r2")))
                .as("twice the requested count is enough")
                .isEmpty();
    }

    @Test
    void everyRackGetsVolumeWithFreeSpace() {
        assertThat(plan(layout("000", 1, 0, 0, "r1"))).containsExactly(in("000", "r2", 2));
        assertThat(plan(layout("000", 5, 0, 5, "r1")))
                .as("the rack's share of the requested count")
                .containsExactly(in("000", "r2", 3));
        assertThat(plan(layout("001", 1, 0, 0, "r1")))
                .as("r2 has only one server")
                .isEmpty();
        assertThat(plan(layout("010", 1, 0, 0, "r1")))
                .as("the data center has capacity")
                .isEmpty();
        assertThat(plan(layout("010", 1, 1, 0)))
                .containsExactly(new GrowthPlan.Step(
                        new PlacementConstraints(ReplicaPlacement.parse("010"), DiskType.HDD, "dc", "", ""), 2));
    }

    @Test
    void writesContinueWhenAnyServerIsDown() {
        List<CandidateNode> rack = List.of(
                new CandidateNode("a", "dc", "r", "h1", 10),
                new CandidateNode("b", "dc", "r", "h2", 10),
                new CandidateNode("c", "dc", "r", "h3", 10));
        assertThat(plan(dependsOn(7, "000", "a"), rack)).containsExactly(new GrowthPlan.Step(without("a", "000"), 1));
        assertThat(plan(dependsOn(7, "001", "a", "b"), rack))
                .as("for each of them, one volume on the other two")
                .containsExactly(
                        new GrowthPlan.Step(without("a", "001"), 1), new GrowthPlan.Step(without("b", "001"), 1));
        assertThat(plan(dependsOn(7, "002", "a", "b", "c"), rack))
                .as("three replicas need all three servers")
                .isEmpty();
        assertThat(plan(dependsOn(7, "000", "a"), rack.subList(0, 1)))
                .as("there is no other server")
                .isEmpty();
        assertThat(plan(dependsOn(1, "000", "a"), rack))
                .as("a single volume is intentional")
                .isEmpty();
        assertThat(plan(dependsOn(7, "000"), rack)).isEmpty();
    }

    /**
     * Regression: a new server's only slot went to a collection that was already writable, leaving none for the next
     * collection.
     */
    @Test
    void leavesLastSlotForWaitingRequests() {
        List<CandidateNode> rack =
                List.of(new CandidateNode("a", "dc", "r", "h1", 0), new CandidateNode("b", "dc", "r", "h2", 1));
        assertThat(GrowthPlan.stepsForCriticalServers(dependsOn(7, "000", "a"), rack, new SplittableRandom(1)))
                .isEmpty();
    }

    @Test
    void growsOnlyAreasWithoutCapacityInRandomTopologies() {
        Seed seed = Seed.announced("GrowthPlanTest");
        int steps = 0;
        for (int run = 0; run < 5000; run++) {
            RandomGenerator random = seed.derive(run).random();
            List<CandidateNode> candidates = candidates(random);
            ReplicaPlacement replication =
                    new ReplicaPlacement(random.nextInt(2), random.nextInt(2), random.nextInt(2));
            Set<Area> areasWithCapacity = new HashSet<>();
            for (CandidateNode candidate : candidates)
                if (random.nextInt(3) == 0) areasWithCapacity.add(new Area(candidate.dataCenter(), candidate.rack()));
            LayoutCapacity layout = new LayoutCapacity(key(replication), 0, 0, 0, areasWithCapacity, Set.of());
            Set<Area> planned = GrowthPlan.steps(layout, candidates, SETTINGS, random).stream()
                    .map(step -> new Area(
                            step.constraints().dataCenter(), step.constraints().rack()))
                    .collect(Collectors.toSet());
            steps += planned.size();
            for (CandidateNode candidate : candidates) {
                boolean byCenter = replication.otherRacks() > 0;
                Area area = new Area(candidate.dataCenter(), byCenter ? "" : candidate.rack());
                boolean hasCapacity = areasWithCapacity.stream()
                        .anyMatch(rack -> rack.dataCenter().equals(area.dataCenter())
                                && (byCenter || rack.rack().equals(area.rack())));
                PlacementConstraints constraints =
                        new PlacementConstraints(replication, DiskType.HDD, area.dataCenter(), area.rack(), "");
                boolean possible =
                        PlacementRule.choose(candidates, constraints, random) instanceof PlacementResult.Chosen;
                long free = candidates.stream()
                        .mapToLong(CandidateNode::availableSlots)
                        .filter(slots -> slots > 0)
                        .sum();
                int copies = replication.replicaCount();
                boolean leavesHalf = 2L * Math.min(2, SETTINGS.volumesFor(copies)) * copies <= free;
                assertThat(planned.contains(area))
                        .as("%s in %s with capacity in %s", area, candidates, areasWithCapacity)
                        .isEqualTo(!hasCapacity && possible && leavesHalf);
            }
        }
        assertThat(steps).isGreaterThan(500);
    }

    private static List<CandidateNode> candidates(RandomGenerator random) {
        List<CandidateNode> candidates = new ArrayList<>();
        for (int node = random.nextInt(8); node > 0; node--) {
            candidates.add(new CandidateNode(
                    "n" + node, "dc" + random.nextInt(2), "r" + random.nextInt(3), "h", random.nextInt(3)));
        }
        return candidates;
    }

    private static List<GrowthPlan.Step> plan(LayoutCapacity layout) {
        return plan(layout, TWO_RACKS);
    }

    private static List<GrowthPlan.Step> plan(LayoutCapacity layout, List<CandidateNode> candidates) {
        return GrowthPlan.steps(layout, candidates, SETTINGS, new SplittableRandom(1));
    }

    private static PlacementConstraints without(String server, String replication) {
        return PlacementConstraints.without(server, ReplicaPlacement.parse(replication), DiskType.HDD);
    }

    private static LayoutCapacity dependsOn(int writable, String replication, String... servers) {
        return new LayoutCapacity(
                key(ReplicaPlacement.parse(replication)), writable, 0, 0, Set.of(new Area("dc", "r")), Set.of(servers));
    }

    private static GrowthPlan.Step anywhere(String replication, int volumes) {
        return new GrowthPlan.Step(PlacementConstraints.anywhere(ReplicaPlacement.parse(replication)), volumes);
    }

    private static GrowthPlan.Step in(String replication, String rack, int volumes) {
        return new GrowthPlan.Step(
                new PlacementConstraints(ReplicaPlacement.parse(replication), DiskType.HDD, "dc", rack, ""), volumes);
    }

    private static LayoutCapacity layout(
            String replication, int writable, int crowded, int wanted, String... racksWithCapacity) {
        Set<Area> areasWithCapacity = new HashSet<>();
        for (String rack : racksWithCapacity) areasWithCapacity.add(new Area("dc", rack));
        return new LayoutCapacity(
                key(ReplicaPlacement.parse(replication)), writable, crowded, wanted, areasWithCapacity, Set.of());
    }

    private static LayoutKey key(ReplicaPlacement replication) {
        return new LayoutKey(CollectionName.DEFAULT, replication, Ttl.NONE, DiskType.HDD);
    }
}
