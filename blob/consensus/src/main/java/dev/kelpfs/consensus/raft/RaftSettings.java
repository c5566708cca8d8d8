package dev.kelpfs.consensus.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Settings of a replicated log.
 *
 * @param directory where the Raft library keeps its files
 * @param group random id of this cluster's log, generated at founding
 * @param founders the first members of the cluster; empty for a master that is added later. Once the log holds a change of
 * members, the log counts
 * @param election how long masters wait before they elect a new leader
 * @param alone true if this master is probably the only member; it starts an election right after the log is opened
 */
public record RaftSettings(
        Path directory, MasterMember self, UUID group, List<MasterMember> founders, ElectionTimeout election, boolean alone) {
    public RaftSettings {
        founders = List.copyOf(founders);
    }

    /** Settings of a master that is alone if it founded the cluster alone. */
    RaftSettings(Path directory, MasterMember self, UUID group, List<MasterMember> founders, ElectionTimeout election) {
        this(directory, self, group, founders, election, founders.equals(List.of(self)));
    }

    /**
     * The election timeout. A master that does not hear from the leader for a random time in this range starts an election.
     *
     * @param shortest at least 50 ms
     * @param longest above the shortest
     * @param heartbeat the longest time between two calls of a leader to a follower; limited to a third of the shortest
     * timeout, so that one or two calls may be late
     */
    public record ElectionTimeout(Duration shortest, Duration longest, Duration heartbeat) {
        /** The heartbeat of SeaweedFS, used if the timeout allows it. */
        private static final Duration HEARTBEAT = Duration.ofMillis(300);

        /** Replaces a dead leader within about a second. */
        public static final ElectionTimeout DEFAULT = ElectionTimeout.from(Duration.ofMillis(300));

        private static final long MIN_MILLIS = 50;
        private static final int CALLS = 3;

        public ElectionTimeout {
            if (shortest.toMillis() < MIN_MILLIS || shortest.compareTo(longest) >= 0) {
                throw new IllegalArgumentException("election timeout must be a range starting at " + MIN_MILLIS + " ms or more, got " + shortest + " to " + longest);
            }
            if (heartbeat.toMillis() < 1) {
                throw new IllegalArgumentException("heartbeat interval must be at least 1 ms, got " + heartbeat);
            }
            Duration limit = Duration.ofNanos(shortest.toNanos() / CALLS);
            if (heartbeat.compareTo(limit) > 0) heartbeat = limit;
        }

        /** The range from this time to twice this time, as SeaweedFS reads its flag. */
        public static ElectionTimeout from(Duration shortest) {
            return new ElectionTimeout(shortest, shortest.plus(shortest), HEARTBEAT);
        }

        /** @param interval at least 1 ms */
        public ElectionTimeout withHeartbeat(Duration interval) {
            return new ElectionTimeout(shortest, longest, interval);
        }
    }
}
