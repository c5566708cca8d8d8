package dev.kelpfs.consensus.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Settings for a replicated log.
 *
 * @param directory where the Raft library keeps its files
 * @param group the random id of this cluster's log, generated at cluster creation
 * @param founders the initial members; empty for a master that is added later. Membership changes in the log take
 *     precedence
 * @param election how long masters wait before electing a new leader
 * @param alone whether this master is probably the only member, in which case it starts an election as soon as the log
 *     is opened
 */
public record RaftSettings(
        Path directory,
        MemberId self,
        UUID group,
        List<MemberId> founders,
        ElectionTimeout election,
        boolean alone,
        MemberRoutes routes) {
    public RaftSettings {
        founders = List.copyOf(founders);
    }

    /** Creates settings for a group whose members keep their addresses. */
    public RaftSettings(
            Path directory,
            MemberId self,
            UUID group,
            List<MemberId> founders,
            ElectionTimeout election,
            boolean alone) {
        this(directory, self, group, founders, election, alone, new MemberRoutes());
    }

    /** Creates settings in which the master is considered alone if it is the sole founder. */
    RaftSettings(Path directory, MemberId self, UUID group, List<MemberId> founders, ElectionTimeout election) {
        this(directory, self, group, founders, election, founders.equals(List.of(self)));
    }

    /**
     * The election timeout range. A master that does not hear from the leader for a random time in this range starts an
     * election.
     *
     * @param min the lower bound, at least 50 ms
     * @param max the upper bound, greater than {@code min}
     * @param heartbeat the maximum interval between a leader's calls to a follower; capped at a third of {@code min},
     *     so that one or two calls may be late
     */
    public record ElectionTimeout(Duration min, Duration max, Duration heartbeat) {
        /** The default heartbeat interval, as in SeaweedFS. It is shortened if the election timeout requires that. */
        private static final Duration HEARTBEAT = Duration.ofMillis(300);

        /** The default, which replaces a dead leader within about a second. */
        public static final ElectionTimeout DEFAULT = ElectionTimeout.from(Duration.ofMillis(300));

        private static final long MIN_MILLIS = 50;
        private static final int HEARTBEATS_PER_TIMEOUT = 3;

        public ElectionTimeout {
            if (min.toMillis() < MIN_MILLIS || min.compareTo(max) >= 0) {
                throw new IllegalArgumentException("election timeout must be a range starting at " + MIN_MILLIS
                        + " ms or more, got " + min + " to " + max);
            }
            if (heartbeat.toMillis() < 1) {
                throw new IllegalArgumentException("heartbeat interval must be at least 1 ms, got " + heartbeat);
            }
            Duration limit = Duration.ofNanos(min.toNanos() / HEARTBEATS_PER_TIMEOUT);
            if (heartbeat.compareTo(limit) > 0) heartbeat = limit;
        }

        /**
         * Returns a timeout range from {@code min} to twice {@code min}, which is how SeaweedFS interprets its election
         * timeout flag.
         */
        public static ElectionTimeout from(Duration min) {
            return new ElectionTimeout(min, min.plus(min), HEARTBEAT);
        }

        /**
         * Returns a copy with a different heartbeat interval.
         *
         * @param interval at least 1 ms
         */
        public ElectionTimeout withHeartbeat(Duration interval) {
            return new ElectionTimeout(min, max, interval);
        }
    }
}
