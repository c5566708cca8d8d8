package dev.kelpfs.system;

import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects all faults in random order into one cluster under load; enable with {@code -Dkelp.soak.rounds=50}. All faults
 * are equally frequent. The seed reproduces the order, but not the timing.
 */
@ExtendWith(TestDirectories.class)
@EnabledIfSystemProperty(
        named = FaultSoakIT.ROUNDS,
        matches = "[1-9][0-9]*",
        disabledReason = "soak test that takes many minutes; most of its faults are covered by other tests")
class FaultSoakIT {
    static final String ROUNDS = "kelp.soak.rounds";

    @Test
    void survivesRandomFaultSequence(TestDirectory directory) throws Exception {
        int rounds = Integer.getInteger(ROUNDS);
        Seed seed = Seed.announced("FaultSoakIT");
        ClusterUnderLoad cluster = ClusterUnderLoad.start(directory, seed);
        try {
            SplittableRandom random = seed.derive(-3).random();
            List<Fault> deck = new ArrayList<>();
            for (int round = 1; round <= rounds; round++) {
                if (deck.isEmpty()) deck.addAll(List.of(Fault.values()));
                Fault fault = deck.remove(random.nextInt(deck.size()));
                System.out.println("round " + round + " of " + rounds + ": " + fault);
                try {
                    fault.injectInto(cluster);
                    cluster.assertNoViolations();
                } catch (AssertionError e) {
                    throw new AssertionError(
                            "round " + round + " of seed " + seed + ", " + fault + ": " + e.getMessage(), e);
                }
            }
        } finally {
            cluster.stopAndVerify();
        }
    }
}
