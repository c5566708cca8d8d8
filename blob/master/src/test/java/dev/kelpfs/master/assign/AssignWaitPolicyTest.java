package dev.kelpfs.master.assign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.master.growth.Growth;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.topology.LayoutKey;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AssignWaitPolicyTest {
    private static final AssignWaitPolicy POLICY = AssignWaitPolicy.DEFAULT;
    private static final Duration NEW_LEADER_AGE = Duration.ofSeconds(5);
    private static final Duration STABLE_LEADER_AGE = Duration.ofSeconds(10);
    private static final AssignOptions OPTIONS = new AssignOptions(
            1,
            new LayoutKey(CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD),
            PlacementConstraints.anywhere(ReplicaPlacement.SINGLE),
            0,
            0,
            0,
            0);
    private static final AssignWaitPolicy.Situation IMPOSSIBLE =
            new AssignWaitPolicy.Situation.Impossible(OPTIONS, "no rack", true);

    @Test
    void newLeaderWaitsNineSecondsForServers() {
        assertThat(POLICY.next(IMPOSSIBLE, NEW_LEADER_AGE, Duration.ofSeconds(1)))
                .isEqualTo(new AssignWaitPolicy.Step.Wait(Duration.ofSeconds(8), false));
        assertThat(respond(IMPOSSIBLE, NEW_LEADER_AGE, Duration.ofSeconds(9)))
                .isInstanceOf(AssignOutcome.Rejected.class);
    }

    @Test
    void firstServerHasOneMinuteToConnect() {
        AssignWaitPolicy.Situation alone = new AssignWaitPolicy.Situation.NoServer(OPTIONS, "no volume server");
        assertThat(POLICY.next(alone, STABLE_LEADER_AGE, Duration.ZERO))
                .isEqualTo(new AssignWaitPolicy.Step.Wait(Duration.ofSeconds(9), false));
        assertThat(respond(alone, STABLE_LEADER_AGE, Duration.ofSeconds(9))).isInstanceOf(AssignOutcome.Rejected.class);
        assertThat(respond(alone, Duration.ofMinutes(1), Duration.ZERO)).isInstanceOf(AssignOutcome.Rejected.class);
    }

    @Test
    void stableLeaderFailsFastWithReason() {
        assertThat(respond(IMPOSSIBLE, STABLE_LEADER_AGE, Duration.ZERO))
                .isEqualTo(new AssignOutcome.Rejected(
                        "failed to find writable volumes for collection: replication:000 ttl: error: no rack"));
        assertThat(respond(
                        new AssignWaitPolicy.Situation.Impossible(OPTIONS, "no dc", false),
                        STABLE_LEADER_AGE,
                        Duration.ZERO))
                .isEqualTo(new AssignOutcome.UnknownDataCenter("no dc"));
        assertThat(respond(
                        new AssignWaitPolicy.Situation.NoSlots(OPTIONS, "all full"), STABLE_LEADER_AGE, Duration.ZERO))
                .isInstanceOfSatisfying(
                        AssignOutcome.Rejected.class,
                        rejected -> assertThat(rejected.reason())
                                .contains("No writable volumes and no free volumes left for {")
                                .endsWith("all full"));
    }

    @Test
    void requestsWaitTenSecondsForGrowth() {
        AssignWaitPolicy.Situation growing =
                new AssignWaitPolicy.Situation.Growing(OPTIONS, new Growth.Result.Running());
        assertThat(POLICY.next(growing, STABLE_LEADER_AGE, Duration.ofSeconds(4)))
                .isEqualTo(new AssignWaitPolicy.Step.Wait(Duration.ofSeconds(6), false));
        assertThat(respond(growing, STABLE_LEADER_AGE, Duration.ofSeconds(10)))
                .isInstanceOfSatisfying(
                        AssignOutcome.RetryLater.class,
                        later -> assertThat(later.reason()).contains("volume growth in progress"));
    }

    @Test
    void failedGrowthIsImmediatelyRetryable() {
        AssignWaitPolicy.Situation failed =
                new AssignWaitPolicy.Situation.Growing(OPTIONS, new Growth.Result.Failed("a is full"));
        assertThat(respond(failed, STABLE_LEADER_AGE, Duration.ZERO))
                .isInstanceOfSatisfying(
                        AssignOutcome.RetryLater.class,
                        later -> assertThat(later.reason()).endsWith("a is full"));
    }

    @Test
    void requestsNeedingSilentServerAreRetryable() {
        AssignWaitPolicy.Situation unavailable = new AssignWaitPolicy.Situation.Unavailable(OPTIONS, "b is silent");
        assertThat(respond(unavailable, STABLE_LEADER_AGE, Duration.ZERO))
                .isInstanceOfSatisfying(
                        AssignOutcome.RetryLater.class,
                        later -> assertThat(later.reason()).endsWith("b is silent"));
        assertThat(POLICY.next(unavailable, NEW_LEADER_AGE, Duration.ZERO))
                .isEqualTo(new AssignWaitPolicy.Step.Wait(Duration.ofSeconds(9), false));
    }

    @Test
    void newLeaderRetriesGrowthWhenServersConnect() {
        AssignWaitPolicy.Situation noSlots =
                new AssignWaitPolicy.Situation.Growing(OPTIONS, new Growth.Result.NoSlots("full"));
        assertThat(POLICY.next(noSlots, NEW_LEADER_AGE, Duration.ZERO))
                .isEqualTo(new AssignWaitPolicy.Step.Wait(Duration.ofSeconds(9), true));
    }

    private static AssignOutcome respond(AssignWaitPolicy.Situation situation, Duration leaderAge, Duration waited) {
        return ((AssignWaitPolicy.Step.Respond) POLICY.next(situation, leaderAge, waited)).outcome();
    }
}
