package dev.kelpfs.master.growth;

import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.placement.PlacementResult;
import dev.kelpfs.master.placement.PlacementRule;
import dev.kelpfs.master.placement.UnavailabilityReason;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/**
 * Reserves slots for new volumes on responsive servers, so that no volume id is wasted on an unreachable server.
 * Thread-safe.
 */
final class ReachableServers {
    /** Maximum number of placement retries after chosen servers failed to respond. */
    private static final int MAX_PLACEMENT_RETRIES = 4;

    private final LiveTopology topology;
    private final ReplicatedVolumeCreation volumeCreation;
    private final ServerBackoff backoff;
    private final RandomGenerator random;
    private final ExecutorService threads;

    /**
     * Creates an instance.
     *
     * @param random must be thread-safe
     */
    ReachableServers(
            LiveTopology topology,
            ReplicatedVolumeCreation volumeCreation,
            RandomGenerator random,
            ExecutorService threads) {
        this.topology = topology;
        this.volumeCreation = volumeCreation;
        this.backoff = volumeCreation.backoff();
        this.random = random;
        this.threads = threads;
    }

    /**
     * The result of a reservation.
     *
     * @param placements the servers for each volume; every listed server has a reserved slot that the caller must
     *     release
     * @param end the last placement result, which is a failure if there are fewer placements than requested
     */
    record Placement(List<List<CandidateNode>> placements, PlacementResult end) {
        /** Returns why fewer volumes were placed than requested, or the empty string if all were placed. */
        String reason() {
            return switch (end) {
                case PlacementResult.Impossible(var reason) -> reason;
                case PlacementResult.NoSlots(var reason) -> reason;
                case PlacementResult.Unavailable(var reason) -> reason;
                case PlacementResult.Chosen _ -> "";
            };
        }
    }

    /** Chooses servers for up to the given number of volumes. */
    Placement reserve(GrowthRequest request, int volumes) throws InterruptedException {
        List<List<CandidateNode>> placements = new ArrayList<>();
        Map<String, String> excluded = new LinkedHashMap<>();
        for (int choices = 0; ; choices++) {
            PlacementResult last = choose(request, volumes, excluded, placements);
            Map<String, String> unresponsive = unresponsive(placements);
            if (unresponsive.isEmpty()) return new Placement(placements, last);
            excluded.putAll(unresponsive);
            List<List<CandidateNode>> bad = placements.stream()
                    .filter(servers -> servers.stream().anyMatch(server -> unresponsive.containsKey(server.nodeId())))
                    .toList();
            bad.forEach(servers -> topology.release(request.key().diskType(), servers));
            placements.removeAll(bad);
            if (choices == MAX_PLACEMENT_RETRIES)
                return new Placement(placements, PlacementResult.Unavailable.ofServers(excluded.values()));
        }
    }

    /**
     * Adds placements until the target number is reached or placement fails.
     *
     * @param volumes the target number, at least 1
     * @return the last result, which is a failure if there are too few placements
     */
    private PlacementResult choose(
            GrowthRequest request, int volumes, Map<String, String> excluded, List<List<CandidateNode>> placements) {
        while (true) {
            PlacementResult choice = topology.reserve(
                    request.key().diskType(),
                    candidates -> PlacementRule.choose(
                            candidates.stream()
                                    .map(candidate -> withFailure(candidate, excluded))
                                    .toList(),
                            request.constraints(),
                            random));
            if (!(choice instanceof PlacementResult.Chosen(var servers))) return choice;
            placements.add(servers);
            if (placements.size() >= volumes) return choice;
        }
    }

    /**
     * Marks the candidate as unresponsive if it failed a probe during this request, or is in backoff after an earlier
     * failure.
     */
    private CandidateNode withFailure(CandidateNode candidate, Map<String, String> excluded) {
        if (candidate.availableSlots() <= 0) return candidate;
        Optional<String> failure =
                Optional.ofNullable(excluded.get(candidate.nodeId())).or(() -> backoff.reason(candidate.nodeId()));
        if (failure.isEmpty()) return candidate;
        // Exclude the server for the rest of this request, even if its backoff expires.
        excluded.put(candidate.nodeId(), failure.get());
        return new CandidateNode(
                candidate.nodeId(),
                candidate.dataCenter(),
                candidate.rack(),
                candidate.host(),
                candidate.freeSlots(),
                new UnavailabilityReason.Unresponsive(failure.get()));
    }

    /** Probes the chosen servers and returns the unresponsive ones, with reasons. */
    private Map<String, String> unresponsive(List<List<CandidateNode>> placements) throws InterruptedException {
        Map<String, Future<String>> probes = new LinkedHashMap<>();
        for (List<CandidateNode> servers : placements) {
            for (CandidateNode server : servers) {
                probes.computeIfAbsent(server.nodeId(), id -> threads.submit(() -> volumeCreation.checkReachable(id)));
            }
        }
        Map<String, String> unresponsive = new LinkedHashMap<>();
        for (Map.Entry<String, Future<String>> one : probes.entrySet()) {
            String reason = VolumeServerCalls.failureOf(one.getValue());
            if (!reason.isEmpty()) unresponsive.put(one.getKey(), reason);
        }
        return unresponsive;
    }
}
