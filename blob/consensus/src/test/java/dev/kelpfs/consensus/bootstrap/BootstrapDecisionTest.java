package dev.kelpfs.consensus.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.bootstrap.BootstrapDecision.KnownCluster;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.Step;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.core.ServerAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BootstrapDecisionTest {
    private static final ServerAddress A = ServerAddress.parse("10.0.0.1:9333");
    private static final ServerAddress B = ServerAddress.parse("10.0.0.2:9333");
    private static final ServerAddress C = ServerAddress.parse("10.0.0.3:9333");
    private static final ServerAddress D = ServerAddress.parse("10.0.0.4:9333");
    private static final List<ServerAddress> ALL = List.of(A, B, C);
    private static final UUID GROUP = new UUID(1, 2);

    private static MemberId member(ServerAddress address) {
        return new MemberId(address, "first");
    }

    private static MasterStatus empty(ServerAddress self, List<ServerAddress> peers) {
        return new MasterStatus(member(self), peers, Optional.empty(), "", 0, false, Optional.empty());
    }

    private static MasterStatus inCluster(
            ServerAddress self, List<ServerAddress> members, Optional<ServerAddress> leader, long term) {
        KnownCluster known = new KnownCluster(
                GROUP, "c", members.stream().map(BootstrapDecisionTest::member).toList(), leader, term);
        return new MasterStatus(member(self), ALL, Optional.of(known), "", 7, false, Optional.empty());
    }

    /** Returns the next step for {@code self}, given the statuses reported by the others. */
    private static Step next(MasterStatus self, MasterStatus... others) {
        Map<ServerAddress, MasterStatus> responses = new HashMap<>();
        for (MasterStatus other : others) responses.put(other.self().address(), other);
        return BootstrapDecision.next(self, responses);
    }

    private static String reason(Step step) {
        assertThat(step).isInstanceOf(Step.Wait.class);
        return ((Step.Wait) step).reason();
    }

    @Test
    void doesNotCreateClusterIfOneExists() {
        List<ServerAddress> others = List.of(B, C);
        assertThat(next(empty(A, ALL), inCluster(B, others, Optional.of(C), 3), empty(C, ALL)))
                .isEqualTo(new Step.RequestJoin(GROUP, C));
        // If a master loses its directory while there is no leader, it waits for the members that still have the state.
        assertThat(reason(next(empty(A, ALL), inCluster(B, others, Optional.empty(), 3))))
                .contains("has no known leader")
                .contains("majority of [" + B.http() + ", " + C.http() + "]");
    }

    @Test
    void foundingMemberJoinsItsCluster() {
        assertThat(next(empty(B, ALL), inCluster(A, ALL, Optional.empty(), 0)))
                .isEqualTo(new Step.JoinAsFounder(GROUP, List.of(member(A), member(B), member(C)), "c", 7));
    }

    @Test
    void followsLeaderOfHighestTerm() {
        List<ServerAddress> others = List.of(B, C);
        assertThat(next(
                        empty(A, ALL),
                        inCluster(B, others, Optional.of(B), 3),
                        inCluster(C, others, Optional.of(C), 4)))
                .isEqualTo(new Step.RequestJoin(GROUP, C));
        assertThat(next(
                        empty(A, ALL),
                        inCluster(B, others, Optional.of(B), 3),
                        inCluster(C, others, Optional.empty(), 4)))
                .as("a status with a known leader is preferred over one without")
                .isEqualTo(new Step.RequestJoin(GROUP, B));
    }

    @Test
    void explainsHowToExpandStandaloneMaster() {
        KnownCluster single =
                new KnownCluster(BootstrapDecision.NO_CONSENSUS, "c", List.of(member(B)), Optional.of(B), 1);
        MasterStatus alone =
                new MasterStatus(member(B), List.of(B), Optional.of(single), "", 0, false, Optional.empty());
        assertThat(reason(next(empty(A, List.of(A, B)), alone))).contains("cluster.raft.add -id=" + A.http());
        assertThat(reason(next(empty(A, ALL), alone)))
                .as("expands to three masters, not two")
                .contains("missing [" + C.http() + "]");
        assertThat(next(empty(A, ALL), alone, empty(C, ALL))).isEqualTo(new Step.RequestExpansion(B));
    }

    @Test
    void uncommittedMastersEndorseFounder() {
        MasterStatus founder = empty(B, ALL).with(Optional.of(new Endorsement(member(B), GROUP)));
        assertThat(BootstrapDecision.endorses(empty(A, ALL), List.of(), founder))
                .isTrue();
        assertThat(BootstrapDecision.endorses(empty(A, List.of(C, B, A)), List.of(empty(C, ALL)), founder))
                .isTrue();
        assertThat(BootstrapDecision.endorses(empty(A, ALL).with(founder.endorsement()), List.of(), founder))
                .as("already endorsed")
                .isFalse();
        assertThat(BootstrapDecision.endorses(
                        empty(A, ALL).with(Optional.of(new Endorsement(member(C), GROUP))), List.of(), founder))
                .isFalse();
        assertThat(BootstrapDecision.endorses(empty(A, ALL), List.of(), empty(B, ALL)))
                .as("no endorsement requested")
                .isFalse();
        assertThat(BootstrapDecision.endorses(
                        empty(A, ALL), List.of(), empty(C, ALL).with(founder.endorsement())))
                .as("a master that endorsed another founder is not a candidate")
                .isFalse();
        assertThat(BootstrapDecision.endorses(empty(A, List.of(A, B)), List.of(), founder))
                .as("different peer list")
                .isFalse();
        assertThat(BootstrapDecision.endorses(empty(B, ALL), List.of(), founder))
                .as("itself")
                .isFalse();
        assertThat(BootstrapDecision.endorses(
                        empty(A, ALL), List.of(inCluster(C, List.of(C), Optional.empty(), 1)), founder))
                .as("a cluster already exists")
                .isFalse();
        assertThat(BootstrapDecision.endorses(inCluster(A, ALL, Optional.empty(), 1), List.of(), founder))
                .isFalse();
        MasterStatus inheriting = new MasterStatus(member(A), ALL, Optional.empty(), "x", 1, false, Optional.empty());
        assertThat(BootstrapDecision.endorses(inheriting, List.of(), founder)).isTrue();
        assertThat(BootstrapDecision.endorses(
                        inheriting,
                        List.of(),
                        new MasterStatus(member(B), ALL, Optional.empty(), "y", 1, false, founder.endorsement())))
                .as("state inherited from two different clusters")
                .isFalse();
    }

    @Test
    void trustsOnlyCurrentLeaderAboutRemoval() {
        List<ServerAddress> without = List.of(B, C);
        assertThat(BootstrapDecision.isRemoved(member(A), GROUP, 4, List.of(inCluster(B, without, Optional.of(B), 4))))
                .isTrue();
        assertThat(BootstrapDecision.isRemoved(member(A), GROUP, 4, List.of(inCluster(B, without, Optional.of(C), 4))))
                .as("a follower may not have seen the latest change")
                .isFalse();
        assertThat(BootstrapDecision.isRemoved(member(A), GROUP, 5, List.of(inCluster(B, without, Optional.of(B), 4))))
                .as("a leader that may have been replaced")
                .isFalse();
        assertThat(BootstrapDecision.isRemoved(member(A), GROUP, 4, List.of(inCluster(B, ALL, Optional.of(B), 4))))
                .isFalse();
        assertThat(BootstrapDecision.isRemoved(
                        member(A), new UUID(9, 9), 4, List.of(inCluster(B, without, Optional.of(B), 4))))
                .as("another cluster")
                .isFalse();
        assertThat(BootstrapDecision.isRemoved(
                        new MemberId(A, "new"), GROUP, 4, List.of(inCluster(B, ALL, Optional.of(B), 4))))
                .as("same address, but the directory was lost")
                .isTrue();
        assertThat(BootstrapDecision.isRemoved(member(D), GROUP, 4, List.of())).isFalse();
    }
}
