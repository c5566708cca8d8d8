package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.Medians;
import dev.kelpfs.core.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures machine speed with a fixed single-core computation. A virtual machine's speed can vary by a factor of two
 * within minutes, so two benchmark runs are comparable only if this computation took a similar time in both. Not
 * thread-safe.
 */
final class MachineSpeed {
    private static final int STEPS = 200_000_000;

    private final Ticker ticker;
    private final List<Long> millis = new ArrayList<>();
    /** Stored so that the compiler cannot eliminate the computation. */
    private long result = 1;

    MachineSpeed(Ticker ticker) {
        this.ticker = ticker;
        // Warm up the JIT compiler.
        compute();
    }

    /** Runs the computation once, which takes a few hundred milliseconds. */
    void measure() {
        long startNanos = ticker.nanos();
        compute();
        millis.add(ticker.since(startNanos).toMillis());
    }

    private void compute() {
        long state = result;
        // Each step depends on the previous one, so that the compiler cannot shorten the loop.
        for (int i = 0; i < STEPS; i++) state = Long.rotateLeft(state * 0x9e3779b97f4a7c15L, 31) ^ i;
        result = state;
    }

    /** Returns the result as one line of text. */
    String render() {
        if (millis.isEmpty()) return "";
        long min = millis.stream().mapToLong(Long::longValue).min().getAsLong();
        long max = millis.stream().mapToLong(Long::longValue).max().getAsLong();
        return String.format(
                Locale.ROOT,
                "Machine speed during the run: %d million steps took %.0f ms (min %d, max %d).%n",
                STEPS / 1_000_000,
                Medians.of(millis, Long::doubleValue),
                min,
                max);
    }
}
