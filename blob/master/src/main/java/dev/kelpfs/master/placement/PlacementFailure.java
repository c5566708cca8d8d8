package dev.kelpfs.master.placement;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a placement failure: what the topology lacks and how to fix it. */
final class PlacementFailure {
    /** Maximum number of names listed in a message. */
    private static final int MAX_LISTED_NAMES = 5;

    private PlacementFailure() {}

    /** Diagnoses the failure. Call only if the available candidates cannot satisfy the constraints. */
    static PlacementResult of(List<CandidateNode> known, PlacementConstraints constraints) {
        ReplicaPlacement replication = constraints.replication();
        if (known.isEmpty()) {
            return new PlacementResult.Impossible(
                    isHardDisk(constraints)
                            ? "no volume server is connected; start one with weed volume"
                            : "no volume server with " + constraints.diskType()
                                    + " disks is connected; start one with -disk=" + constraints.diskType());
        }
        if (!constraints.dataCenter().isEmpty()
                && known.stream().noneMatch(candidate -> candidate.dataCenter().equals(constraints.dataCenter()))) {
            return new PlacementResult.Impossible("data center " + constraints.dataCenter() + " not found in topology"
                    + (isHardDisk(constraints) ? "" : " among servers with " + constraints.diskType() + " disks")
                    + "; known data centers: " + names(known, CandidateNode::dataCenter)
                    + "; start a volume server with -dataCenter=" + constraints.dataCenter());
        }
        List<CandidateNode> mainCandidates =
                known.stream().filter(constraints::admits).toList();
        if (mainCandidates.isEmpty()) return new PlacementResult.Impossible(noMainCandidate(known, constraints));

        int centers = distinct(known, CandidateNode::dataCenter).size();
        if (centers <= replication.otherDataCenters()) {
            return new PlacementResult.Impossible(tooFew(
                    constraints,
                    replication.otherDataCenters() + 1,
                    "data centers",
                    centers,
                    "start a volume server with -dataCenter"));
        }
        int racks = mainCandidates.stream()
                .mapToInt(main ->
                        distinct(sameCenter(known, main), CandidateNode::rack).size())
                .max()
                .orElse(0);
        if (racks <= replication.otherRacks()) {
            return new PlacementResult.Impossible(tooFew(
                    constraints,
                    replication.otherRacks() + 1,
                    "racks in one data center",
                    racks,
                    "start a volume server with -rack"));
        }
        int servers = mainCandidates.stream()
                .mapToInt(main -> sameRack(known, main).size())
                .max()
                .orElse(0);
        if (servers <= replication.otherServers()) {
            return new PlacementResult.Impossible(tooFew(
                    constraints,
                    replication.otherServers() + 1,
                    "servers in one rack",
                    servers,
                    "start another volume server"));
        }
        boolean satisfiable = mainCandidates.stream()
                .anyMatch(main -> sameRack(known, main).size() > replication.otherServers()
                        && distinct(sameCenter(known, main), CandidateNode::rack)
                                        .size()
                                > replication.otherRacks());
        if (!satisfiable) {
            return new PlacementResult.Impossible(requirement(constraints) + " needs a data center with "
                    + (replication.otherRacks() + 1) + " racks and " + (replication.otherServers() + 1)
                    + " servers in one of those racks, but no data center has both; start another volume server there");
        }
        List<CandidateNode> availableSoon = known.stream()
                .filter(candidate -> candidate.isAvailable() || candidate.mayBecomeAvailable())
                .toList();
        if (PlacementRule.canPlace(availableSoon, constraints)) {
            return PlacementResult.Unavailable.ofServers(unavailabilityReasons(availableSoon));
        }
        long free = known.stream().filter(CandidateNode::isAvailable).count();
        return new PlacementResult.NoSlots(requirement(constraints) + " needs "
                + (replication.replicaCount() == 1
                        ? "a server with a free slot"
                        : replication.replicaCount() + " suitably placed servers with a free slot")
                + ", but only " + free + " of " + known.size() + " known servers"
                + (free == 1 ? " has one" : " have one") + inMaintenance(known)
                + "; start a volume server, free up space if a disk is full, or raise the volume limit (weed volume"
                + " -max, weed server -volume.max)");
    }

