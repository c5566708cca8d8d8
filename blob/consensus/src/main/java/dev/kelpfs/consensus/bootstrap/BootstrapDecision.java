package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.raft.MasterMember;
import dev.kelpfs.core.ServerAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides what a master without a cluster does next, given the responses of the other masters. Pure functions.
 *
 * <p>If any master belongs to a cluster, no new one is founded: all others wait until they are added to it. This also holds for
 * the cluster of a single master. {@link BootstrapRule} decides how a new cluster is founded.
 */
public final class BootstrapDecision {
    /** The group of a single master, which has state but no replicated log that others could join. */
    public static final UUID NO_CONSENSUS = new UUID(0, 0);

    private BootstrapDecision() {}

    /**
     * The status that a master reports to the others.
     *
     * @param peers the masters in its {@code -peers}, itself included
     * @param cluster empty if it belongs to none
     * @param referenceClusterId the cluster id in state that a master of SeaweedFS left beside it; empty for none
     * @param bootstrap true if it was started with the option that a majority of the peers may found a cluster
     * @param endorsement the founding that it endorses, perhaps its own; empty for none
     */
    record MasterStatus(
            MasterMember self, List<ServerAddress> peers, Optional<Known> cluster, String referenceClusterId, long referenceVolumeId,
            boolean bootstrap, Optional<Endorsement> endorsement) {
        @Override
        public boolean equals(Object other) {
            return other instanceof MasterStatus that && self.equals(that.self) && peers.equals(that.peers) && cluster.equals(that.cluster)
                    && referenceClusterId.equals(that.referenceClusterId) && referenceVolumeId == that.referenceVolumeId
                    && bootstrap == that.bootstrap && endorsement.equals(that.endorsement);
        }

        @Override
        public int hashCode() {
            return self.hashCode();
        }

        MasterStatus withBootstrap(boolean given) {
            return new MasterStatus(self, peers, cluster, referenceClusterId, referenceVolumeId, given, endorsement);
        }

        MasterStatus with(Optional<Endorsement> given) {
            return new MasterStatus(self, peers, cluster, referenceClusterId, referenceVolumeId, bootstrap, given);
        }

        /** The status after founding that cluster, before it has a leader. */
        MasterStatus founding(StoredIdentity.Cluster founded) {
            Known known = new Known(founded.group(), founded.clusterId(), founded.founders(), Optional.empty(), 0);
            return new MasterStatus(
                    self, peers, Optional.of(known), referenceClusterId, founded.referenceVolumeId(), bootstrap, Optional.empty());
        }
    }

    /**
     * A cluster that a master belongs to.
     *
     * @param leader empty if that master knows no leader
     */
    record Known(UUID group, String clusterId, List<MasterMember> members, Optional<ServerAddress> leader, long term) {}

    /** The next step of a master without a cluster. */
    sealed interface Step {
        /**
         * Ask the others again soon.
         *
         * @param reason for people: who is missing, or what differs and how to solve it
         */
        record Wait(String reason) implements Step {}

        /** Endorse itself as the founder of a new group, and ask again at once. */
        record Propose() implements Step {}

        /** Withdraw the own endorsement, because it has ended, and ask again at once. */
        record Drop(String reason) implements Step {}

        /**
         * Found a cluster of these members, who all endorsed this founding.
         *
         * @param clusterId empty to generate one
         */
        record Found(UUID group, List<MasterMember> members, String clusterId, long referenceVolumeId) implements Step {}

        /** Join the cluster as one of its founders. */
        record Belong(UUID group, List<MasterMember> members, String clusterId, long referenceVolumeId) implements Step {}

        /** Ask a single master to become the first of several; then ask the others again. */
        record AskSingle(ServerAddress single) implements Step {}

        /** Ask the leader to be added to the cluster. */
        record AskLeader(UUID group, ServerAddress leader) implements Step {}
    }

    /**
     * True if the leader of the group reports that this master is not a member. Other masters do not count, because they may
     * have missed the last change of members.
     *
     * @param term the highest term that this master knows; the leader of an earlier term may have been replaced
     */
    static boolean isRemoved(MasterMember self, UUID group, long term, Collection<MasterStatus> answers) {
        return answers.stream().anyMatch(answer -> answer.cluster()
                .filter(known -> known.group().equals(group) && known.term() >= term)
                .filter(known -> known.leader().filter(answer.self().address()::isSameServer).isPresent())
                .filter(known -> !known.members().contains(self))
                .isPresent());
    }

