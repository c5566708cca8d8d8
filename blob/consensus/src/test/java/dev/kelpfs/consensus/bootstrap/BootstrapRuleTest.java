package dev.kelpfs.consensus.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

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

class BootstrapRuleTest {
    private static final ServerAddress A = ServerAddress.parse("10.0.0.1:9333");
    private static final ServerAddress B = ServerAddress.parse("10.0.0.2:9333");
    private static final ServerAddress C = ServerAddress.parse("10.0.0.3:9333");
    private static final ServerAddress D = ServerAddress.parse("10.0.0.4:9333");
    private static final List<ServerAddress> ALL = List.of(A, B, C);
    private static final UUID GROUP = new UUID(1, 2);
    private static final UUID OTHER = new UUID(3, 4);

    private static MemberId member(ServerAddress address) {
        return new MemberId(address, "first");
    }

    private static MasterStatus fresh(ServerAddress self) {
        return fresh(self, ALL);
    }

    private static MasterStatus fresh(ServerAddress self, List<ServerAddress> peers) {
        return new MasterStatus(member(self), peers, Optional.empty(), "", 0, false, Optional.empty());
    }

    private static MasterStatus withMajority(MasterStatus status) {
        return new MasterStatus(status.self(), status.peers(), Optional.empty(), "", 0, true, status.endorsement());
    }

    private static MasterStatus with(ServerAddress founder, UUID group, MasterStatus status) {
        return status.with(Optional.of(new Endorsement(member(founder), group)));
    }

