package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.core.ServerAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides the next step for a master without a cluster, given the other masters' responses. Stateless.
 *
 * <p>If any master already belongs to a cluster, even a single-master one, no new cluster is created and the others
 * wait to be added. {@link BootstrapRule} decides how a new cluster is created.
 */
public final class BootstrapDecision {
    /**
     * The placeholder group id of a standalone master, which has state but no replicated log that other masters could
     * join.
     */
    public static final UUID NO_CONSENSUS = new UUID(0, 0);

    private static final String RECOVERY_ADVICE =
            ". If a majority has permanently lost its state, stop one master that still has it"
                    + " and run weed master.recover there (docs/recovery.md)";

    private BootstrapDecision() {}

    /** Returns what a member that knows no leader is waiting for. */
    public static String noLeader(List<String> members) {
        return "the masters have not elected a leader yet, which takes a majority of " + members + RECOVERY_ADVICE;
    }

    /**
     * The status that a master reports to its peers.
     *
     * @param peers the masters in its {@code -peers}, including itself
     * @param cluster its cluster, or empty if it has none
     * @param seaweedClusterId the cluster id from state left by a SeaweedFS master, or empty if none
     * @param bootstrap whether it was started with {@code -raftBootstrap}, which lets a majority of the peers create a
     *     cluster
     * @param endorsement the bootstrap attempt that it endorses, possibly its own, or empty if none
     */
    record MasterStatus(
            MemberId self,
            List<ServerAddress> peers,
            Optional<KnownCluster> cluster,
            String seaweedClusterId,
            long seaweedVolumeId,
            boolean bootstrap,
            Optional<Endorsement> endorsement) {
        @Override
        public boolean equals(Object other) {
            return other instanceof MasterStatus that
                    && self.equals(that.self)
                    && peers.equals(that.peers)
                    && cluster.equals(that.cluster)
                    && seaweedClusterId.equals(that.seaweedClusterId)
                    && seaweedVolumeId == that.seaweedVolumeId
                    && bootstrap == that.bootstrap
                    && endorsement.equals(that.endorsement);
        }

        @Override
        public int hashCode() {
            return self.hashCode();
        }

        MasterStatus withBootstrap(boolean given) {
            return new MasterStatus(self, peers, cluster, seaweedClusterId, seaweedVolumeId, given, endorsement);
        }

        MasterStatus with(Optional<Endorsement> given) {
            return new MasterStatus(self, peers, cluster, seaweedClusterId, seaweedVolumeId, bootstrap, given);
        }

        /** Returns the status that this master reports after creating the given cluster, before a leader is elected. */
        MasterStatus founding(StoredIdentity.Cluster founded) {
            KnownCluster known =
                    new KnownCluster(founded.group(), founded.clusterId(), founded.founders(), Optional.empty(), 0);
            return new MasterStatus(
                    self,
                    peers,
                    Optional.of(known),
                    seaweedClusterId,
                    founded.seaweedVolumeId(),
                    bootstrap,
                    Optional.empty());
        }
    }

    /**
     * A cluster that a master belongs to.
     *
     * @param leader the leader, or empty if the reporting master does not know it
     */
    record KnownCluster(
            UUID group, String clusterId, List<MemberId> members, Optional<ServerAddress> leader, long term) {}

    /** The next step for a master without a cluster. */
    sealed interface Step {
        /**
         * Poll the other masters again shortly.
         *
         * @param reason a user-facing description of which masters are missing, or what differs and how to fix it
         */
        record Wait(String reason) implements Step {}

        /** Propose this master as the founder of a new Raft group, and poll again immediately. */
        record Propose() implements Step {}

        /** Withdraw this master's endorsement, which is no longer valid, and poll again immediately. */
        record WithdrawEndorsement(String reason) implements Step {}

        /**
         * Create a cluster from these members, all of which endorsed this attempt.
         *
         * @param clusterId the cluster id, or empty to generate one
         */
        record CreateCluster(UUID group, List<MemberId> members, String clusterId, long seaweedVolumeId)
                implements Step {}

        /** Join the cluster as a founding member. */
        record JoinAsFounder(UUID group, List<MemberId> members, String clusterId, long seaweedVolumeId)
                implements Step {}

        /** Request that a standalone master convert to a multi-master cluster, then poll again. */
        record RequestExpansion(ServerAddress single) implements Step {}

        /** Request that the leader add this master to the cluster. */
        record RequestJoin(UUID group, ServerAddress leader) implements Step {}
    }