    /** The masters that belong to another cluster than this group, as text for people. Two clusters never merge by themselves. */
    static List<String> foreignMasters(UUID group, Map<ServerAddress, MasterStatus> answers) {
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue().cluster().filter(known -> !known.group().equals(group)).isPresent())
                .map(answer -> answer.getKey().http() + " (cluster " + answer.getValue().cluster().orElseThrow().clusterId() + ")")
                .sorted()
                .toList();
    }

    static Step next(MasterStatus self, Map<ServerAddress, MasterStatus> answers) {
        Optional<MasterStatus> newest = answers.values().stream()
                .filter(answer -> answer.cluster().isPresent())
                .max(Comparator.comparing((MasterStatus answer) -> answer.cluster().orElseThrow().leader().isPresent())
                        .thenComparingLong(answer -> answer.cluster().orElseThrow().term()));
        if (newest.isPresent()) return join(self, answers, newest.get().cluster().orElseThrow(), newest.get().referenceVolumeId());
        return new BootstrapRule(self, answers).next();
    }

    private static Step join(MasterStatus self, Map<ServerAddress, MasterStatus> answers, Known known, long referenceVolumeId) {
        if (known.members().contains(self.self())) {
            return new Step.Belong(known.group(), known.members(), known.clusterId(), referenceVolumeId);
        }
        List<String> members = known.members().stream().map(member -> member.address().http()).toList();
        if (known.group().equals(NO_CONSENSUS)) {
            ServerAddress single = known.members().getFirst().address();
            if (AutomaticAdmission.isOneOfSeveral(self.self().address(), self.peers(), List.of(single))) {
                // Two masters bear no loss, so the third has to be there before the second joins.
                List<String> missing = self.peers().stream().filter(peer -> !peer.isSameServer(self.self().address()))
                        .filter(peer -> answers.keySet().stream().noneMatch(peer::isSameServer)).map(ServerAddress::http).toList();
                return missing.isEmpty() ? new Step.AskSingle(single) : new Step.Wait(members + " is the only master of cluster " + known.clusterId() + ", which will expand to " + names(self.peers()) + " once all of them respond; missing " + missing);
            }
            return new Step.Wait(members + " is the only master of cluster " + known.clusterId() + "; " + joinInstructions(self.self().address()));
        }
        if (known.leader().isEmpty()) {
            return new Step.Wait("cluster " + known.clusterId() + " exists but has no known leader; this master has no state and cannot vote. Waiting for a" + " majority of " + members);
        }
        return new Step.AskLeader(known.group(), known.leader().get());
    }

    /** Instructions for adding another master to a cluster of a single master. */
    public static String joinInstructions(ServerAddress newcomer) {
        return "run cluster.raft.add -id=" + newcomer.http() + " in weed shell, or restart it with -peers listing both masters, so that it admits " + newcomer.http();
    }

    /**
     * True if this master may endorse the founder. It endorses no other founder from then on.
     *
     * @param self the current status of this master
     * @param known the latest responses of the other masters
     */
    static boolean endorses(MasterStatus self, Collection<MasterStatus> known, MasterStatus founder) {
        boolean proposes = founder.endorsement().filter(given -> given.founder().equals(founder.self())).isPresent();
        boolean isOther = !founder.self().address().isSameServer(self.self().address());
        boolean sameList = names(self.peers()).equals(names(founder.peers())) && self.peers().stream().anyMatch(
                founder.self().address()::isSameServer);
        boolean sameOrigin = self.referenceClusterId().isEmpty() || founder.referenceClusterId().isEmpty()
                || self.referenceClusterId().equals(founder.referenceClusterId());
        boolean noCluster = self.cluster().isEmpty() && founder.cluster().isEmpty()
                && known.stream().allMatch(other -> other.cluster().isEmpty());
        return proposes && isOther && sameList && sameOrigin && noCluster && self.endorsement().isEmpty();
    }

    private static List<String> names(List<ServerAddress> addresses) {
        return addresses.stream().map(ServerAddress::http).sorted().toList();
    }
}
