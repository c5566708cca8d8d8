package dev.kelpfs.namespace.changelog;

import dev.kelpfs.core.Ticker;
import java.time.Duration;

/**
 * A log position that trails the head of the log by a minimum amount of time. The lag is measured with a monotonic
 * clock, because log timestamps follow other filers' clocks and can run far ahead. Not thread-safe.
 */
public final class LaggedPosition {
    private final ChangeLog log;
    private final Ticker ticker;
    private final Duration age;
    private long position;
    private long sampledPosition;
    private long sampledNanos;

    /**
     * Creates a tracker.
     *
     * @param age the minimum lag; if polled frequently, the lag is at most twice this
     */
    public LaggedPosition(ChangeLog log, Ticker ticker, Duration age) {
        this.log = log;
        this.ticker = ticker;
        this.age = age;
        this.sampledPosition = log.latestNanos();
        this.sampledNanos = ticker.nanos();
    }

    /** Returns the lagged position, which is initially 0. */
    public long nanos() {
        if (ticker.since(sampledNanos).compareTo(age) >= 0) {
            position = sampledPosition;
            sampledPosition = log.latestNanos();
            sampledNanos = ticker.nanos();
        }
        return position;
    }
}