    /**
     * Returns whether the group's leader reports that this master is not a member. Other masters are ignored, because
     * they may have missed the latest membership change.
     *
     * @param term the highest term known to this master; a leader from an earlier term may be stale
     */
    static boolean isRemoved(MemberId self, UUID group, long term, Collection<MasterStatus> responses) {
        return responses.stream()
                .anyMatch(response -> response.cluster()
                        .filter(known -> known.group().equals(group) && known.term() >= term)
                        .filter(known -> known.leader()
                                .filter(response.self().address()::isSameServer)
                                .isPresent())
                        .filter(known -> !known.members().contains(self))
                        .isPresent());
    }

    /**
     * Returns user-facing descriptions of the masters that belong to a different cluster than this group. Clusters
     * never merge automatically.
     */
    static List<String> foreignMasters(UUID group, Map<ServerAddress, MasterStatus> responses) {
        return responses.entrySet().stream()
                .filter(response -> response.getValue()
                        .cluster()
                        .filter(known -> !known.group().equals(group))
                        .isPresent())
                .map(response -> response.getKey().http() + " (cluster "
                        + response.getValue().cluster().orElseThrow().clusterId() + ")")
                .sorted()
                .toList();
    }

    static Step next(MasterStatus self, Map<ServerAddress, MasterStatus> responses) {
        Optional<MasterStatus> newest = responses.values().stream()
                .filter(response -> response.cluster().isPresent())
                .max(Comparator.comparing((MasterStatus response) ->
                                response.cluster().orElseThrow().leader().isPresent())
                        .thenComparingLong(
                                response -> response.cluster().orElseThrow().term()));
        if (newest.isPresent())
            return join(
                    self,
                    responses,
                    newest.get().cluster().orElseThrow(),
                    newest.get().seaweedVolumeId());
        return new BootstrapRule(self, responses).next();
    }

    private static Step join(
            MasterStatus self, Map<ServerAddress, MasterStatus> responses, KnownCluster known, long seaweedVolumeId) {
        if (known.members().contains(self.self())) {
            return new Step.JoinAsFounder(known.group(), known.members(), known.clusterId(), seaweedVolumeId);
        }
        List<String> members =
                known.members().stream().map(member -> member.address().http()).toList();
        if (known.group().equals(NO_CONSENSUS)) {
            ServerAddress single = known.members().getFirst().address();
            if (AutomaticAdmission.listsWholeCluster(self.self().address(), self.peers(), List.of(single))) {
                // A two-master cluster cannot tolerate any failure, so wait until all listed peers are up before
                // expanding.
                List<String> missing = self.peers().stream()
                        .filter(peer -> !peer.isSameServer(self.self().address()))
                        .filter(peer -> responses.keySet().stream().noneMatch(peer::isSameServer))
                        .map(ServerAddress::http)
                        .toList();
                return missing.isEmpty()
                        ? new Step.RequestExpansion(single)
                        : new Step.Wait(members + " is the only master of cluster " + known.clusterId()
                                + ", which will expand to " + names(self.peers())
                                + " once all of them respond; missing " + missing);
            }
            return new Step.Wait(members + " is the only master of cluster " + known.clusterId() + "; "
                    + joinInstructions(self.self().address()));
        }
        if (known.leader().isEmpty()) {
            return new Step.Wait("cluster " + known.clusterId()
                    + " exists but has no known leader; this master has no state and cannot vote. Waiting for a"
                    + " majority of " + members + RECOVERY_ADVICE);
        }
        return new Step.RequestJoin(known.group(), known.leader().get());
    }

    /** Returns instructions for adding a master to a single-master cluster. */
    public static String joinInstructions(ServerAddress newcomer) {
        return "run cluster.raft.add -id=" + newcomer.http()
                + " in weed shell, or restart it with -peers listing both masters, so that it admits "
                + newcomer.http();
    }

    /**
     * Returns whether this master may endorse the given founder. A master endorses at most one founder at a time.
     *
     * @param self this master's current status
     * @param known the latest responses from the other masters
     */
    static boolean endorses(MasterStatus self, Collection<MasterStatus> known, MasterStatus founder) {
        boolean proposes = founder.endorsement()
                .filter(given -> given.founder().equals(founder.self()))
                .isPresent();
        boolean isOther = !founder.self().address().isSameServer(self.self().address());
        boolean sameList = names(self.peers()).equals(names(founder.peers()))
                && self.peers().stream().anyMatch(founder.self().address()::isSameServer);
        boolean sameOrigin = self.seaweedClusterId().isEmpty()
                || founder.seaweedClusterId().isEmpty()
                || self.seaweedClusterId().equals(founder.seaweedClusterId());
        boolean noCluster = self.cluster().isEmpty()
                && founder.cluster().isEmpty()
                && known.stream().allMatch(other -> other.cluster().isEmpty());
        return proposes
                && isOther
                && sameList
                && sameOrigin
                && noCluster
                && self.endorsement().isEmpty();
    }

    private static List<String> names(List<ServerAddress> addresses) {
        return addresses.stream().map(ServerAddress::http).sorted().toList();
    }
}
