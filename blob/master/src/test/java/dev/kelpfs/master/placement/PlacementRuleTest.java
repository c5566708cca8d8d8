package dev.kelpfs.master.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.testkit.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class PlacementRuleTest {
    private static final RandomGenerator ANY = new SplittableRandom(1);

    @Test
    void findsValidPlacementWheneverOneExists() {
        Seed seed = Seed.announced("PlacementRuleTest");
        int chosen = 0;
        int rejected = 0;
        int unavailable = 0;
        for (int run = 0; run < 20_000; run++) {
            RandomGenerator random = seed.derive(run).random();
            List<CandidateNode> candidates = topology(random);
            PlacementConstraints constraints = constraints(random, candidates);
            switch (PlacementRule.choose(candidates, constraints, random)) {
                case PlacementResult.Chosen(var servers) -> {
                    chosen++;
                    assertFits(servers, constraints);
                }
                case PlacementResult.Impossible(var reason) -> {
                    rejected++;
                    assertThat(exists(withFreeSlots(candidates), constraints))
                            .as(reason + " in " + candidates)
                            .isFalse();
                }
                case PlacementResult.NoSlots(var reason) -> {
                    rejected++;
                    assertThat(exists(candidates, constraints))
                            .as(reason + " in " + candidates)
                            .isFalse();
                    assertThat(exists(allResponsive(candidates), constraints))
                            .as(reason + " in " + candidates)
                            .isFalse();
                    assertThat(exists(withFreeSlots(candidates), constraints))
                            .as(reason + " in " + candidates)
                            .isTrue();
                }
                case PlacementResult.Unavailable(var reason) -> {
                    unavailable++;
                    assertThat(exists(candidates, constraints))
                            .as(reason + " in " + candidates)
                            .isFalse();
                    assertThat(exists(allResponsive(candidates), constraints))
                            .as(reason + " in " + candidates)
                            .isTrue();
                }
            }
        }
        // Every kind of result must be well covered.
        assertThat(chosen).isGreaterThan(500);
        assertThat(rejected).isGreaterThan(500);
        assertThat(unavailable).isGreaterThan(50);
    }

    @Test
    void failureReportsCauseAndRemedy() {
        List<CandidateNode> one = List.of(new CandidateNode("a", "dc1", "r1", "h1", 5));
        assertThat(reason(List.of(), "000")).contains("no volume server is connected");
        assertThat(reason(one, "001"))
                .isEqualTo(
                        "replication 001 needs 2 servers in one rack, but only 1 is known; start another volume server");
        assertThat(reason(one, "010"))
                .isEqualTo(
                        "replication 010 needs 2 racks in one data center, but only 1 is known; start a volume server with -rack");
        assertThat(reason(one, "100"))
                .isEqualTo(
                        "replication 100 needs 2 data centers, but only 1 is known; start a volume server with -dataCenter");
    }

    @Test
    void reportsUnknownConstraint() {
        List<CandidateNode> one = List.of(new CandidateNode("a", "dc1", "r1", "h1", 5));
        assertThat(reason(one, new PlacementConstraints(ReplicaPlacement.SINGLE, DiskType.HDD, "dc9", "", "")))
                .contains("data center dc9 not found in topology");
        assertThat(reason(one, new PlacementConstraints(ReplicaPlacement.SINGLE, DiskType.HDD, "", "r9", "")))
                .contains("no rack r9")
                .contains("dc1/r1");
        assertThat(reason(one, new PlacementConstraints(ReplicaPlacement.SINGLE, DiskType.HDD, "", "", "b")))
                .contains("no server b")
                .contains("dc1/r1/a");
    }

    @Test
    void failureIncludesDiskTypeUnlessHdd() {
        ReplicaPlacement twoRacks = ReplicaPlacement.parse("010");
        PlacementConstraints onSsd = new PlacementConstraints(twoRacks, new DiskType("ssd"), "", "", "");
        assertThat(reason(List.of(), onSsd))
                .isEqualTo("no volume server with ssd disks is connected; start one with -disk=ssd");
        assertThat(reason(List.of(new CandidateNode("a", "dc1", "r1", "h1", 5)), onSsd))
                .isEqualTo("replication 010 on ssd disks needs 2 racks in one data center, but only 1 is known;"
                        + " start a volume server with -rack and -disk=ssd");
    }

    @Test
    void distinguishesFullFromMissingServers() {
        List<CandidateNode> full = List.of(new CandidateNode("a", "dc1", "r1", "h1", 0));
        assertThat(PlacementRule.choose(full, PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), ANY))
                .isInstanceOf(PlacementResult.NoSlots.class);
    }

    @Test
    void reportsSilentAndMaintenanceServers() {
        CandidateNode silent =
                new CandidateNode("b", "dc1", "r1", "h2", 5, new UnavailabilityReason.Silent(Duration.ofSeconds(20)));
        CandidateNode inMaintenance =
                new CandidateNode("c", "dc1", "r1", "h2", 5, new UnavailabilityReason.Maintenance());
        PlacementConstraints constraints = PlacementConstraints.anywhere(ReplicaPlacement.parse("001"));
        assertThat(PlacementRule.choose(
                        List.of(new CandidateNode("a", "dc1", "r1", "h1", 5), silent), constraints, ANY))
                .isEqualTo(new PlacementResult.Unavailable(
                        "volume server b has not sent a heartbeat for 20 s; if it is down, restart or replace it"));
        assertThat(PlacementRule.choose(
                        List.of(new CandidateNode("a", "dc1", "r1", "h1", 5), inMaintenance), constraints, ANY))
                .isInstanceOfSatisfying(
                        PlacementResult.NoSlots.class,
                        rejected -> assertThat(rejected.reason()).contains("in maintenance: c"));
    }

    @Test
    void prefersDistinctHostsWithinRack() {
        List<CandidateNode> candidates = List.of(
                new CandidateNode("a", "dc", "r", "h1", 100),
                new CandidateNode("b", "dc", "r", "h1", 100),
                new CandidateNode("c", "dc", "r", "h2", 1));
        for (int i = 0; i < 100; i++) {
            PlacementResult choice =
                    PlacementRule.choose(candidates, PlacementConstraints.anywhere(ReplicaPlacement.parse("001")), ANY);
            assertThat(((PlacementResult.Chosen) choice).servers())
                    .extracting(CandidateNode::host)
                    .containsExactlyInAnyOrder("h1", "h2");
        }
    }

    private static String reason(List<CandidateNode> candidates, String replication) {
        return reason(candidates, PlacementConstraints.anywhere(ReplicaPlacement.parse(replication)));
    }

    private static String reason(List<CandidateNode> candidates, PlacementConstraints constraints) {
        return ((PlacementResult.Impossible) PlacementRule.choose(candidates, constraints, ANY)).reason();
    }

    private static List<CandidateNode> topology(RandomGenerator random) {
        List<CandidateNode> candidates = new ArrayList<>();
        for (int dc = random.nextInt(4); dc > 0; dc--) {
            for (int rack = random.nextInt(4); rack > 0; rack--) {
                for (int node = random.nextInt(4); node > 0; node--) {
                    String id = "n" + dc + rack + node;
                    candidates.add(new CandidateNode(
                            id,
                            "dc" + dc,
                            "r" + rack,
                            "h" + random.nextInt(3),
                            random.nextInt(-1, 4),
                            unavailability(random)));
                }
            }
        }
        return candidates;
    }

    private static UnavailabilityReason unavailability(RandomGenerator random) {
        return switch (random.nextInt(16)) {
            case 0 -> new UnavailabilityReason.Silent(Duration.ofSeconds(20));
            case 1 -> new UnavailabilityReason.Unresponsive("not responding");
            case 2 -> new UnavailabilityReason.Maintenance();
            default -> new UnavailabilityReason.None();
        };
    }

    private static PlacementConstraints constraints(RandomGenerator random, List<CandidateNode> candidates) {
        ReplicaPlacement replication = new ReplicaPlacement(random.nextInt(3), random.nextInt(3), random.nextInt(3));
        if (candidates.isEmpty()) return PlacementConstraints.anywhere(replication);
        CandidateNode some = candidates.get(random.nextInt(candidates.size()));
        return new PlacementConstraints(
                replication,
                DiskType.HDD,
                random.nextInt(4) == 0 ? some.dataCenter() : "",
                random.nextInt(4) == 0 ? some.rack() : "",
                random.nextInt(6) == 0 ? some.nodeId() : "");
    }

    private static void assertFits(List<CandidateNode> servers, PlacementConstraints constraints) {
        ReplicaPlacement replication = constraints.replication();
        CandidateNode main = servers.getFirst();
        assertThat(constraints.admits(main)).isTrue();
        assertThat(servers)
                .hasSize(replication.replicaCount())
                .doesNotHaveDuplicates()
                .allMatch(PlacementRuleTest::isFree);
        List<CandidateNode> sameRack = new ArrayList<>();
        List<CandidateNode> sameCenter = new ArrayList<>();
        List<CandidateNode> elsewhere = new ArrayList<>();
        for (CandidateNode candidate : servers.subList(1, servers.size())) {
            if (!candidate.dataCenter().equals(main.dataCenter())) elsewhere.add(candidate);
            else if (!candidate.rack().equals(main.rack())) sameCenter.add(candidate);
            else sameRack.add(candidate);
        }
        assertThat(sameRack).hasSize(replication.otherServers());
        assertThat(sameCenter)
                .extracting(CandidateNode::rack)
                .hasSize(replication.otherRacks())
                .doesNotHaveDuplicates();
        assertThat(elsewhere)
                .extracting(CandidateNode::dataCenter)
                .hasSize(replication.otherDataCenters())
                .doesNotHaveDuplicates();
    }

    /** Returns whether a valid placement exists, trying each candidate as the primary replica. */
    private static boolean exists(List<CandidateNode> candidates, PlacementConstraints constraints) {
        List<CandidateNode> free =
                candidates.stream().filter(PlacementRuleTest::isFree).toList();
        return free.stream().filter(constraints::admits).anyMatch(main -> {
            long onRack = free.stream()
                    .filter(candidate -> candidate.dataCenter().equals(main.dataCenter())
                            && candidate.rack().equals(main.rack()))
                    .count();
            long racks = free.stream()
                    .filter(candidate -> candidate.dataCenter().equals(main.dataCenter()))
                    .map(CandidateNode::rack)
                    .distinct()
                    .count();
            long centers =
                    free.stream().map(CandidateNode::dataCenter).distinct().count();
            return onRack > constraints.replication().otherServers()
                    && racks > constraints.replication().otherRacks()
                    && centers > constraints.replication().otherDataCenters();
        });
    }

    private static boolean isFree(CandidateNode candidate) {
        return candidate.freeSlots() > 0 && candidate.unavailability() instanceof UnavailabilityReason.None;
    }

    /** Returns the candidates as they would be if all unresponsive servers had recovered. */
    private static List<CandidateNode> allResponsive(List<CandidateNode> candidates) {
        return candidates.stream()
                .map(candidate -> candidate.unavailability() instanceof UnavailabilityReason.Maintenance
                        ? candidate
                        : new CandidateNode(
                                candidate.nodeId(),
                                candidate.dataCenter(),
                                candidate.rack(),
                                candidate.host(),
                                candidate.freeSlots()))
                .toList();
    }

    private static List<CandidateNode> withFreeSlots(List<CandidateNode> candidates) {
        return candidates.stream()
                .map(candidate -> new CandidateNode(
                        candidate.nodeId(), candidate.dataCenter(), candidate.rack(), candidate.host(), 1))
                .toList();
    }
}
