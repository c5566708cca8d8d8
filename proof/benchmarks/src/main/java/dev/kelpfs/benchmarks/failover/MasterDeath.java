package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.testkit.process.Signal;

/** How a leader is terminated, with the time limits for the next write. */
enum MasterDeath {
    KILLED(Signal.KILL, "killed (-9)", 800, 1_500),
    STOPPED(Signal.TERM, "stopped (SIGTERM)", 300, 600);

    final Signal signal;
    final String word;
    /** Limit for the median across all rounds. */
    final long medianMillis;
    /** Limit for any single round. */
    final long mostMillis;

    MasterDeath(Signal signal, String word, long medianMillis, long mostMillis) {
        this.signal = signal;
        this.word = word;
        this.medianMillis = medianMillis;
        this.mostMillis = mostMillis;
    }
}
