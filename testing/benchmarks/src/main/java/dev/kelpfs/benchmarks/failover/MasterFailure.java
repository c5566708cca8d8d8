package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.testkit.process.Signal;

/** How a leader is terminated, with the time limits for the next write. */
enum MasterFailure {
    KILLED(Signal.KILL, "killed (-9)", 800, 1_500),
    STOPPED(Signal.TERM, "stopped (SIGTERM)", 300, 600);

    final Signal signal;
    final String label;
    /** Limit for the median across all rounds. */
    final long medianMillis;
    /** Limit for any single round. */
    final long maxMillis;

    MasterFailure(Signal signal, String label, long medianMillis, long maxMillis) {
        this.signal = signal;
        this.label = label;
        this.medianMillis = medianMillis;
        this.maxMillis = maxMillis;
    }
}