    private static MasterStatus inheriting(ServerAddress self, String seaweedCluster, long volumeId) {
        return new MasterStatus(
                member(self),
                ALL,
                Optional.empty(),
                seaweedCluster,
                volumeId,
                false,
                Optional.of(new Endorsement(member(A), GROUP)));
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

    private static Step createsCluster(ServerAddress... members) {
        return new Step.CreateCluster(
                GROUP, List.of(members).stream().map(BootstrapRuleTest::member).toList(), "", 0);
    }

    @Test
    void exactlyOneMasterProposesItselfWhenAllRespond() {
        assertThat(next(fresh(A), fresh(B), fresh(C))).isEqualTo(new Step.Propose());
        assertThat(reason(next(fresh(B), fresh(A), fresh(C)))).contains(A.http() + " will create");
        assertThat(reason(next(fresh(C), fresh(A), fresh(B)))).contains(A.http() + " will create");
    }

    @Test
    void createsClusterOnceAllEndorseFounder() {
        assertThat(next(with(A, GROUP, fresh(A)), with(A, GROUP, fresh(B)), with(A, GROUP, fresh(C))))
                .isEqualTo(createsCluster(A, B, C));
        assertThat(next(
                        with(A, GROUP, fresh(A, List.of(C, A, B))),
                        with(A, GROUP, fresh(B, List.of(B, C, A))),
                        with(A, GROUP, fresh(C))))
                .as("peer order does not matter")
                .isEqualTo(createsCluster(A, B, C));
        assertThat(reason(next(with(A, GROUP, fresh(A)), with(A, GROUP, fresh(B)), fresh(C))))
                .contains("all masters in -peers");
        assertThat(reason(next(with(A, GROUP, fresh(A)), with(A, GROUP, fresh(B)), with(A, OTHER, fresh(C)))))
                .as("an endorsement of an abandoned attempt no longer counts")
                .contains(C.http() + " endorsed another founder");
    }

    @Test
    void reportsMissingMastersAndSuggestsBootstrapOption() {
        assertThat(reason(next(fresh(A), fresh(C))))
                .contains("missing [" + B.http() + "]")
                .contains("A majority is up (2 of 3)")
                .contains("restart one of the running masters with -raftBootstrap")
                .contains("never belonged to a cluster");
        assertThat(reason(next(fresh(A))))
                .contains("missing [" + B.http() + ", " + C.http() + "]")
                .doesNotContain("-raftBootstrap");
        assertThat(reason(next(withMajority(fresh(A)))))
                .contains("missing [" + B.http() + ", " + C.http() + "]")
                .contains("2 of 3");
        assertThat(reason(next(fresh(A, List.of(A, B)))))
                .as("a majority of two is both")
                .doesNotContain("-raftBootstrap");
    }

    @Test
    void majoritySufficesWithBootstrapOption() {
        assertThat(next(withMajority(fresh(C)), fresh(B))).isEqualTo(new Step.Propose());
        assertThat(reason(next(fresh(B), withMajority(fresh(C))))).contains(C.http() + " will create");
        assertThat(next(withMajority(with(C, GROUP, fresh(C))), with(C, GROUP, fresh(B))))
                .isEqualTo(createsCluster(B, C));
        assertThat(next(with(A, GROUP, fresh(A)), withMajority(with(A, GROUP, fresh(B)))))
                .as("the option applies to all, whichever master has it")
                .isEqualTo(createsCluster(A, B));
        assertThat(reason(next(withMajority(with(C, GROUP, fresh(C))), fresh(B))))
                .contains("2 of 3")
                .contains("missing [" + A.http() + "]");
        List<ServerAddress> four = List.of(A, B, C, D);
        assertThat(reason(next(withMajority(with(A, GROUP, fresh(A, four))), with(A, GROUP, fresh(B, four)))))
                .as("half is not enough")
                .contains("3 of 4");
    }

    @Test
    void oneOfTwoFoundersWithdraws() {
        MasterStatus first = withMajority(with(A, GROUP, fresh(A)));
        MasterStatus second = withMajority(with(B, OTHER, fresh(B)));
        assertThat(next(second, first))
                .isEqualTo(new Step.WithdrawEndorsement(
                        A.http() + " is creating the cluster; this master is abandoning its own attempt"));
        assertThat(reason(next(first, second))).contains("missing [" + C.http() + "]");
        assertThat(next(second, first, with(B, OTHER, fresh(C))))
                .as("the founder with enough endorsements wins")
                .isEqualTo(new Step.CreateCluster(OTHER, List.of(member(B), member(C)), "", 0));
    }

    @Test
    void waitsForEndorsedFounder() {
        MasterStatus bound = withMajority(with(A, GROUP, fresh(B)));
        assertThat(reason(next(bound, withMajority(fresh(C)))))
                .contains("endorsed " + A.http())
                .contains("is not responding")
                .contains("remove m9333/kelp/endorsement")
                .contains("stop " + B.http())
                .contains("will result in two");
        assertThat(reason(next(bound, with(A, GROUP, fresh(A)), fresh(C))))
                .contains(A.http() + " is creating the cluster with this master");
        assertThat(reason(next(withMajority(fresh(C)), bound)))
                .as("the others report what they are waiting for")
                .contains(B.http() + " endorsed another founder")
                .contains("remove m9333/kelp/endorsement")
                .contains("stop " + B.http());
    }

    @Test
    void dropsEndorsementOfWithdrawnOrFailedFounder() {
        MasterStatus bound = with(A, GROUP, fresh(B));
        assertThat(next(bound, fresh(A))).isInstanceOf(Step.WithdrawEndorsement.class);
        assertThat(next(bound, with(A, OTHER, fresh(A)))).isInstanceOf(Step.WithdrawEndorsement.class);
        assertThat(next(bound, with(C, OTHER, fresh(A)))).isInstanceOf(Step.WithdrawEndorsement.class);
        MasterStatus lost =
                new MasterStatus(new MemberId(A, "second"), ALL, Optional.empty(), "", 0, true, Optional.empty());
        assertThat(next(bound, lost, fresh(C))).isInstanceOf(Step.WithdrawEndorsement.class);
        assertThat(reason(next(bound, lost)))
                .contains("directory has since been lost")
                .contains("missing [" + C.http() + "], which may belong to its cluster")
                .contains("remove m9333/kelp/endorsement");
    }

    @Test
    void mismatchedPeerListsBlockBootstrap() {
        Step step = next(withMajority(fresh(A)), fresh(B, List.of(A, B)), fresh(C));
        assertThat(reason(step))
                .contains(A.http() + " has [" + A.http() + ", " + B.http() + ", " + C.http() + "]")
                .contains(B.http() + " has [" + A.http() + ", " + B.http() + "]")
                .contains("start all of them with the same -peers");
    }

    @Test
    void doesNotCountAliasedMasterTwice() {
        Map<ServerAddress, MasterStatus> responses = Map.of(B, with(A, GROUP, fresh(B)), C, with(A, GROUP, fresh(B)));
        assertThat(reason(BootstrapDecision.next(withMajority(with(A, GROUP, fresh(A))), responses)))
                .contains(C.http() + " identifies itself as " + B.http());
    }

    @Test
    void inheritsSeaweedState() {
        Step founded = next(inheriting(A, "", 0), inheriting(B, "ref", 41), inheriting(C, "ref", 40));
        assertThat(founded)
                .isEqualTo(new Step.CreateCluster(GROUP, List.of(member(A), member(B), member(C)), "ref", 41));
    }

    @Test
    void conflictingSeaweedStateBlocksBootstrap() {
        Step step = next(inheriting(A, "x", 1), inheriting(B, "y", 2), inheriting(C, "x", 3));
        assertThat(reason(step))
                .contains("x=[" + A.http() + ", " + C.http() + "]")
                .contains("y=[" + B.http() + "]");
    }
}
