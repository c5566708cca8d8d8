package dev.kelpfs.core;

import java.time.Instant;
import java.time.InstantSource;

/**
 * Timestamps in nanoseconds since the epoch, as used by most of the cluster's formats and messages. A {@code long}
 * overflows in the year 2262; this is not checked.
 */
public final class EpochNanos {
    public static final long PER_SECOND = 1_000_000_000L;

    private EpochNanos() {}

    /** Returns the clock's current time. */
    public static long now(InstantSource clock) {
        return of(clock.instant());
    }

    public static long of(Instant time) {
        return of(time.getEpochSecond(), time.getNano());
    }

    /**
     * Combines seconds and nanoseconds into a timestamp.
     *
     * @param seconds seconds since the epoch
     * @param nanos nanosecond adjustment
     */
    public static long of(long seconds, long nanos) {
        return seconds * PER_SECOND + nanos;
    }
}
