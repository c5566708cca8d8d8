package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.Step;
import dev.kelpfs.core.ServerAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster bootstrap protocol for masters that share a peer list, from one master's point of view. Has no side
 * effects.
 *
 * <p>One master proposes itself as the founder by endorsing itself, and every other master endorses at most one
 * founder. The founder needs endorsements from all listed masters, or from a majority if any of them was started with
 * {@code -raftBootstrap}. Any two majorities overlap in at least one master, so one peer list can never produce two
 * clusters.
 *
 * <p>An endorsement is released in two cases. The first is when the founder later reports that it has abandoned the
 * attempt, so it will never create that group. The second is when the founder has a new data directory and all listed
 * masters report having no cluster, so no master can belong to that group. In all other cases, only an operator can
 * confirm that the founder is permanently lost.
 */
final class BootstrapRule {
    private final MasterStatus self;
    private final int listed;
    /** The masters that responded, including this one, sorted by address. */
    private final List<MasterStatus> responding = new ArrayList<>();

    private final List<ServerAddress> missing = new ArrayList<>();
    private final List<String> misnamed = new ArrayList<>();

    BootstrapRule(MasterStatus self, Map<ServerAddress, MasterStatus> responses) {
        this.self = self;
        this.listed = self.peers().size();
        responding.add(self);
        for (ServerAddress peer : self.peers()) {
            if (peer.isSameServer(self.self().address())) continue;
            MasterStatus response = responses.get(peer);
            if (response == null) missing.add(peer);
            else if (response.self().address().isSameServer(peer)) responding.add(response);
            else
                misnamed.add(peer.http() + " identifies itself as "
                        + response.self().address().http());
        }
        responding.sort(Comparator.comparing(status -> status.self().address().http()));
    }

    /** Returns this master's next step. */
    Step next() {
        Optional<String> waitReason =
                differentLists().or(this::addressMismatches).or(this::differentClusters);
        if (waitReason.isPresent()) return new Step.Wait(waitReason.get());
        Optional<MasterStatus> founder =
                responding.stream().filter(BootstrapRule::proposesItself).findFirst();
        if (proposesItself(self)) {
            List<MasterStatus> endorsers = responding.stream()
                    .filter(each -> each.endorsement().equals(self.endorsement()))
                    .toList();
            if (endorsers.size() >= requiredMasters()) return createCluster(endorsers);
            if (founder.filter(self::equals).isPresent()) return new Step.Wait(waitReason());
            return new Step.WithdrawEndorsement(address(founder.orElseThrow())
                    + " is creating the cluster; this master is abandoning its own attempt");
        }
        if (self.endorsement().isPresent())
            return followEndorsement(self.endorsement().get());
        return founder.<Step>map(status -> new Step.Wait(address(status) + " is creating the cluster"))
                .orElseGet(this::chooseFounder);
    }

    private Step createCluster(List<MasterStatus> endorsers) {
        return new Step.CreateCluster(
                self.endorsement().orElseThrow().group(),
                endorsers.stream().map(MasterStatus::self).toList(),
                mastersWithSeaweedState().keySet().stream().findFirst().orElse(""),
                responding.stream()
                        .mapToLong(MasterStatus::seaweedVolumeId)
                        .max()
                        .orElse(0));
    }

    /** Chooses the founder when no master has proposed itself yet. */
    private Step chooseFounder() {
        List<MasterStatus> free =
                responding.stream().filter(each -> each.endorsement().isEmpty()).toList();
        if (free.size() < requiredMasters()) return new Step.Wait(waitReason());
        MasterStatus founder =
                free.stream().filter(MasterStatus::bootstrap).findFirst().orElse(free.getFirst());
        if (founder.equals(self)) return new Step.Propose();
        return new Step.Wait("enough masters are up; " + address(founder) + " will create the cluster");
    }

    /** Returns the next step for a master that has endorsed another master as the founder. */
    private Step followEndorsement(Endorsement given) {
        String founder = given.founder().address().http();
        Optional<MasterStatus> response = responding.stream()
                .filter(each ->
                        each.self().address().isSameServer(given.founder().address()))
                .findFirst();
        if (response.isEmpty()) {
            return new Step.Wait(
                    "this master endorsed " + founder + " as the founder, but it is not responding; start it. "
                            + given.revocationInstructions(self.self().address()));
        }
        if (response.get().self().equals(given.founder())) {
            return response.get().endorsement().equals(Optional.of(given))
                    ? new Step.Wait(founder + " is creating the cluster with this master as a member")
                    : new Step.WithdrawEndorsement(
                            founder + " abandoned the bootstrap attempt that this master endorsed");
        }
        if (missing.isEmpty())
            return new Step.WithdrawEndorsement(founder + " has a new directory, and no listed master has a cluster");
        return new Step.Wait(
                "this master endorsed " + founder + " as the founder, but its directory has since been lost; missing "
                        + names(missing) + ", which may belong to its cluster. "
                        + given.revocationInstructions(self.self().address()));
    }

