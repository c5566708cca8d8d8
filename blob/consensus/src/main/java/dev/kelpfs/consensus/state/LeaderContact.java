package dev.kelpfs.consensus.state;

import java.time.Duration;
import java.util.Optional;

/** Whether a master responds to the leader. */
public enum LeaderContact {
    LEADS("leader"),
    OK("ok"),
    /** It missed five heartbeats: it has just crashed, is paused, or is hard to reach. */
    LATE("late"),
    SILENT("not responding"),
    /** Only the leader knows. */
    UNKNOWN("");

    private static final int LATE_HEARTBEATS = 5;
    private static final int SILENT_HEARTBEATS = 10;
    private static final Duration SILENT_AT_LEAST = Duration.ofSeconds(2);

    private final String text;

    LeaderContact(String text) {
        this.text = text;
    }

    /** The text for status pages; empty for {@link #UNKNOWN}. */
    public String words() {
        return text;
    }

    /** True if the master is late or silent. */
    public boolean isLateOrSilent() {
        return this == LATE || this == SILENT;
    }

    /**
     * Pure function.
     *
     * @param silentFor time since its last response; empty if this master does not know it
     * @param heartbeat the longest time between two calls of a leader to a master
     * @param leads true for the leader itself
     */
    public static LeaderContact of(boolean leads, Optional<Duration> silentFor, Duration heartbeat) {
        if (leads) return LEADS;
        if (silentFor.isEmpty()) return UNKNOWN;
        Duration silent = silentFor.get();
        Duration longest = Duration.ofNanos(heartbeat.toNanos() * SILENT_HEARTBEATS);
        if (longest.compareTo(SILENT_AT_LEAST) < 0) longest = SILENT_AT_LEAST;
        if (silent.compareTo(longest) > 0) return SILENT;
        return silent.compareTo(Duration.ofNanos(heartbeat.toNanos() * LATE_HEARTBEATS)) >= 0 ? LATE : OK;
    }
}
