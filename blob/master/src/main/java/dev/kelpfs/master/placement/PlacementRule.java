package dev.kelpfs.master.placement;

import dev.kelpfs.core.ReplicaPlacement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Chooses servers for a volume's replicas: one for the main replica, {@code z} more in the same rack, one in each of
 * {@code y} other racks in the same data center, and one in each of {@code x} other data centers. Always finds a
 * placement if the available servers allow one. The choice is weighted by free slots. Has no side effects.
 */
public final class PlacementRule {
    private PlacementRule() {}

    /**
     * Chooses one server per replica.
     *
     * @param known all connected servers, including those without free slots, which are used in the failure message
     */
    public static PlacementResult choose(
            List<CandidateNode> known, PlacementConstraints constraints, RandomGenerator random) {
        if (!constraints.avoided().isEmpty()) {
            List<CandidateNode> others = known.stream()
                    .filter(candidate -> !candidate.nodeId().equals(constraints.avoided()))
                    .toList();
            PlacementConstraints withoutExclusion = new PlacementConstraints(
                    constraints.replication(),
                    constraints.diskType(),
                    constraints.dataCenter(),
                    constraints.rack(),
                    constraints.dataNode());
            return choose(others, withoutExclusion, random);
        }
        Tree tree = new Tree(known.stream().filter(CandidateNode::isAvailable).toList());
        List<Rack> mains = tree.mainRacks(constraints);
        if (mains.isEmpty()) return PlacementFailure.of(known, constraints);

        DataCenter mainCenter = WeightedSampler.pickOne(centersOf(mains, tree), DataCenter::freeSlots, random);
        Rack mainRack = WeightedSampler.pickOne(
                mains.stream()
                        .filter(rack -> rack.dataCenter.equals(mainCenter.name))
                        .toList(),
                Rack::freeSlots,
                random);
        CandidateNode main = WeightedSampler.pickOne(
                mainRack.candidates.stream().filter(constraints::admits).toList(), CandidateNode::freeSlots, random);

        List<CandidateNode> chosen = new ArrayList<>();
        chosen.add(main);
        ReplicaPlacement replication = constraints.replication();
        addFromRack(mainRack, replication.otherServers(), chosen, random);
        List<Rack> otherRacks = mainCenter.racks.values().stream()
                .filter(rack -> rack != mainRack)
                .toList();
        for (Rack rack : WeightedSampler.sample(otherRacks, replication.otherRacks(), Rack::freeSlots, random)) {
            chosen.add(WeightedSampler.pickOne(rack.candidates, CandidateNode::freeSlots, random));
        }
        List<DataCenter> otherCenters = tree.centers.values().stream()
                .filter(center -> center != mainCenter)
                .toList();
        for (DataCenter center :
                WeightedSampler.sample(otherCenters, replication.otherDataCenters(), DataCenter::freeSlots, random)) {
            chosen.add(WeightedSampler.pickOne(center.candidates(), CandidateNode::freeSlots, random));
        }
        return new PlacementResult.Chosen(chosen);
    }

    /** Returns whether these servers can hold all of a volume's replicas, with at most one replica per server. */
    static boolean canPlace(List<CandidateNode> free, PlacementConstraints constraints) {
        return !new Tree(free).mainRacks(constraints).isEmpty();
    }

    private static void addFromRack(Rack rack, int count, List<CandidateNode> chosen, RandomGenerator random) {
        for (int i = 0; i < count; i++) {
            Set<String> usedHosts =
                    chosen.stream().map(CandidateNode::host).collect(Collectors.toCollection(HashSet::new));
            List<CandidateNode> remaining = rack.candidates.stream()
                    .filter(candidate -> !chosen.contains(candidate))
                    .toList();
            List<CandidateNode> onOtherHosts = remaining.stream()
                    .filter(candidate -> !usedHosts.contains(candidate.host()))
                    .toList();
            chosen.add(WeightedSampler.pickOne(
                    onOtherHosts.isEmpty() ? remaining : onOtherHosts, CandidateNode::freeSlots, random));
        }
    }

    private static List<DataCenter> centersOf(List<Rack> racks, Tree tree) {
        return racks.stream()
                .map(rack -> rack.dataCenter)
                .distinct()
                .map(name -> tree.centers.get(name))
                .toList();
    }

    private static final class Rack {
        final String dataCenter;
        final List<CandidateNode> candidates = new ArrayList<>();

        Rack(String dataCenter) {
            this.dataCenter = dataCenter;
        }

        long freeSlots() {
            return candidates.stream().mapToLong(CandidateNode::freeSlots).sum();
        }
    }

    private static final class DataCenter {
        final String name;
        final Map<String, Rack> racks = new LinkedHashMap<>();

        DataCenter(String name) {
            this.name = name;
        }

        long freeSlots() {
            return racks.values().stream().mapToLong(Rack::freeSlots).sum();
        }

        List<CandidateNode> candidates() {
            return racks.values().stream()
                    .flatMap(rack -> rack.candidates.stream())
                    .toList();
        }
    }

    private static final class Tree {
        final Map<String, DataCenter> centers = new LinkedHashMap<>();

        Tree(Collection<CandidateNode> candidates) {
            for (CandidateNode candidate : candidates) {
                centers.computeIfAbsent(candidate.dataCenter(), DataCenter::new)
                        .racks
                        .computeIfAbsent(candidate.rack(), name -> new Rack(candidate.dataCenter()))
                        .candidates
                        .add(candidate);
            }
        }

        /** Returns the racks that can hold the main replica and leave suitable servers for all other replicas. */
        List<Rack> mainRacks(PlacementConstraints constraints) {
            return centers.values().stream()
                    .flatMap(center -> center.racks.values().stream())
                    .filter(rack -> canHoldMain(rack, constraints))
                    .toList();
        }

        private boolean canHoldMain(Rack rack, PlacementConstraints constraints) {
            ReplicaPlacement replication = constraints.replication();
            DataCenter center = centers.get(rack.dataCenter);
            return rack.candidates.stream().anyMatch(constraints::admits)
                    && rack.candidates.size() > replication.otherServers()
                    && center != null
                    && center.racks.size() > replication.otherRacks()
                    && centers.size() > replication.otherDataCenters();
        }
    }
}
