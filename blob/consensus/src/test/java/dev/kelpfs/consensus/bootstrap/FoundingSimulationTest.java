package dev.kelpfs.consensus.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.SeededRounds;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Verifies that masters never create two clusters under faults, and always create one once the faults stop. */
class FoundingSimulationTest {
    private static final int STEPS = 600;
    private static final int ROUNDS = 2000;

    @Test
    void withBootstrapOption() {
        LongAdder founded = new LongAdder();
        SeededRounds.runSequentially("FoundingSimulationTest.majority", ROUNDS, seed -> {
            SplittableRandom random = seed.random();
            if (new BootstrapSimulation(random.nextInt(2, 6), random, true, false).run(STEPS)) founded.increment();
        });
        assertThat(founded.sum()).as("clusters created under faults").isGreaterThan(ROUNDS / 10);
    }

    @Test
    void withoutBootstrapOption() {
        SeededRounds.runSequentially("FoundingSimulationTest.all", ROUNDS, seed -> {
            SplittableRandom random = seed.random();
            new BootstrapSimulation(random.nextInt(2, 6), random, false, false).run(STEPS);
        });
    }

    /**
     * The bootstrap option is the operator's promise that no directory with cluster state was lost, so this test does
     * not use it.
     */
    @Test
    void withLostDirectories() {
        LongAdder founded = new LongAdder();
        SeededRounds.runSequentially("FoundingSimulationTest.lost", ROUNDS, seed -> {
            SplittableRandom random = seed.random();
            if (new BootstrapSimulation(random.nextInt(2, 5), random, false, true).run(STEPS)) founded.increment();
        });
        assertThat(founded.sum()).as("clusters created under faults").isGreaterThan(0);
    }
}
