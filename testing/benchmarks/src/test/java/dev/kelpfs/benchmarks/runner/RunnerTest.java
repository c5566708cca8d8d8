package dev.kelpfs.benchmarks.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class RunnerTest {
    @Test
    void reportsMediansRatiosMissedTargetsAndFailures(TestDirectory directory) throws Exception {
        Iterator<Integer> rates = List.of(99_999, 600, 50, 700).iterator();
        Runner.Report report = new Runner(new Options("-dir=" + directory.path()), 3, 1).run(run -> {
            run.eachRound(() -> run.record("ceiling", Unit.PER_SECOND, 1000).atLeast(1000));
            run.eachRound(() -> run.record("GET", Unit.PER_SECOND, rates.next())
                    .relativeTo("ceiling")
                    .atLeast(0.7));
            run.eachRound(() -> run.record("PUT", Unit.PER_SECOND, 1).addFailures(2));
            run.afterRounds(() -> run.megabytes("memory", 290_000_000).atMost(280));
        });

        assertThat(report.failures()).isEqualTo(6);
        assertThat(rows(report))
                .contains(
                        "|ceiling|1,000/s|1,000/s|1,000/s|>= 1,000/s||",
                        "|GET|600/s|50/s|700/s|||",
                        "|GET / ceiling|0.60|0.05|0.70|>= 0.70|MISSED|",
                        "|PUT|1/s|1/s|1/s||6 FAILED|",
                        "|memory|290 MB|290 MB|290 MB|<= 280 MB|MISSED|");
        assertThat(directory.path()).isEmptyDirectory();
    }

    @Test
    void alternatesWithAnotherCheckout(TestDirectory directory) throws Exception {
        List<Boolean> order = new ArrayList<>();
        Runner.Report report = new Runner(new Options("-dir=" + directory.path(), "-against=/other/weed"), 2, 0)
                .run(run -> {
                    boolean isBaseline = run.workspace().weed("any").command().equals(List.of("/other/weed"));
                    run.eachRound(() -> {
                        order.add(isBaseline);
                        run.record("GET", Unit.PER_SECOND, isBaseline ? 100 : 150);
                    });
                });

        assertThat(order).containsExactly(true, false, false, true);
        assertThat(rows(report)).contains("|GET|150/s|100/s|1.50|||");
    }

    @Test
    void cleansUpAfterAFailedStep(TestDirectory directory) {
        Runner runner = new Runner(new Options("-dir=" + directory.path()), 1, 0);

        assertThatThrownBy(() ->
                        runner.run(run -> run.eachRound(() -> run.workspace().shell("echo broken; false"))))
                .hasMessageContaining("broken");
        assertThat(directory.path()).isEmptyDirectory();
    }

    @Test
    void rejectsInvalidOptions() {
        for (String bad :
                List.of("-round=3", "rounds=3", "-rounds", "-rounds=x", "-rounds=0", "-load=ab", "-only=a,c")) {
            assertThatThrownBy(() -> {
                        Options options = new Options(bad);
                        options.number("rounds", 5, 1, 99);
                        options.choice("load", "wrk", "own");
                        options.only("a", "b");
                        options.rejectUnknown();
                    })
                    .as(bad)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static List<String> rows(Runner.Report report) {
        return report.table().replaceAll(" *\\| *", "|").lines().toList();
    }
}
