package dev.kelpfs.benchmarks.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** Smoke test that runs each benchmark once with minimal data. The results are ignored. */
class JmhIT {
    private static final int BENCHMARKS = 11;

    @Test
    void everyBenchmarkRuns() throws Exception {
        // Allow concurrent JMH runs, because the results are ignored.
        System.setProperty("jmh.ignoreLock", "true");
        Collection<RunResult> results = new Runner(new OptionsBuilder()
                        .include(JmhIT.class.getPackageName())
                        .forks(0)
                        .warmupIterations(0)
                        .measurementIterations(1)
                        .measurementTime(TimeValue.milliseconds(5))
                        .param("keys", "100")
                        .param("dataBytes", "100")
                        .param("indexes", "10")
                        .shouldFailOnError(true)
                        .build())
                .run();
        assertThat(results).hasSize(BENCHMARKS);
        assertThat(results)
                .allSatisfy(result ->
                        assertThat(result.getPrimaryResult().getSampleCount()).isPositive());
    }
}
