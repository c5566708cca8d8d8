package dev.kelpfs.volume.metrics;

import dev.kelpfs.serving.PlainCounter;
import io.prometheus.metrics.core.metrics.Histogram;

/** Metrics for vacuum steps. Thread-safe. */
public final class VacuumMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    private final PlainCounter compactions;
    private final PlainCounter commits;
    private final Histogram seconds;

    VacuumMetrics(VolumeMetrics metrics) {
        compactions = metrics.plainCounter("vacuuming_compact_count", "finished compactions");
        commits = metrics.plainCounter("vacuuming_commit_count", "commit attempts for compacted volumes");
        seconds = metrics.histogram("vacuuming_seconds", "duration of vacuum steps", "type");
    }

    public void compacted(boolean success, long nanos) {
        compactions.increment("success", Boolean.toString(success));
        seconds.labelValues("compact").observe(nanos / NANOS_PER_SECOND);
    }

    public void committed(boolean success, long nanos) {
        commits.increment("success", Boolean.toString(success));
        seconds.labelValues("commit").observe(nanos / NANOS_PER_SECOND);
    }
}
