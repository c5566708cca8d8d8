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

    private static String refused(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Refuse.class);
        return ((Verdict.Refuse) verdict).reason();
    }

    @Test
    void aConfiguredLeaderIsFollowedAfterTheOwnMastersWereSilent() {
        ClusterAffinity own = new ClusterAffinity("a", 100);
        assertThat(refused(own.decide(LEADER, "b", true, FILE, 100 + TIMEOUT - 1)))
                .contains("master m9:9333 leads cluster b", "belongs to cluster a", "30 s", FILE);
        assertThat(own.decide(LEADER, "b", true, FILE, 100 + TIMEOUT)).isEqualTo(new Verdict.Follow());
        ClusterAffinity heard = own.masterResponded("a", 100 + TIMEOUT);
        assertThat(refused(heard.decide(LEADER, "b", true, FILE, 100 + TIMEOUT))).contains("30 s");
        assertThat(heard.decide(LEADER, "b", true, FILE, 100 + 2 * TIMEOUT)).isEqualTo(new Verdict.Follow());
    }

    @Test
    void anUnconfiguredLeaderIsNeverFollowed() {
        ClusterAffinity own = new ClusterAffinity("a", 0);
        assertThat(refused(own.decide(LEADER, "b", false, FILE, Long.MAX_VALUE / 2)))
                .contains("cluster b", "cluster a", "is not configured with that master", "remove " + FILE);
    }

    @Test
    void withoutAClusterAnyLeaderIsFollowed() {
        assertThat(new ClusterAffinity("", 0).isBound()).isFalse();
        assertThat(new ClusterAffinity("", 0).masterResponded("a", 5)).isEqualTo(new ClusterAffinity("a", 5));
        assertThat(new ClusterAffinity("a", 0).isOwn("a")).isTrue();
        assertThat(new ClusterAffinity("a", 0).isOwn("b")).isFalse();
    }
}
