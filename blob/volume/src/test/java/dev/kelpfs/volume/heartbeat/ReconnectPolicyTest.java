package dev.kelpfs.volume.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReconnectPolicyTest {
    private static final ServerAddress A = ServerAddress.of("a", 9333);
    private static final ServerAddress B = ServerAddress.of("b", 9333);
    private static final ServerAddress C = ServerAddress.of("c", 9333);
    private static final ServerAddress NON_SEED = ServerAddress.of("d", 9333);

    @Test
    void allMastersAreTriedBeforeTheFirstWait() {
        ReconnectPolicy policy = ReconnectPolicy.initial(List.of(A, B, C));
        for (ServerAddress expected : List.of(A, B, C, A)) {
            assertThat(policy.address()).isEqualTo(expected);
            assertThat(policy.backoff()).isZero();
            policy = policy.failed();
        }
        assertThat(policy.backoff()).isEqualTo(ReconnectPolicy.BACKOFF.initial());
    }

    @Test
    void backoffDoublesUpToOneSecond() {
        ReconnectPolicy policy = ReconnectPolicy.initial(List.of(A));
        Duration before = Duration.ZERO;
        for (int i = 0; i < 100; i++) {
            policy = policy.failed();
            assertThat(policy.backoff()).isBetween(before, ReconnectPolicy.BACKOFF.max());
            before = policy.backoff();
        }
        assertThat(before).isEqualTo(ReconnectPolicy.BACKOFF.max());
    }

    /**
     * Otherwise a leader that is busy with a thousand servers would receive all of their volume lists again every five
     * seconds.
     */
    @Test
    void responseTimeoutGrowsWithEachAttempt() {
        assertThat(IntStream.range(0, 6)
                        .mapToObj(ReconnectPolicy::responseTimeout)
                        .map(Duration::toSeconds))
                .containsExactly(5L, 10L, 20L, 40L, 40L, 40L);
    }

    @Test
    void followsRedirectImmediately() {
        ReconnectPolicy policy =
                ReconnectPolicy.initial(List.of(A, B, C)).accepted().redirectedTo(C);
        assertThat(policy.address()).isEqualTo(C);
        assertThat(policy.backoff()).isZero();
        assertThat(policy.failed().address()).isEqualTo(A);
    }

    @Test
    void retriesSameMasterAfterBrokenStream() {
        ReconnectPolicy policy = ReconnectPolicy.initial(List.of(A, B, C))
                .accepted()
                .redirectedTo(C)
                .accepted()
                .disconnected();
        assertThat(policy.address()).isEqualTo(C);
        assertThat(policy.backoff()).isZero();
        assertThat(policy.failed().address()).isEqualTo(A);
    }

    @Test
    void fallsBackToSeedsIfLeaderIsUnreachable() {
        ReconnectPolicy policy =
                ReconnectPolicy.initial(List.of(A, B)).accepted().redirectedTo(NON_SEED);
        assertThat(policy.address()).isEqualTo(NON_SEED);
        assertThat(policy.failed().address()).isEqualTo(A);
    }

    @Test
    void backsOffOnRedirectLoop() {
        ReconnectPolicy policy = ReconnectPolicy.initial(List.of(A, B));
        for (int i = 0; i < 20; i++) policy = policy.redirectedTo(i % 2 == 0 ? B : A);
        assertThat(policy.backoff()).isEqualTo(ReconnectPolicy.BACKOFF.max());
    }

    @Test
    void failuresAreResetAfterAnAcceptedStream() {
        ReconnectPolicy policy = ReconnectPolicy.initial(List.of(A));
        for (int i = 0; i < 20; i++) policy = policy.failed();
        assertThat(policy.accepted().failed().backoff()).isZero();
    }

    @Test
    void stopsAfterFourDuplicateDirectoryReports() {
        ReconnectPolicy policy = ReconnectPolicy.initial(List.of(A));
        for (int seconds : List.of(2, 4, 8)) {
            policy = policy.duplicate();
            assertThat(policy.mustStop()).isFalse();
            assertThat(policy.backoff()).isEqualTo(Duration.ofSeconds(seconds));
        }
        assertThat(policy.duplicate().mustStop()).isTrue();
    }
}
