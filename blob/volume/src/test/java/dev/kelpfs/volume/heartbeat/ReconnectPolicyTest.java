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
    private static final ServerAddress STRANGER = ServerAddress.of("d", 9333);

    @Test
    void allMastersAreTriedBeforeTheFirstWait() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A, B, C));
        for (ServerAddress expected : List.of(A, B, C, A)) {
            assertThat(choice.address()).isEqualTo(expected);
            assertThat(choice.waitFirst()).isZero();
            choice = choice.failed();
        }
        assertThat(choice.waitFirst()).isEqualTo(ReconnectPolicy.MIN_WAIT);
    }

    @Test
    void waitsDoubleUpToOneSecond() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A));
        Duration before = Duration.ZERO;
        for (int i = 0; i < 100; i++) {
            choice = choice.failed();
            assertThat(choice.waitFirst()).isBetween(before, ReconnectPolicy.MAX_WAIT);
            before = choice.waitFirst();
        }
        assertThat(before).isEqualTo(ReconnectPolicy.MAX_WAIT);
    }

    /**
     * Otherwise a leader that is busy with a thousand servers would receive all of their volume lists again every five
     * seconds.
     */
    @Test
    void aMasterThatDoesNotAnswerGetsMoreTimeEachTime() {
        assertThat(IntStream.range(0, 6).mapToObj(ReconnectPolicy::responseTimeout).map(Duration::toSeconds))
                .containsExactly(5L, 10L, 20L, 40L, 40L, 40L);
    }

    @Test
    void theNamedLeaderIsTriedAtOnce() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A, B, C)).accepted().redirectedTo(C);
        assertThat(choice.address()).isEqualTo(C);
        assertThat(choice.waitFirst()).isZero();
        assertThat(choice.failed().address()).isEqualTo(A);
    }

    @Test
    void theSameMasterIsTriedFirstAfterABrokenStream() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A, B, C)).accepted().redirectedTo(C).accepted().again();
        assertThat(choice.address()).isEqualTo(C);
        assertThat(choice.waitFirst()).isZero();
        assertThat(choice.failed().address()).isEqualTo(A);
    }

    @Test
    void theSeedsAreTriedAfterAnUnreachableNamedLeader() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A, B)).accepted().redirectedTo(STRANGER);
        assertThat(choice.address()).isEqualTo(STRANGER);
        assertThat(choice.failed().address()).isEqualTo(A);
    }

    @Test
    void waitsApplyWhenMastersNameEachOther() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A, B));
        for (int i = 0; i < 20; i++) choice = choice.redirectedTo(i % 2 == 0 ? B : A);
        assertThat(choice.waitFirst()).isEqualTo(ReconnectPolicy.MAX_WAIT);
    }

    @Test
    void failuresAreResetAfterAnAcceptedStream() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A));
        for (int i = 0; i < 20; i++) choice = choice.failed();
        assertThat(choice.accepted().failed().waitFirst()).isZero();
    }

    @Test
    void theServerStopsAfterFourReportsOfDuplicateDirectories() {
        ReconnectPolicy choice = ReconnectPolicy.first(List.of(A));
        for (int seconds : List.of(2, 4, 8)) {
            choice = choice.duplicate();
            assertThat(choice.mustStop()).isFalse();
            assertThat(choice.waitFirst()).isEqualTo(Duration.ofSeconds(seconds));
        }
        assertThat(choice.duplicate().mustStop()).isTrue();
    }
}
