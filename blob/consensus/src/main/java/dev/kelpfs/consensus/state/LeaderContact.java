package dev.kelpfs.consensus.state;

import java.time.Duration;
import java.util.Optional;

/** How responsive a master is, as seen by the leader. */
public enum LeaderContact {
    LEADS("leader"),
    OK("ok"),
    /** The master has missed five heartbeats; it may have just crashed, be paused, or have poor connectivity. */
    LATE("late"),
    SILENT("not responding"),
    /** Unknown, because this master is not the leader. */
    UNKNOWN("");

    private static final int LATE_HEARTBEATS = 5;
    private static final int SILENT_HEARTBEATS = 10;
    private static final Duration MIN_SILENCE = Duration.ofSeconds(2);

    private final String text;

    LeaderContact(String text) {
        this.text = text;
    }

    /** Returns the label for status pages; empty for {@link #UNKNOWN}. */
    public String label() {
        return text;
    }

    /** Returns whether the master is late or silent. */
    public boolean isLateOrSilent() {
        return this == LATE || this == SILENT;
    }

    /**
     * Classifies a master's responsiveness.
     *
     * @param silentFor the time since its last response, or empty if unknown to this master
     * @param heartbeat the maximum interval between a leader's calls to a master
     * @param leads whether it is the leader itself
     */
    public static LeaderContact of(boolean leads, Optional<Duration> silentFor, Duration heartbeat) {
        if (leads) return LEADS;
        if (silentFor.isEmpty()) return UNKNOWN;
        Duration silent = silentFor.get();
        Duration threshold = Duration.ofNanos(heartbeat.toNanos() * SILENT_HEARTBEATS);
        if (threshold.compareTo(MIN_SILENCE) < 0) threshold = MIN_SILENCE;
        if (silent.compareTo(threshold) > 0) return SILENT;
        return silent.compareTo(Duration.ofNanos(heartbeat.toNanos() * LATE_HEARTBEATS)) >= 0 ? LATE : OK;
    }
}
