package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.LoadResult;

/**
 * One measurement from one round.
 *
 * @param load the load generator's result
 * @param cpuMicros server CPU time per request
 */
record Sample(LoadResult load, double cpuMicros) {
    double perSecond() {
        return load.perSecond();
    }

    double p50Millis() {
        return load.p50Nanos() / 1e6;
    }

    double p99Millis() {
        return load.p99Nanos() / 1e6;
    }
}
