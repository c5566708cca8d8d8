package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ElectionDelayTest {
    private static final long START = Long.MAX_VALUE - Duration.ofSeconds(10).toNanos();

    private static final Duration LARGE = ElectionDelay.electionCost(1_000);

    private static long after(long millis) {
        return START + Duration.ofMillis(millis).toNanos();
    }

    @Test
    void stableClusterElectsWithoutDelay() {
        ElectionDelay stable = ElectionDelay.NONE
                .afterPause(Duration.ofMillis(100), LARGE, after(0))
                .afterChange(LARGE, after(0));
        assertThat(stable.at(after(1))).isZero();
        assertThat(stable.afterChange(LARGE, after(120_000)).at(after(120_000)))
                .as("two leaders killed minutes apart")
                .isZero();
    }

    @Test
    void delayIsTwiceLastPause() {
        ElectionDelay delay = ElectionDelay.NONE.afterPause(Duration.ofMillis(400), LARGE, after(0));
        assertThat(delay.at(after(0))).isEqualTo(Duration.ofMillis(800));
        assertThat(delay.afterPause(Duration.ofMillis(200), LARGE, after(10)).at(after(10)))
                .as("a shorter pause")
                .isEqualTo(Duration.ofMillis(800));
        assertThat(delay.afterPause(Duration.ofMinutes(1), LARGE, after(10)).at(after(10)))
                .isEqualTo(ElectionDelay.MAX);
    }

    @Test
    void smallClusterReplacesEachSilentLeaderQuickly() {
        Duration cost = ElectionDelay.electionCost(3);
        ElectionDelay delay = ElectionDelay.NONE;
        for (long millis = 0; millis < 60_000; millis += 10_000) {
            delay = delay.afterChange(cost, after(millis)).afterPause(Duration.ofSeconds(5), cost, after(millis));
            assertThat(delay.at(after(millis))).isEqualTo(Duration.ofMillis(275));
        }
    }

    @Test
    void doublesOnRapidLeaderChanges() {
        ElectionDelay delay = ElectionDelay.NONE.afterChange(LARGE, after(0)).afterChange(LARGE, after(2_000));
        assertThat(delay.at(after(2_000))).isEqualTo(Duration.ofMillis(600));
        delay = delay.afterChange(LARGE, after(4_000));
        assertThat(delay.at(after(4_000))).isEqualTo(Duration.ofMillis(1_200));
        for (int i = 0; i < 100; i++) delay = delay.afterChange(LARGE, after(5_000));
        assertThat(delay.at(after(5_000))).isEqualTo(ElectionDelay.MAX);
    }

    /** The test clock wraps past {@code Long.MAX_VALUE}, as the real one may. */
    @Test
    void decaysWhenStable() {
        ElectionDelay delay = ElectionDelay.NONE.afterPause(Duration.ofMillis(400), LARGE, after(0));
        assertThat(delay.at(after(29_999))).isEqualTo(Duration.ofMillis(800));
        assertThat(delay.at(after(30_000))).isEqualTo(Duration.ofMillis(400));
        assertThat(delay.at(after(60_000))).isEqualTo(Duration.ofMillis(200));
        assertThat(delay.at(after(3_600_000)).toMillis()).isZero();
    }
}
