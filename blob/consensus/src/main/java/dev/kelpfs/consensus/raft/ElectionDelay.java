package dev.kelpfs.consensus.raft;

import java.time.Duration;

/**
 * An adaptive addition to the election timeout, for masters that are slow rather than dead. It starts at zero and grows
 * after a pause in the leader's messages or after repeated leader changes in a short time. It halves every 30 seconds
 * without such events. A leader whose process has exited is still replaced immediately; see {@link LeaderProbe}.
 * Immutable.
 *
 * <p>Without it, a large cluster can livelock: all servers connect to a new leader, which becomes too busy to send
 * heartbeats, so another leader is elected and all servers reconnect again.
 *
 * <p>The delay also prolongs every outage of a silent leader, so it is weighed against the {@linkplain #electionCost
 * cost of an election}.
 *
 * @param addedNanos the delay as of {@code raisedNanos}
 * @param raisedNanos when the delay was last raised
 * @param changedNanos when the leader last changed
 * @param hasChanged false until the first leader change
 */
public record ElectionDelay(long addedNanos, long raisedNanos, long changedNanos, boolean hasChanged) {
    public static final ElectionDelay NONE = new ElectionDelay(0, 0, 0, false);
    static final Duration MAX = Duration.ofSeconds(5);
    /** The initial delay, applied when two leader changes occur in quick succession. */
    static final Duration INITIAL = Duration.ofMillis(600);

    static final Duration HALF_LIFE = Duration.ofSeconds(30);
    /** Leader changes that are closer together than this many times the cost of an election count as flapping. */
    private static final int FLAPPING_FACTOR = 12;

    private static final Duration BASE_COST = Duration.ofMillis(200);
    private static final Duration COST_PER_SERVER = Duration.ofMillis(25);
    /** Pauses shorter than this are normal and do not raise the delay. */
    static final Duration MIN_PAUSE = Duration.ofMillis(150);

    private static final int MAX_HALVINGS = 62;

    /**
     * Estimates how long an election disrupts a group, up to {@link #MAX}.
     *
     * @param servers the number of volume servers that must reconnect to the new leader
     */
    public static Duration electionCost(int servers) {
        return Duration.ofNanos(Math.min(BASE_COST.toNanos() + servers * COST_PER_SERVER.toNanos(), MAX.toNanos()));
    }

    /** Returns the delay at the given time. */
    public Duration at(long nowNanos) {
        return Duration.ofNanos(nanos(nowNanos));
    }

    private long nanos(long now) {
        long halvings = (now - raisedNanos) / HALF_LIFE.toNanos();
        return addedNanos >> Math.clamp(halvings, 0, MAX_HALVINGS);
    }

    /**
     * Returns the updated delay after a pause, during which either this master was stalled or a live leader sent
     * nothing. The delay is raised to twice the length of the pause, but no higher than the cost of an election.
     */
    public ElectionDelay afterPause(Duration pause, Duration electionCost, long nowNanos) {
        if (pause.compareTo(MIN_PAUSE) < 0) return this;
        return raisedTo(Math.min(pause.toNanos() * 2, electionCost.toNanos()), nowNanos);
    }

    /** Returns the delay after a leader change. */
    public ElectionDelay afterChange(Duration electionCost, long nowNanos) {
        boolean isFlapping = hasChanged && nowNanos - changedNanos < FLAPPING_FACTOR * electionCost.toNanos();
        ElectionDelay raised = isFlapping ? raisedTo(Math.max(INITIAL.toNanos(), nanos(nowNanos) * 2), nowNanos) : this;
        return new ElectionDelay(raised.addedNanos, raised.raisedNanos, nowNanos, true);
    }

    private ElectionDelay raisedTo(long targetNanos, long now) {
        long limited = Math.min(targetNanos, MAX.toNanos());
        return limited < nanos(now) ? this : new ElectionDelay(limited, now, changedNanos, hasChanged);
    }
}