    private static List<String> unavailabilityReasons(List<CandidateNode> candidates) {
        return candidates.stream()
                .flatMap(candidate -> switch (candidate.unavailability()) {
                    case UnavailabilityReason.Silent(var quiet) ->
                        Stream.of("volume server " + candidate.nodeId() + " has not sent a heartbeat for "
                                + quiet.toSeconds() + " s; if it is down, restart or replace it");
                    case UnavailabilityReason.Unresponsive(var reason) -> Stream.of(reason);
                    case UnavailabilityReason.Maintenance(), UnavailabilityReason.None() -> Stream.<String>empty();
                })
                .toList();
    }

    private static String inMaintenance(List<CandidateNode> known) {
        List<CandidateNode> some = known.stream()
                .filter(candidate -> candidate.freeSlots() > 0
                        && candidate.unavailability() instanceof UnavailabilityReason.Maintenance)
                .toList();
        return some.isEmpty() ? "" : " (in maintenance: " + names(some, CandidateNode::nodeId) + ")";
    }

    private static String noMainCandidate(List<CandidateNode> known, PlacementConstraints constraints) {
        String where = (constraints.rack().isEmpty() ? "" : " rack " + constraints.rack())
                + (constraints.dataNode().isEmpty() ? "" : " server " + constraints.dataNode())
                + (constraints.dataCenter().isEmpty() ? "" : " in data center " + constraints.dataCenter());
        if (constraints.dataNode().isEmpty()) {
            return "there is no" + where + "; known racks are "
                    + names(known, candidate -> candidate.dataCenter() + "/" + candidate.rack())
                    + "; start a volume server with -rack=" + constraints.rack();
        }
        return "there is no" + where + "; known servers are "
                + names(known, candidate -> candidate.dataCenter() + "/" + candidate.rack() + "/" + candidate.nodeId());
    }

    private static String tooFew(
            PlacementConstraints constraints, int required, String what, int known, String remedy) {
        return requirement(constraints) + " needs " + required + " " + what + ", but only " + known
                + (known == 1 ? " is" : " are") + " known; " + remedy
                + (isHardDisk(constraints) ? "" : " and -disk=" + constraints.diskType());
    }

    private static String requirement(PlacementConstraints constraints) {
        return "replication " + constraints.replication()
                + (isHardDisk(constraints) ? "" : " on " + constraints.diskType() + " disks");
    }

    private static boolean isHardDisk(PlacementConstraints constraints) {
        return constraints.diskType().equals(DiskType.HDD);
    }

    private static List<CandidateNode> sameCenter(Collection<CandidateNode> candidates, CandidateNode main) {
        return candidates.stream()
                .filter(candidate -> candidate.dataCenter().equals(main.dataCenter()))
                .toList();
    }

    private static List<CandidateNode> sameRack(Collection<CandidateNode> candidates, CandidateNode main) {
        return sameCenter(candidates, main).stream()
                .filter(candidate -> candidate.rack().equals(main.rack()))
                .toList();
    }

    private static Set<String> distinct(Collection<CandidateNode> candidates, Function<CandidateNode, String> of) {
        return candidates.stream().map(of).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String names(Collection<CandidateNode> candidates, Function<CandidateNode, String> of) {
        Set<String> all = distinct(candidates, of);
        String shown = all.stream().limit(MAX_LISTED_NAMES).collect(Collectors.joining(", "));
        return all.size() > MAX_LISTED_NAMES ? shown + " and " + (all.size() - MAX_LISTED_NAMES) + " more" : shown;
    }
}
