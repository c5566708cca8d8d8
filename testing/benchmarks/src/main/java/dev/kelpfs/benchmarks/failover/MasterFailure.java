package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.testkit.process.Signal;

/** A way to terminate the leader, with the target times for writes to resume. */
enum MasterFailure {
    KILLED(Signal.KILL, "killed (-9)", 800, 1_500),
    STOPPED(Signal.TERM, "stopped (SIGTERM)", 300, 600);

    final Signal signal;
    final String label;
    /** Target for the median time to the next write, across all rounds. */
    final long medianMillis;
    /** Target for the time to the next write in any single round. */
    final long maxMillis;

    MasterFailure(Signal signal, String label, long medianMillis, long maxMillis) {
        this.signal = signal;
        this.label = label;
        this.medianMillis = medianMillis;
        this.maxMillis = maxMillis;
    }
}