    private static boolean proposesItself(MasterStatus status) {
        return status.endorsement()
                .filter(given -> given.founder().equals(status.self()))
                .isPresent();
    }

    private boolean bootstrapsWithMajority() {
        return responding.stream().anyMatch(MasterStatus::bootstrap);
    }

    private int requiredMasters() {
        return bootstrapsWithMajority() ? majority() : listed;
    }

    private int majority() {
        return listed / 2 + 1;
    }

    private Optional<String> differentLists() {
        return responding.stream()
                .filter(other -> !names(other.peers()).equals(names(self.peers())))
                .findFirst()
                .map(other -> "the masters have different peer lists: " + address(self) + " has " + names(self.peers())
                        + ", " + address(other) + " has " + names(other.peers())
                        + "; start all of them with the same -peers");
    }

    /**
     * Reports masters that advertise a different address than the one in {@code -peers}. A master with two addresses
     * would be counted twice.
     */
    private Optional<String> addressMismatches() {
        if (misnamed.isEmpty()) return Optional.empty();
        return Optional.of("some masters advertise a different address than the one in -peers: " + misnamed
                + "; use the advertised addresses in -peers, or change them with -ip");
    }

    private Optional<String> differentClusters() {
        if (mastersWithSeaweedState().size() <= 1) return Optional.empty();
        return Optional.of("the SeaweedFS state in the masters' directories belongs to different clusters: "
                + mastersWithSeaweedState()
                + "; only start masters of the same cluster together, or move the unrelated state away");
    }

    /** Returns the masters that have SeaweedFS state, by cluster id. */
    private SortedMap<String, List<String>> mastersWithSeaweedState() {
        SortedMap<String, List<String>> inherited = new TreeMap<>();
        for (MasterStatus each : responding) {
            if (each.seaweedClusterId().isEmpty()) continue;
            inherited
                    .computeIfAbsent(each.seaweedClusterId(), _ -> new ArrayList<>())
                    .add(address(each));
        }
        return inherited;
    }

    /** Returns a message that explains why no cluster has been created yet, and what the operator can do. */
    private String waitReason() {
        StringBuilder reason = new StringBuilder(
                bootstrapsWithMajority()
                        ? "with -raftBootstrap, a new cluster is created once a majority of -peers (" + majority()
                                + " of " + listed + ") responds and agrees"
                        : "a new cluster is created once all masters in -peers respond");
        if (!missing.isEmpty()) reason.append("; missing ").append(names(missing));
        List<MasterStatus> endorsing =
                responding.stream().filter(this::endorsesCompetitor).toList();
        for (MasterStatus status : endorsing) {
            Endorsement given = status.endorsement().orElseThrow();
            reason.append("; ")
                    .append(address(status))
                    .append(" endorsed another founder, ")
                    .append(given.founder().address().http())
                    .append(". ")
                    .append(given.revocationInstructions(status.self().address()));
        }
        int free = responding.size() - endorsing.size();
        if (!bootstrapsWithMajority() && !missing.isEmpty() && free >= majority()) {
            reason.append(". A majority is up (")
                    .append(free)
                    .append(" of ")
                    .append(listed)
                    .append("). To create the cluster without the others, restart one of the running masters with"
                            + " -raftBootstrap. Only do this if the missing masters never belonged to a cluster;"
                            + " otherwise there will be two clusters");
        }
        return reason.toString();
    }

    /**
     * Returns whether the given master endorsed a competing founder: neither itself nor the founder that this master
     * endorsed.
     */
    private boolean endorsesCompetitor(MasterStatus status) {
        return !proposesItself(status)
                && status.endorsement().isPresent()
                && !status.endorsement().equals(self.endorsement());
    }

    private static String address(MasterStatus status) {
        return status.self().address().http();
    }

    private static List<String> names(List<ServerAddress> addresses) {
        return addresses.stream().map(ServerAddress::http).sorted().toList();
    }
}
