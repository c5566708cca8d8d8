package dev.kelpfs.master.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/**
 * Simulates up to a thousand clusters with injected faults; {@code -Dkelp.rounds=N} sets the number. Runs on one thread
 * because concurrent simulations would block each other, for example during class loading.
 */
class MastersSimulationTest {
    private static final long SEEDS = 1000;
    /** Nondeterminism from waking threads in identity-hash order shows up in only about one in twenty clusters. */
    private static final long REPEATED_SEEDS = 100;

    @Test
    void invariantsHold() {
        LongAdder files = new LongAdder();
        LongAdder assignments = new LongAdder();
        LongAdder steps = new LongAdder();
        long rounds = SeededRounds.runSequentially("MastersSimulationTest", SEEDS, seed -> {
            Simulation.Outcome outcome = Simulation.run(seed);
            files.add(outcome.files());
            assignments.add(outcome.assignments());
            steps.add(outcome.steps());
        });
        System.out.println(rounds + " clusters made " + assignments + " assignments and stored " + files + " files in "
                + steps + " steps");
        assertThat(files.sum()).as("progress was made despite faults").isGreaterThan(rounds * 10);
    }

    @Test
    void sameSeedProducesSameRun() {
        SeededRounds.runSequentially(
                "MastersSimulationTest.same",
                REPEATED_SEEDS,
                seed -> assertThat(Simulation.run(seed)).isEqualTo(Simulation.run(new Seed(seed.value()))));
    }
}
