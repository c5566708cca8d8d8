package dev.kelpfs.filer.recovery;

import dev.kelpfs.wire.master.VolumeListResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures how much each volume has grown recently, which predicts what is written before an eviction takes effect. Not
 * thread-safe.
 */
final class VolumeGrowth {
    /** Growth counts for between one and two of these. */
    private static final Duration PERIOD = Duration.ofSeconds(30);

    private Map<Integer, Long> sizes = Map.of();
    private Map<Integer, Long> current = new HashMap<>();
    private Map<Integer, Long> previous = Map.of();
    private long periodStartNanos;
    private long listedNanos;

    /** Takes in the masters' latest list, and returns the recent growth in bytes by volume id. */
    Map<Integer, Long> update(VolumeListResponse list, long nowNanos) {
        boolean isContinuous = nowNanos - listedNanos < 2 * PERIOD.toNanos();
        if (nowNanos - periodStartNanos >= PERIOD.toNanos()) {
            previous = isContinuous ? current : Map.of();
            current = new HashMap<>();
            periodStartNanos = nowNanos;
        }
        Map<Integer, Long> now = SpaceShortage.sizes(list);
        // A volume that is listed for the first time may only have come back.
        if (isContinuous)
            now.forEach((id, size) -> current.merge(id, Math.max(0, size - sizes.getOrDefault(id, size)), Long::sum));
        sizes = now;
        listedNanos = nowNanos;
        Map<Integer, Long> growth = new HashMap<>(previous);
        current.forEach((id, bytes) -> growth.merge(id, bytes, Long::sum));
        return growth;
    }
}
