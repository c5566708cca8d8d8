package dev.kelpfs.volume.metrics;

import dev.kelpfs.serving.PlainCounter;
import io.prometheus.metrics.core.metrics.Counter;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Scrub metrics: completion times and the number of corrupt volumes. Thread-safe. */
public final class ScrubMetrics {
    private final PlainCounter corruptVolumes;
    private final Counter healed;
    private final InstantSource clock;
    private final Map<String, Long> lastEpochSeconds = new ConcurrentHashMap<>();

    /** Registers the metrics. Call once per server. */
    public ScrubMetrics(VolumeMetrics metrics, InstantSource clock) {
        this.clock = clock;
        corruptVolumes = metrics.plainCounter("scrub_volume_failures", "corrupt volumes found by scrubs");
        healed = metrics.counter("healed_records", "corrupt records repaired from other replicas");
        metrics.gauge(
                "scrub_last_time_seconds",
                "completion time of the last scrub",
                out -> lastEpochSeconds.forEach((mode, seconds) -> out.call(seconds, mode)),
                "mode");
    }

    public void foundCorrupt(String mode) {
        corruptVolumes.increment("mode", mode);
    }

    public void healed(int records) {
        healed.inc(records);
    }

    /** Records that a scrub has checked all requested volumes. */
    public void ended(String mode) {
        lastEpochSeconds.put(mode, clock.instant().getEpochSecond());
    }
}
