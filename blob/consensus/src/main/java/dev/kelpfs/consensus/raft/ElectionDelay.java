package dev.kelpfs.consensus.raft;

import java.time.Duration;

/**
 * An adaptive extension of the election timeout. It starts at zero and grows when masters are slow rather than dead:
 * with the longest pause after which messages resumed, and when the leader changes repeatedly in a short time. It
 * halves every 30 quiet seconds. A leader whose process has exited is still replaced immediately; see
 * {@link LeaderProbe}. Immutable.
 *
 * <p>Without it, a large cluster can livelock: all servers connect to a new leader, which becomes too busy to send
 * heartbeats, so another one is elected and all servers reconnect to that.
 *
 * @param addedNanos the delay as of {@code raisedNanos}
 * @param raisedNanos when the delay was last raised
 * @param changedNanos when the leader last changed
 * @param hasChanged false until the first leader change
 */
public record ElectionDelay(long addedNanos, long raisedNanos, long changedNanos, boolean hasChanged) {
    public static final ElectionDelay NONE = new ElectionDelay(0, 0, 0, false);
    static final Duration MAX = Duration.ofSeconds(5);
    /** The delay after the first two leader changes in quick succession. */
    static final Duration INITIAL = Duration.ofMillis(600);

    static final Duration HALF_LIFE = Duration.ofSeconds(30);
    /** Leader changes within this window are assumed to have a common cause. */
    static final Duration FLAPPING_WINDOW = Duration.ofMinutes(1);
    /** Shorter pauses are normal. */
    static final Duration MIN_PAUSE = Duration.ofMillis(150);

    private static final int MAX_HALVINGS = 62;

    /** Returns the delay at the given time. */
    public Duration at(long nowNanos) {
        return Duration.ofNanos(nanos(nowNanos));
    }

    private long nanos(long now) {
        long halvings = (now - raisedNanos) / HALF_LIFE.toNanos();
        return addedNanos >> Math.clamp(halvings, 0, MAX_HALVINGS);
    }

    /**
     * Returns the delay after a pause has ended, in which this master was stalled or heard nothing from a leader that
     * is still leading. Allows for the next pause to be twice as long.
     */
    public ElectionDelay afterPause(Duration pause, long nowNanos) {
        if (pause.compareTo(MIN_PAUSE) < 0) return this;
        return raisedTo(pause.toNanos() * 2, nowNanos);
    }

    /** Returns the delay after a leader change. */
    public ElectionDelay afterChange(long nowNanos) {
        boolean isFlapping = hasChanged && nowNanos - changedNanos < FLAPPING_WINDOW.toNanos();
        ElectionDelay raised = isFlapping ? raisedTo(Math.max(INITIAL.toNanos(), nanos(nowNanos) * 2), nowNanos) : this;
        return new ElectionDelay(raised.addedNanos, raised.raisedNanos, nowNanos, true);
    }

    private ElectionDelay raisedTo(long targetNanos, long now) {
        long limited = Math.min(targetNanos, MAX.toNanos());
        return limited < nanos(now) ? this : new ElectionDelay(limited, now, changedNanos, hasChanged);
    }
}
