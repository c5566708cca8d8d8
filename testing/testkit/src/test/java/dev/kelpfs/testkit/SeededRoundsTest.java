package dev.kelpfs.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class SeededRoundsTest {
    private static final Duration LARGE_BUDGET = Duration.ofDays(1);

    private final Set<Seed> seeds = ConcurrentHashMap.newKeySet();

    @Test
    void runsAllRoundsWithinBudgetWithDistinctSeeds() {
        assertThat(SeededRounds.run("cheap", 95, 2, LARGE_BUDGET, seeds::add)).isEqualTo(95);
        assertThat(seeds).hasSize(95);
    }

    @Test
    void runsTenPercentOfRoundsRegardlessOfBudget() {
        assertThat(SeededRounds.run("expensive", 95, 2, Duration.ZERO, seeds::add))
                .isEqualTo(10);
        assertThat(seeds).hasSize(10);
    }

    @Test
    void failureReportsRound() {
        assertThatThrownBy(() -> SeededRounds.run("failing", 95, 1, LARGE_BUDGET, seed -> {
                    if (seeds.add(seed) && seeds.size() == 8) throw new IllegalStateException("broken");
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("round 7 of seed")
                .hasMessageContaining("broken");
        assertThat(seeds).hasSize(8);
    }
}
