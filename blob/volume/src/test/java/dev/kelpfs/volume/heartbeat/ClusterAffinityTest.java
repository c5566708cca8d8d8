package dev.kelpfs.volume.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.volume.heartbeat.ClusterAffinity.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClusterAffinityTest {
    private static final ServerAddress LEADER = ServerAddress.parse("m9:9333");
    private static final String FILE = "/data/.kelp-masters";
    private static final long TIMEOUT = Duration.ofSeconds(30).toNanos();

    private static String rejectionReason(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Reject.class);
        return ((Verdict.Reject) verdict).reason();
    }

    @Test
    void followsConfiguredLeaderAfterOwnMastersTimeOut() {
        ClusterAffinity affinity = new ClusterAffinity("a", 100);
        assertThat(rejectionReason(affinity.decide(LEADER, "b", true, FILE, 100 + TIMEOUT - 1)))
                .contains("master m9:9333 leads cluster b", "belongs to cluster a", "30 s", FILE);
        assertThat(affinity.decide(LEADER, "b", true, FILE, 100 + TIMEOUT)).isEqualTo(new Verdict.Follow());
        ClusterAffinity refreshed = affinity.masterResponded("a", 100 + TIMEOUT);
        assertThat(rejectionReason(refreshed.decide(LEADER, "b", true, FILE, 100 + TIMEOUT)))
                .contains("30 s");
        assertThat(refreshed.decide(LEADER, "b", true, FILE, 100 + 2 * TIMEOUT)).isEqualTo(new Verdict.Follow());
    }

    @Test
    void neverFollowsUnconfiguredLeader() {
        ClusterAffinity affinity = new ClusterAffinity("a", 0);
        assertThat(rejectionReason(affinity.decide(LEADER, "b", false, FILE, Long.MAX_VALUE / 2)))
                .contains("cluster b", "cluster a", "is not configured with that master", "remove " + FILE);
    }

    @Test
    void unboundServerFollowsAnyLeader() {
        assertThat(new ClusterAffinity("", 0).isBound()).isFalse();
        assertThat(new ClusterAffinity("", 0).masterResponded("a", 5)).isEqualTo(new ClusterAffinity("a", 5));
        assertThat(new ClusterAffinity("a", 0).isOwn("a")).isTrue();
        assertThat(new ClusterAffinity("a", 0).isOwn("b")).isFalse();
    }
}
