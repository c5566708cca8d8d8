package dev.kelpfs.storage.needle;

import dev.kelpfs.core.EpochNanos;
import java.time.Duration;

/**
 * Decides from when a TTL runs. That is normally the append time. But append times never decrease, because tailing and
 * incremental backups search by them, so after the clock was wrongly ahead they stay in the future. Has no side
 * effects.
 *
 * <p>Source: docs/protocol/disk-format.md, TTL.
 */
public final class TtlStart {
    /** Append times may be ahead by this much after ordinary clock corrections. */
    private static final long TOLERANCE_NANOS = Duration.ofMinutes(10).toNanos();

    private TtlStart() {}

    /** Returns whether an append time is too far in the future to be a reading of the clock. */
    public static boolean isAhead(long appendEpochNanos, long nowEpochNanos) {
        return appendEpochNanos - nowEpochNanos > TOLERANCE_NANOS;
    }

    /**
     * Returns the start of a TTL, in nanoseconds since the epoch. If the clock is wrongly behind, the append time
     * applies again once the clock is corrected, so the correction expires nothing early.
     *
     * @param writtenEpochSeconds the time of the write according to the clock
     */
    public static long of(long appendEpochNanos, long writtenEpochSeconds, long nowEpochNanos) {
        boolean isPast = writtenEpochSeconds <= nowEpochNanos / EpochNanos.PER_SECOND;
        return isPast && isAhead(appendEpochNanos, nowEpochNanos)
                ? writtenEpochSeconds * EpochNanos.PER_SECOND
                : appendEpochNanos;
    }
}
